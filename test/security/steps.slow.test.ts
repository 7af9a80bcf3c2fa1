// The readers of comments and of test output take steps in proportion to their text. The steps
// inside a regular expression are not counted here, but analysed in patterns.slow.test.ts.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { z } from "zod";

// Code from the cache would count only its calls, and not the turns of its loops.
const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" };
const printed = execFileSync(process.execPath, [join(import.meta.dirname, "steps.ts")], { env });
const counted = z
  .array(z.object({ name: z.string(), piece: z.string(), short: z.number(), long: z.number() }))
  .nonempty()
  .parse(JSON.parse(printed.toString()));

it.each(counted)("reads $name of many $piece in linearly many steps", ({ short, long }) => {
  expect(short).toBeGreaterThan(0);
  expect(long / short).toBeLessThan(5);
});
