// The samples of one question are asked alike up to their last line, so that servers can reuse it.
import { expect, it } from "vitest";
import { ask, coding, right, swap, workplace } from "./workplace.ts";

const { run, ...rest } = workplace();
const place = { ...rest, run: { ...run, started: { ...run.started, strata: 4 } } };
const promptOf = async (asked: Parameters<typeof ask>[1]) =>
  (await ask(place, asked, swap(right))).seen[0] ?? "";
const markerIn = (prompt: string) => /tags marked (\w+)/u.exec(prompt)?.[1];

it.each([coding, { role: "tests" } as const])("differ only in the last line: $role", async (as) => {
  const prompts = await Promise.all([0, 1, 2].map((n) => promptOf({ ...as, n })));
  expect(new Set(prompts).size).toBe(3);
  expect(new Set(prompts.map((one) => one.slice(0, one.lastIndexOf("\n")))).size).toBe(1);
});

it("have a marker that the agents of no other question see", async () => {
  const [code, tests] = [await promptOf(coding), await promptOf({ role: "tests" })];
  expect(markerIn(code)).not.toBe(markerIn(tests));
});
