// `node lab/bench/vote.ts CHECKOUT ISSUE FILE CANDIDATE…`: holds a vote, and prints the result and
// times. Jobs whose outcomes FILE holds do not run again.
import { namesServer } from "../../src/cli/model.ts";
import { voteInCheckout } from "../../src/cli/verbs/vote.ts";
import { assert } from "../../src/core/kernel.ts";
import { openSavedJobs } from "./saved-jobs.ts";

const [repo, issue, file, ...names] = process.argv.slice(2);
assert(!!repo && !!issue && !!file, "a checkout, an issue and a file are named");
const model = namesServer(process.env) ? "openai" : "none";
const spent = { microUsd: 0, tokens: 0, calls: 0 };
const { observed, times } = openSavedJobs(file);
const { signal } = new AbortController();
const result = await voteInCheckout(
  names,
  { repo, issue, model },
  { spent, stop: signal, observed },
);
console.log(
  JSON.stringify({ model, ms: Math.round(performance.now()), ...times, spent, ...result }),
);
