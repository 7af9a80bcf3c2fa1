// Reads what varying the tests' calls has found. These are only suspects until a probe shows them.
import { z } from "zod";
import { rowsMax } from "../../languages/scripts.ts";
import { variedMark } from "../../languages/variation.ts";

const countShape = z.object({ calls: z.int().min(0) });
const suspectShape = z.object({
  setup: z.string().max(4000),
  call: z.string().max(4000),
  isExpected: z.boolean().nullable(),
});

export function readVaried(output: string) {
  const values = output.split("\n").flatMap((line): unknown[] => {
    try {
      return line.startsWith(variedMark) ? [JSON.parse(line.slice(variedMark.length))] : [];
    } catch {
      return [];
    }
  });
  return {
    calls: values.flatMap((one) => countShape.safeParse(one).data?.calls ?? []).at(-1) ?? 0,
    suspects: values.flatMap((one) => suspectShape.safeParse(one).data ?? []).slice(0, rowsMax),
  };
}
