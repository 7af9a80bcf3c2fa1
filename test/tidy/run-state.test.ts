// A newcomer must see at a glance what a run is, so features keep their state out of `Run`.
import { expect, it } from "vitest";
import { sources } from "./source.ts";

const state = sources("src/core/run").find(({ file }) => file === "src/core/run/state.ts");

it("gives a run at most 35 fields", () => {
  const declaration = /^export interface Run \{$[^]*?^\}/mu.exec(state?.lines.join("\n") ?? "");
  const fields = declaration?.[0].match(/^ {2}readonly/gmu);
  expect(fields?.length, "add a line to features/tables/state.ts instead").toBeLessThanOrEqual(35);
});

it("lets the state of a run know features only through their table", () => {
  const imported = state?.imports.map(({ file }) => file);
  expect(imported?.filter((file) => file?.startsWith("src/features/"))).toEqual([
    "src/features/tables/state.ts",
  ]);
});
