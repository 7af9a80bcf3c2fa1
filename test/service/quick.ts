// Variables that spare a process the work and the waits that its test is not about.
import { join } from "node:path";
import { top } from "../tidy/source.ts";

/** The cache of bin/quorum.js, for modules that are loaded before it or without it. */
export const compiledOnce = { NODE_COMPILE_CACHE: join(top, "node_modules/.cache/compiled") };

/** An invalid limit leaves the App without a sandbox, and so without its self-test. */
export const withoutSandbox = { QUORUM_SANDBOX_MEMORY_MB: "none" };

/** The App waits a second where it would give GitHub a minute. */
export const quickPace = {
  ...compiledOnce,
  LAB_QUIET_MS: "1000",
  NODE_OPTIONS: `--import=${new URL("../../lab/cluster/pace.ts", import.meta.url).href}`,
};
