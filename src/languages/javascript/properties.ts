// Contracts in JavaScript or TypeScript, as properties of fast-check.
import type { PropertyRunner } from "../properties.ts";
import { startOf } from "./scripts.ts";

export const properties: PropertyRunner = {
  library: "fast-check",
  programs: ["javascript"],
  program: startOf("contract"),
  module: () => ({}),
};
