// `node lab/bench/check.ts CHECKOUT FILE`: checks the last commit, and prints the result and times.
// Jobs whose outcomes FILE holds do not run again.
import { namesServer } from "../../src/cli/model.ts";
import { checkCheckout } from "../../src/cli/verbs/check.ts";
import { assert } from "../../src/core/kernel.ts";
import { openSavedJobs } from "./saved-jobs.ts";

const [repo, file] = process.argv.slice(2);
assert(repo !== undefined && file !== undefined, "a checkout and a file are named");
const model = namesServer(process.env) ? "openai" : "none";
const spent = { microUsd: 0, tokens: 0, calls: 0 };
const { observed, times } = openSavedJobs(file);
const { signal } = new AbortController();
const result = await checkCheckout(
  { repo, base: "HEAD^", model },
  { spent, stop: signal, observed },
);
console.log(
  JSON.stringify({ model, ms: Math.round(performance.now()), ...times, spent, ...result }),
);
