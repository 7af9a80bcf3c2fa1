// Interfaces in a brief, what units and child runs see of them, and their revision.
import { expect, it } from "vitest";
import { readBrief } from "../../../src/core/brief/read.ts";
import { assert } from "../../../src/core/kernel.ts";
import { releaseDependents } from "../../../src/core/run/unit/plan.ts";
import type { UnitState } from "../../../src/core/run/unit/state.ts";
import type { ParentRun } from "../../../src/features/child-runs/run/event.ts";
import {
  entryMistakes,
  moduleMistakes,
  withModules,
} from "../../../src/features/modules/model/brief.ts";
import { interfaceText, modulesIn } from "../../../src/features/modules/model/interface.ts";
import { interfacesFor, revisionsFor, withRevisions } from "../../../src/features/modules/run.ts";
import { line, opened, planOf, unit } from "../../core/run/facts.ts";

const bounds = { promised: [], continues: false, tokensMax: 8000, isNew: () => true };
const code = "export interface A {\n  a: 1;\n  kind: 2;\n  unit: 3;\n}";
const declaring = (n: number, ...needs: string[]) => ({
  ...unit(`u${n}`),
  needs,
  interface: interfaceText([{ path: `src/m${n}.ts`, code }]),
});
const merged = { phase: { kind: "merged" } } as UnitState;

function read(text: string) {
  const parsed = readBrief(text, []);
  const brief = parsed.ok ? withModules(parsed.value, bounds, "") : null;
  assert(brief?.kind === "change", "the brief is a change");
  return brief;
}

it.each([
  `src/a.ts\n${code}`,
  `\`src/a.ts\`\n\`\`\`ts\n${code}\n\`\`\``,
  `src/a.ts \`\`\`ts\n${code}\n\`\`\``,
  `\n\`\`\`\n// src/a.ts\n${code}\n\`\`\``,
])("reads no key inside an interface: %j", (text) => {
  const { units, entry } = read(`public: src/i.ts\nunit: A\ninterface: ${text}\nfiles: src/a.ts`);
  expect(units.map((one) => modulesIn(one.interface))).toEqual([[{ path: "src/a.ts", code }]]);
  expect(entry).toEqual(["src/i.ts"]);
});

it("leaves an ordinary brief's prose alone", () => {
  const [one] = read("unit: A\ndoes: Add f.\nInterface: f(x)\nfiles: a.js").units;
  expect(one?.does).toContain("f(x)");
  expect([one?.interface, one?.creates]).toEqual([undefined, undefined]);
});

it("orders units by their imports, and demands a unit for each promised module", () => {
  const second = 'unit: B\ninterface: b.ts\nimport type { A } from "./a.js";';
  const { units } = read(`unit: A\ninterface: a.ts\n${code}\n${second}`);
  expect(units[1]?.needs).toEqual(["u1"]);
  const promised = [{ path: "c.ts", code }];
  expect(moduleMistakes(units, { ...bounds, promised }, 200).join()).toContain("c.ts");
});

it("hands a child run the nearest interfaces, bounded in a long chain", () => {
  const units = Array.from({ length: 2000 }, (_, i) => declaring(i + 1, `u${i}`));
  const run = { ...opened(planOf(unit("u1"))), plan: { units }, units: units.map(() => merged) };
  const { provides, uses = "" } = interfacesFor(run, 1999).interfaces ?? {};
  expect(provides).toContain("m2000");
  expect(modulesIn(uses)[0]?.path).toBe("src/m1999.ts");
  expect(uses.length).toBeLessThan(13_000);
});

it("makes only the users of a revised interface wait", () => {
  const reviser = { ...declaring(2, "u1"), revises: ["src/m1.ts"] };
  const plan = { units: [declaring(1), reviser, declaring(3, "u1"), declaring(4)] };
  const { units } = withRevisions(plan, [merged]);
  expect(units.map(({ needs }) => needs.join())).toEqual(["", "u1", "u1,u2", ""]);
  expect(units[0]?.interface).toBe("");
});

it("shows later parts the interface that a child run revised", () => {
  const top = opened(planOf(declaring(1), declaring(2, "u1")));
  const fresh = interfaceText([{ path: "src/m1.ts", code: "export type B = 1;" }]);
  const view = revisionsFor({
    ...top,
    started: { ...top.started, parent: interfacesFor(top, 0) as ParentRun },
    plan: { units: [{ ...unit("u1"), revises: ["src/m1.ts", "src/own.ts"], interface: fresh }] },
  });
  const units = top.units.with(0, { ...merged, child: { view } } as UnitState);
  const after = releaseDependents({ ...top, units }, 0, line);
  expect(interfacesFor(after, 1).interfaces?.uses).toBe(fresh);
  expect(after.plan.units[0]?.revises).toEqual(["src/m1.ts"]);
});

it.each([
  ["part: A\nfiles: src/a/", /`public:`/u],
  ["public: src/i.ts\nunit: A\nfiles: src/a.ts", /no unit has it/u],
  ["public: src/i.ts\npart: A\nfiles: src/", /^$/u],
])("demands a public entry that is written: %j", (text, mistake) => {
  expect(entryMistakes(read(text), { ...bounds, needsEntry: true }).join()).toMatch(mistake);
});
