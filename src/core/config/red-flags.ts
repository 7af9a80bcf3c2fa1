// The `redFlags` setting: which severities a repository may give to each red flag.
import { z } from "zod";
import { severities, type Switch, type Switches } from "../red-flags/flag.ts";
import { redFlags } from "../red-flags/table.ts";

const strictness: Readonly<Record<Switch, number>> = {
  off: 0,
  warn: 1,
  person: 2,
  gate: 2,
  spoil: 3,
};

/** Flags of earlier versions: settings may still name them, to no effect. */
export const retiredFlags: readonly string[] = ["scope", "signature", "untraced"];

const setting = z.enum(["off", ...severities]).optional();

/** `redFlags` of the settings: known ids only; what it may not be is said by tooLenient(). */
export const switches = z.strictObject(
  Object.fromEntries(
    [...redFlags.map(({ id }) => id), ...retiredFlags].map((id) => [id, setting] as const),
  ),
);

/** One sentence for each switch that would make a flag weaker than it may be. */
export function tooLenient(of: Switches): readonly string[] {
  return Object.entries(of).flatMap(([id, to]) => {
    const flag = redFlags.find((one) => one.id === id);
    if (to === undefined || flag === undefined) return [];
    const { severity, minimum: least = severity } = flag;
    if (strictness[to] >= strictness[least]) return [];
    const most = least === severity ? "can only be made stricter" : `must be at least ${least}`;
    return [`redFlags.${id} is ${severity} by default and ${most}, not ${to}`];
  });
}
