// A backlog with one module for each issue. Meanwhile the process is killed, a part is edited,
// another is closed, and the base branch moves.
import type { Syntax } from "../../src/core/patch/syntax-port.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import type { Log } from "../../src/engine/log.ts";
import { backlogOf, fileParts } from "../simulate/backlog.ts";
import { ancestry, standsAt } from "../simulate/hub.ts";
import { unit } from "../simulate/plans.ts";
import { pushToBase } from "../simulate/reviewer.ts";
import { audit } from "./audit.ts";
import { demand } from "./program.ts";
import { buildProgram, type Story } from "./run.ts";

const edit = " Keep it short.";

const storyOf = (issues: number): Story => ({
  begin({ github }) {
    const units = Array.from({ length: issues }, (_, i) => ({
      ...unit(`u${i + 1}`, i % 3 === 2 ? [`u${i}`] : []),
      title: `Module ${i + 1}`,
      does: demand,
    }));
    const body = fileParts(github, 7, { units }).map(({ number }) => `- [ ] #${number}`);
    const issue = { number: 7, title: "Write the modules", body: body.join("\n") };
    return { issue, ...backlogOf(github, 7), follows: true };
  },
  merged({ github, time }, merges) {
    const [edited, closed] = github.issues.slice(-2);
    if (merges % 4 === 0) pushToBase({ github, time }, `base-${merges}.txt`);
    if (merges !== 2 || !edited || !closed?.part) return;
    edited.body += edit;
    closed.part.closedAt = time.now();
  },
});

/** All counts in `faults` are 0 after a correct run. */
export async function buildBacklog(issues: number, seed: number, syntax: Syntax, log: Log) {
  const setting = { units: issues, seed, chain: false, crashEvery: 3, story: storyOf(issues) };
  const { run, github, counts } = await buildProgram(setting, syntax, log);
  const head = standsAt(github, run.branch.name);
  const commits = head ? ancestry(github, head).map(({ sha }) => sha) : [];
  const closes = [...finalPull(run).body.matchAll(/Fixes #(\d+)/gu)].map(([, one]) => one);
  const done = [7, ...github.issues.slice(0, -1).map(({ number }) => number)];
  const faults = {
    ...audit(github, run.branch.name, issues - 1),
    closesOthers: Number(closes.join() !== done.join()),
    lacksEdit: Number(!run.units[issues - 2]?.child?.text?.body.endsWith(edit)),
    lacksBase: Number(!commits.some((sha) => sha === standsAt(github, "main"))),
  };
  return { run, counts, faults };
}
