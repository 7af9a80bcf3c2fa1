// The released import path of the local GitHub, kept for programs that load it from a checkout.
export { startForge } from "../../lab/forge/forge.ts";
