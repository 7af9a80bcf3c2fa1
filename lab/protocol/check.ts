// The checks of the protocol, one row each: the properties, the replays, and each protection.
import { protections, type Protection } from "./protections.ts";
import { replay, trailLines } from "./replay.ts";
import type { Property, Spin } from "./spin.ts";
import type { Trail } from "./trail.ts";

export interface Row {
  readonly name: string;
  readonly passed: boolean;
  /** What SPIN says, and what the real code does. */
  readonly model: string;
  readonly real: string;
  /** The counter-example or the refused trail, step by step. */
  readonly trail: readonly string[];
}

const count = (n: number): string => n.toLocaleString("en-US");
const faultOf = (trail: Trail, property: Property): string =>
  property === "liveness" ? "stuck" : (trail.at(-1)?.fault ?? "0");

/** The intact model must have the property. A counter-example is replayed. */
export async function checkProperty(spin: Spin, property: Property): Promise<Row> {
  const found = spin.search(property, 0);
  const row = { name: property, passed: false, real: "", trail: [] };
  if (found.kind === "incomplete") return { ...row, model: `incomplete: ${found.because}` };
  if (found.kind === "holds") {
    return { ...row, passed: true, model: `holds in ${count(found.states)} states` };
  }
  const refused = await replay(found.trail);
  return {
    ...row,
    model: `${faultOf(found.trail, property)} at step ${found.trail.length - 1}`,
    real: refused ? `differs at step ${refused.at}: the model is wrong` : "does the same",
    trail: trailLines(found.trail, refused),
  };
}

/** The real code must take every step of the intact model's trails, and some must end the run. */
export async function checkTrails(name: string, trails: Iterable<Trail>): Promise<Row> {
  let [all, complete, steps] = [0, 0, 0];
  for (const trail of trails) {
    const refused = await replay(trail);
    if (refused) {
      const real = `${refused.at}, ${refused.step}: ${refused.because}`;
      const lines = trailLines(trail.slice(0, refused.at + 1), refused);
      return { name, passed: false, model: `trail ${all + 1}`, real, trail: lines };
    }
    all += 1;
    steps += trail.length;
    if (trail.at(-1)?.after["run.phase"] === "done") complete += 1;
  }
  const model = `${count(all)} trails, ${count(complete)} to the end`;
  const real = complete > 0 ? `same state after each of ${count(steps)} steps` : "none has ended";
  return { name, passed: complete > 0, model, real, trail: [] };
}

/** Without the protection SPIN must find its fault, and the real code must leave that trail. */
export async function checkProtection(spin: Spin, protection: Protection): Promise<Row> {
  const property = protection.fault === "stuck" ? "liveness" : "safety";
  const found = spin.search(property, protections[spin.model].indexOf(protection) + 1);
  const row = { name: `without ${protection.name}`, passed: false, real: "", trail: [] };
  if (found.kind === "incomplete") return { ...row, model: `incomplete: ${found.because}` };
  if (found.kind === "holds") return { ...row, model: "no counter-example" };
  const fault = faultOf(found.trail, property);
  const refused = await replay(found.trail, true);
  const isExpected = refused?.step.startsWith(protection.refusedAt) ?? false;
  return {
    ...row,
    passed: fault === protection.fault && isExpected,
    model: `${fault} at step ${found.trail.length - 1}`,
    real: refused ? `${refused.at}, ${refused.step}: ${refused.because}` : "does the same",
    trail: trailLines(found.trail, refused),
  };
}
