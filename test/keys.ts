// The key pair of the app under test, generated once per process.
import { newKeys } from "../lab/forge/accounts.ts";

export const keys = newKeys();
