// Edits of a plan keep it consistent.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { pathsOf, type Unit } from "../../../src/core/brief/brief.ts";
import { isSameIssue } from "../../../src/core/brief/issue.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import { commandOf } from "../../../src/core/command/table.ts";
import { ok } from "../../../src/core/kernel.ts";
import {
  divideUnit,
  dropUnits,
  mergeUnits,
  reorderUnits,
  type EditedUnits,
} from "../../../src/core/plan-edits/model.ts";
import { maintainer } from "../run/facts.ts";

const shape = (edited: EditedUnits) =>
  edited.ok ? edited.value.map(({ id, needs }) => [id, ...needs].join("<")) : edited.error;
const pick = (units: readonly Unit[], ...ids: string[]) =>
  ids.flatMap((id) => units.filter((one) => one.id === id));

const chain = [unit("u1"), unit("u2", ["u1"]), unit("u3", ["u2"])];

describe("an edit of a plan", () => {
  it("merges no units that have another between them, or too many files", () => {
    expect(shape(mergeUnits(chain, pick(chain, "u1", "u3"), 5))).toContain(
      "u2 must be built between",
    );
    expect(shape(mergeUnits(chain, chain, 2))).toContain("would change 3 files");
    expect(shape(mergeUnits(chain, pick(chain, "u2", "u1"), 5))).toEqual(["u1", "u3<u1"]);
  });

  it("keeps the browser for merged units of which one changes a page", () => {
    const units = [unit("u1"), { ...unit("u2"), changesPage: true } as const];
    expect(mergeUnits(units, units, 5)).toMatchObject({ value: [{ changesPage: true }] });
  });

  it("drops and reorders units that only share a file, which still follow each other", () => {
    const brief = readBrief("unit: A\nfiles: a.js\n".repeat(3), []);
    const units = brief.ok && brief.value.kind === "change" ? brief.value.units : [];
    expect(shape(dropUnits(units, pick(units, "u1")))).toEqual(["u2", "u3<u2"]);
    const turned = reorderUnits(units, pick(units, "u3", "u1"));
    expect(shape(turned)).toEqual(["u3", "u2<u3", "u1<u3<u2"]);
  });

  it("lists each unit behind what it needs and keeps what it builds on, after edits", async () => {
    const start = [...chain, unit("u4", [], 1, "u1"), unit("u5"), unit("u6", ["u5", "u1"])];
    const step = fc.tuple(fc.nat(3), fc.uniqueArray(fc.nat(5), { minLength: 1, maxLength: 4 }));
    const halves = [unit("u1", [], 1, "left"), unit("u2", ["u1"], 1, "right")];
    const property = fc.property(fc.array(step, { maxLength: 6 }), (steps) => {
      let units: readonly Unit[] = start;
      for (const [verb, places] of steps) {
        const before = units;
        const named = places.flatMap((i) => before[i] ?? []);
        const edits = [
          dropUnits(units, named),
          mergeUnits(units, named, 9),
          reorderUnits(units, named),
        ];
        const edited = edits[verb] ?? ok(divideUnit(units, 0, halves));
        if (!edited.ok) continue;
        units = edited.value;
        const ids = units.map(({ id }) => id);
        expect(new Set(ids).size).toBe(ids.length);
        units.forEach((one, i) =>
          expect(ids.slice(0, i)).toEqual(expect.arrayContaining([...one.needs])),
        );
        if (verb === 1)
          expect(new Set(units.flatMap(pathsOf))).toEqual(new Set(before.flatMap(pathsOf)));
        if (verb === 2)
          expect(
            units.filter((u) => named.some(({ id }) => id === u.id)).map(({ id }) => id),
          ).toEqual(named.map(({ id }) => id));
      }
    });
    await fc.assert(property, { numRuns: 300 });
  });
});

it.each([
  ["reorder", "U3, `u1` and 2.", { event: { units: ["u3", "u1", "u2"] } }],
  ["reorder", "u3 -> u1", { event: { units: ["u3", "u1"] } }],
  ["split", "`u2`: 2 halves", { event: { units: ["u2"], how: "2 halves" } }],
  ["drop", "u2 but not u3", { kind: "misused" }],
  ["drop", "u2-u4", { kind: "misused" }],
  ["merge", "u1 u1", { kind: "misused" }],
  ["merge", "", { kind: "misused" }],
])("the command %s reads %j", (verb, args, effect) => {
  expect(commandOf(verb)?.effect(args, { at: 0, by: maintainer })).toMatchObject(effect);
});

it.each([
  ["- [ ] a\n- [ ] b", "- [X] a  \r\n\r\n- [ ] b", true],
  ["Return `a b`.", "Return `a  b`.", false],
  ["```py\nif a:\n  b\n```", "```py\nif a:\nb\n```", false],
  ["Return 1.", "Return 2.", false],
])("the issues %j and %j ask the same: %s", (a, b, same) => {
  expect(isSameIssue({ title: "T", body: a }, { title: "T", body: b })).toBe(same);
});
