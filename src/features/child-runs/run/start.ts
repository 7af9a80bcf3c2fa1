// The beginning of a child run: everything is frozen by its parent, whose authority it has.
import { designOf } from "../../modules/run/design.ts";
import { interfacesFor } from "../../modules/run.ts";
import { issueText } from "../../../core/brief/issue.ts";
import { baseOf, scopeOf } from "./ownership.ts";
import { assert, type Instant } from "../../../core/kernel.ts";
import { digest } from "../../../core/digest.ts";
import { childBudget } from "./limits.ts";
import type { Parent } from "../model.ts";
import { childRunId } from "./parent.ts";
import type { IssueSnapshot, Started } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import { ciRouteOf, requirementsOf, usesSandbox } from "../../../core/run/unit/plan.ts";
import { reasonsText } from "../../plan-edits/run/planning-wishes.ts";
import { specOfPart } from "../../specification/run.ts";
import { handedDown } from "../../contracts/run/binding.ts";

/**
 * The first event of a child. Its base is the parent's run branch, its own run branch goes there by
 * one pull request; it plans and votes by the parent's rules, within what the parent set aside. The
 * approval of the top run's brief covers it.
 * @param issue the text that it works from; its number is the sub-issue's.
 */
export function childStart(run: Run, unit: number, issue: IssueSnapshot, now: Instant): Started {
  const state = run.units[unit];
  const { started, branch } = run;
  assert(state?.child != null && branch.head !== null, `unit ${unit} has no child run to start`);
  const { follows: _parentsOnly, ...inherited } = started;
  return {
    ...inherited,
    at: now,
    run: childRunId(run, unit, state.attempt),
    issue,
    mode: "auto",
    base: { branch: branch.name, head: baseOf(run, unit, branch.head) },
    config: {
      ...started.config,
      approval: "label",
      budget: childBudget(run, state.child.grant),
      // Its units go into a run branch of its own, wherever those of the parent go.
      merge: { into: "line" },
    },
    // CI that runs on the parent's run branch alone runs nowhere on the child's.
    ciRoute: ciRouteOf(run) === "line" ? "none" : started.ciRoute,
    seed: digest(`${started.seed}/${unit}/${state.attempt}`),
    parent: parentOf(run, unit),
    sandboxed: usesSandbox(run),
    ...(run.risk && { risk: run.risk }),
    ...(run.findings && { inheritedTest: run.findings.test }),
    ...(run.findings?.recipe && { inheritedRecipe: run.findings.recipe }),
    ...(run.setup && { inheritedSetup: run.setup }),
  };
}

function parentOf(run: Run, unit: number): Parent {
  const { started, plan } = run;
  const design = designOf(run);
  return {
    run: started.run,
    issue: started.issue.number,
    unit: plan.units[unit]?.id ?? "",
    title: plan.units[unit]?.title ?? "",
    depth: (started.parent?.depth ?? 0) + 1,
    ...(started.parent && { root: started.parent.root ?? started.parent.issue }),
    requirements: requirementsOf(run, unit).map((one) => handedDown(run, unit, one)),
    ...interfacesFor(run, unit),
    ...(design.length > 0 && { design }),
    ...(run.spec && { spec: specOfPart(run.spec, plan.units[unit]?.sections) }),
    ...scopeOf(run, unit),
    top: topOf(run),
  };
}

/** What every descendant reads of the runs above it, however deep it is. */
export function topOf(above: Run): NonNullable<Parent["top"]> {
  const { parent, run, issue } = above.started;
  const top = parent?.top ?? { run: parent?.run ?? run, issue: issueText(issue), decided: [] };
  const own = above.decisions.map(
    ({ question, by, answer }) => `${question} Decided by ${by}: ${answer}`,
  );
  return { ...top, decided: [...top.decided, ...reasonsText(above), ...own] };
}
