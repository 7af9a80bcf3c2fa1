// Takes the steps of a trail in the real code, and compares the two states after each.
import { finalViewOf, openFinalProduct, takeFinal } from "./final-product.ts";
import { openProduct, take } from "./product.ts";
import { stepText, type State, type Step, type Trail } from "./trail.ts";
import { isDerived, viewOf } from "./view.ts";

/** Where the real code leaves a trail. */
interface Refused {
  /** From 0, which is the state at the start. */
  readonly at: number;
  readonly step: string;
  readonly because: string;
}

/**
 * @param isWeakened the model lacks a protection. What is due and what the gate says are then
 * compared only at the end, so that the step which acts on them is the one that is refused.
 * @returns null if the real code takes every step and is in the model's state after each.
 */
export async function replay(trail: Trail, isWeakened = false): Promise<Refused | null> {
  const start = trail[0]?.after ?? {};
  const isFinal = "final.due" in start;
  const product = await (isFinal ? openFinalProduct(start) : openProduct());
  for (const [at, step] of trail.entries()) {
    const comparesAll = !isWeakened || at === trail.length - 1;
    const refusal = await (isFinal ? takeFinal : take)(product, step).catch(threw);
    const { loaded, github, running } = product;
    const view = isFinal ? finalViewOf(product) : viewOf(loaded, github, running?.events.at(-1));
    const because = refusal ?? unlike(view, step, comparesAll);
    if (because !== null) return { at, step: stepText(step), because };
  }
  return null;
}

const threw = (error: unknown): string => `it throws ${String(error)}`;

function unlike(view: State, { after }: Step, comparesAll: boolean): string | null {
  const differing = Object.entries(view)
    .filter(([name, value]) => after[name] !== value && (comparesAll || !isDerived(name)))
    .map(([name, value]) => `${name} is ${value}, not ${after[name]}`);
  return differing.length === 0 ? null : differing.join("; ");
}

/** Each step with what it changes in the model, and where the real code leaves the trail. */
export function trailLines(trail: Trail, refused: Refused | null): readonly string[] {
  const isCycle = trail.at(-1)?.repeats === true;
  const lines = trail.flatMap((step, at) => {
    const before = trail[at - 1];
    if (!before) return [];
    const changes = Object.entries(step.after)
      .filter(([name, value]) => before.after[name] !== value && !isDerived(name))
      .map(([name, value]) => `${name}=${value}`);
    const number = `${String(at).padStart(4)}${step.repeats ? "*" : " "}`;
    return [
      `${number} ${stepText(step).padEnd(28)} ${changes.join(" ")}`.trimEnd(),
      ...(refused?.at === at ? [`      ^ not in the real code: ${refused.because}`] : []),
      ...(step.fault === before.fault ? [] : [`      ^ violates safety: ${step.fault}`]),
    ];
  });
  if (isCycle) lines.push("      ^ violates liveness: the steps marked * repeat for ever");
  if (refused?.at === 0) return [`At the start, in the real code ${refused.because}`];
  return refused ? lines : [...lines, "      The real code takes every one of these steps."];
}
