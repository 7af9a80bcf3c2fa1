// A backlog with one module for each issue. Meanwhile the process is killed, a part is edited,
// another is closed, and the base branch moves. A maintainer squashes each milestone.
import { assert } from "../../src/core/kernel.ts";
import { diffOf } from "../../src/core/patch/diff.ts";
import type { Syntax } from "../../src/core/patch/syntax-port.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Log } from "../../src/engine/log.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import type { Size } from "../../src/features/backlog/run/event.ts";
import { githubLimits } from "../../src/features/backlog/run/size.ts";
import { backlogOf, fileParts } from "../simulate/backlog.ts";
import { ancestry, standsAt, type Hub } from "../simulate/hub.ts";
import { unit } from "../simulate/plans.ts";
import { land, pushToBase } from "../simulate/reviewer.ts";
import { audit } from "./audit.ts";
import { demand } from "./program.ts";
import { buildProgram, type Story } from "./run.ts";

const edit = " Keep it short.";
const reviewMs = 45 * 60_000;

interface BacklogShape {
  readonly issues: number;
  /** Of each module. */
  readonly lines: number;
  /** One crash follows every so many merges. */
  readonly crashEvery: number;
  readonly seed: number;
}

/** A final pull request when the maintainer merged it. */
interface Reviewed extends Size {
  readonly hasBase: boolean;
  /** How many later issues had begun by then. */
  readonly ahead: number;
}

function measurePull(github: Hub, branch: string) {
  const [head, base] = [standsAt(github, branch), standsAt(github, "main")];
  const [after, before] = [head, base].map((sha) => sha && github.commits.get(sha)?.tree);
  assert(!!head && !!base && !!after && !!before, "a pull request has two branches");
  const [own, known] = [ancestry(github, head), ancestry(github, base)];
  const changes = changesBetween(before, after);
  const diff = diffOf(before, changes);
  return {
    lines: diff.split("\n").length,
    bytes: diff.length,
    files: changes.length,
    commits: own.filter((one) => !known.includes(one)).length,
    hasBase: own.some(({ sha }) => sha === base),
  };
}

function storyOf(issues: number) {
  const [cpuMsAtMerges, reviewed]: [number[], Reviewed[]] = [[], []];
  const story: Story = {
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
      const { user, system } = process.cpuUsage();
      cpuMsAtMerges.push((user + system) / 1000);
      const [edited, closed] = github.issues.slice(-2);
      if (merges % 4 === 0) pushToBase({ github, time }, `base-${merges}.txt`);
      if (merges !== 2 || !edited || !closed?.part) return;
      edited.body += edit;
      closed.part.closedAt = time.now();
    },
    proposed({ github, time }, { branch }, newest) {
      time.at(time.now() + reviewMs, () => {
        const pull = github.pulls.find((one) => one.branch === branch.name);
        if (pull?.state !== "open") return;
        reviewed.push({ ...measurePull(github, branch.name), ahead: newest().active.length });
        land({ github, time }, pull, "squash");
      });
    },
  };
  return { story, cpuMsAtMerges, reviewed };
}

const closedBy = (run: Run): number[] =>
  [...finalPull(run).body.matchAll(/Fixes #(\d+)/gu)].map(([, one]) => Number(one));

const isTooLarge = (size: Size): boolean =>
  (["lines", "bytes", "files", "commits"] as const).some((one) => size[one] > githubLimits[one]);

/** All counts in `faults` are 0 after a correct run. */
export async function buildBacklog({ issues, ...shape }: BacklogShape, syntax: Syntax, log: Log) {
  const { story, cpuMsAtMerges, reviewed } = storyOf(issues);
  const setting = { ...shape, units: issues, chain: false, story };
  const { tops, github, counts } = await buildProgram(setting, syntax, log);
  const parts = github.issues.slice(0, -1).map(({ number }) => number);
  const closes = tops.map(closedBy);
  const faults = {
    ...audit(github, "main", issues - 1, { lines: shape.lines, tops: tops.length }),
    closesOthers: Number(
      closes
        .flat()
        .filter((one) => one !== 7)
        .join() !== parts.join(),
    ),
    closesParentEarly: Number(closes.findIndex((one) => one.includes(7)) !== tops.length - 1),
    lacksEdit: Number(!tops.at(-1)?.units.at(-2)?.child?.text?.body.endsWith(edit)),
    lacksBase: reviewed.filter(({ hasBase }) => !hasBase).length,
    tooLarge: reviewed.filter(isTooLarge).length,
  };
  return { tops, counts, faults, reviewed, cpuMsAtMerges };
}
