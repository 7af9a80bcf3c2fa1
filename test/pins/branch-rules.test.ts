// What people read about branch rules, merge queues and stacks.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { noRules, type BranchRules, type Deferral } from "../../src/core/ci/branch-rules.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { rulesMarkdown, rulesRefusal } from "../../src/core/report/run-conditions.ts";
import { unitWait } from "../../src/core/report/waits.ts";
import {
  commit,
  fold,
  opened,
  passed,
  planOf,
  plus,
  readyUnit,
  startedWith,
} from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const plan = planOf({ ...unit("u1"), tests: [] }, unit("u2", ["u1"]));
const intoBase = { ...defaultConfig, merge: { ...defaultConfig.merge, into: "base" } } as const;

const rulesOf = (base: Partial<BranchRules>, own: Partial<BranchRules> = {}) => ({
  base: { ...noRules, ...base },
  own: { ...noRules, ...own },
});

const notesOn = (rules: ReturnType<typeof rulesOf>) => rulesMarkdown(fold(startedWith({ rules })));

function waitFor(deferral: Deferral) {
  const head = commit("a");
  const run = plus(opened(plan), readyUnit(0, head), passed(0, head));
  const units = run.units.map((one) => ({ ...one, deferred: { ...deferral, head, at: 0 } }));
  const { words, ask } = unitWait({ ...run, units }, 0);
  return [words, ask];
}

it("keeps the texts about branch rules", async () => {
  const strict = rulesOf({
    approvals: 2,
    codeOwners: true,
    conversations: true,
    checks: ["test"],
    deployments: ["staging"],
    signatures: true,
    methods: ["squash"],
  });
  const texts = titled({
    "rules on the base branch": notesOn(strict),
    "rules on the run branch": notesOn(rulesOf({}, { pullRequest: true })),
    "no branch can be created": rulesRefusal(
      rulesOf({}, { restrictsCreation: true }),
      defaultConfig,
      false,
    ),
    "no merge method": rulesRefusal(rulesOf({ methods: [] }), intoBase, false),
    "a review is missing": waitFor({ queued: false, because: "At least 1 approving review" }),
    "another rule is unmet": waitFor({ queued: false, because: "CAUSE" }),
    queued: waitFor({ queued: true, because: "CAUSE" }),
    stacked: waitFor({ queued: false, isStacked: true, because: "CAUSE" }),
  });
  await expect(texts).toMatchFileSnapshot("branch-rules.txt");
});
