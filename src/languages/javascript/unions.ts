// Compares TypeScript union types as they are written.
import { split } from "../split.ts";

const primitive = /^(?:(?:string|number|boolean|bigint|null|undefined)(?:\[\])?|["'].*)$/;

/** Whether the union `to` lacks a member of `from` and has nothing new that might cover it. */
export function narrows(from: string, to: string): boolean {
  const members = (type: string) =>
    split(type.replace(/\s+/g, "").replaceAll("'", '"'), "|").pieces;
  const [had, has] = [members(from), members(to)];
  if (has.length === 0 || has.some((one) => !had.includes(one) && !primitive.test(one)))
    return false;
  const covered = (one: string): boolean =>
    has.includes(one) || (one.startsWith('"') && has.includes("string"));
  return had.some((one) => primitive.test(one) && one !== "undefined" && !covered(one));
}
