// What agents are told in addition where the work is divided into modules.
import type { BriefBounds, BriefDemand } from "../../core/brief/checks-before-ballot.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { entryMistakes, moduleMistakes, type ModuleBounds } from "./model/brief.ts";

const prompts = openPrompts("src/features/modules/prompts.yaml");

export const modulesDemand = (bounds: BriefBounds, modules: ModuleBounds): BriefDemand => ({
  rule: modulesRule(bounds, modules),
  mistakes: (plan) => [
    ...moduleMistakes(plan.units, modules, bounds.linesMax),
    ...entryMistakes(plan, modules),
  ],
});

/** How a brief divides large work. */
function modulesRule(bounds: BriefBounds, modules: ModuleBounds): string {
  const { linesMax, unitsMax, parts } = bounds;
  return [
    prompts("divide", { linesMax }),
    prompts("example"),
    prompts("moduleRules", {
      linesUsual: Math.round(linesMax * 0.7),
      linesMax,
    }),
    modules.continues ? prompts("designContinued") : prompts("design"),
    modules.continues ? prompts("interfacesContinued") : prompts("publicEntry"),
    ...(parts ? [prompts("parts", { unitsMax: Math.min(15, unitsMax) })] : []),
    prompts("replyLimit", {
      tokensMax: modules.tokensMax,
      charsMax: Math.round(modules.tokensMax * 2.5),
    }),
  ].join("\n");
}

/** @param mayObject whether the unit can still get a new brief. */
export const codeRule = (mayObject: boolean): string =>
  mayObject ? `${prompts("codeRule")} ${prompts("objection")}` : prompts("codeRule");

/** The reason in an answer that objects to an interface. */
export const objectionIn = (body: string): string | null =>
  /^@@ /mu.test(body) ? null : (/^[`*]*wrong interface:[* ]*(\S[^]*)/imu.exec(body)?.[1] ?? null);

export const testsRule = prompts("testsRule", { callable: prompts("callable") });
