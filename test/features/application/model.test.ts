// Which repositories have pages, which pictures are shown, and how a recipe is read.
import { expect, it } from "vitest";
import { pairsOf, shotsIn, shownOf, type Shot } from "../../../src/core/comparison/scene.ts";
import { hasPages } from "../../../src/features/application/model.ts";
import { readApplication } from "../../../src/features/application/prompts.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";

it.each([
  ["index.html", "<!doctype html>", true],
  ["app/templates/base.j2", '<html lang="en">', true],
  ["app/layout.tsx", "return <body>{children}</body>;", true],
  ["src/Button.tsx", "return <button />;", false],
  ["docs/index.html", "<!doctype html>", false],
  ["examples/basic/index.html", "<!doctype html>", false],
  ["test/page.html", "<!doctype html>", false],
  ["src/parse.py", '"<html>"', false],
])("%s with %j is a page of the product: %s", (path, text, expected) => {
  expect(hasPages(treeOf({ [path]: text }))).toBe(expected);
});

const shot = (label: string, base64: string, more: Partial<Shot> = {}): Shot => ({
  label,
  base64: `/9j/${base64}`,
  outline: "",
  isPhone: false,
  purpose: "pair",
  isWrongPage: false,
  followsFailure: false,
  ...more,
});

it.each<[string, Partial<Shot>, Partial<Shot>, readonly string[]]>([
  ["a page that has changed", {}, {}, ["after", "before"]],
  ["a step that only the patch can do", { followsFailure: true }, {}, ["after", "before"]],
  ["a page that is an error today", { isWrongPage: true }, {}, ["after"]],
  ["a new page", { purpose: "new" }, { purpose: "new" }, ["after"]],
  ["a page that stays as it is", { base64: "/9j/BBBB" }, {}, []],
  ["an error or the form to log in", {}, { isWrongPage: true }, []],
  ["a step that fails with the patch", {}, { followsFailure: true }, []],
  ["a picture that today's code does not reach", { label: "other" }, {}, []],
  ["a look of the agent's own", {}, { purpose: "look" }, []],
])("a pull request shows of %s", (_, today, changed, sides) => {
  const pairs = pairsOf([shot("a", "AAAA", today)], [shot("a", "BBBB", changed)]);
  expect(pairs.flatMap((pair) => Object.keys(pair))).toEqual(sides);
});

it("shows at most three pairs", () => {
  const all = (base64: string) => ["a", "b", "c", "d"].map((label) => shot(label, base64));
  expect(pairsOf(all("AAAA"), all("BBBB"))).toHaveLength(3);
});

it("takes only a few whole JPEG files of bounded size from a scene", () => {
  const jpeg = (length: number) => Buffer.alloc(length, Buffer.from([0xff, 0xd8, 0xff]));
  const read = (files: readonly Buffer[], missing = 0) => {
    const lines = files.map(
      ({ length: bytes }) => `@@quorum-row picture ${JSON.stringify({ ...shot("a", ""), bytes })}`,
    );
    const all = Buffer.concat(files);
    const shots = shotsIn({
      output: lines.join("\n"),
      file: all.subarray(0, all.length - missing),
    });
    return shots.map(({ base64 }) => Buffer.from(base64, "base64").length);
  };
  expect(read([Buffer.from("<svg>"), jpeg(600_001), jpeg(600_000)])).toEqual([600_000]);
  expect(read([jpeg(5), jpeg(9)], 1)).toEqual([5]);
  expect(read(Array(9).fill(jpeg(4)))).toHaveLength(6);
});

it("tells an agent each line of the accessibility tree once", () => {
  const looks = ["- menu\n- list", "- menu\n- form"].map((outline, i) =>
    shot(`page ${i}`, "AAAA", { outline, purpose: "look" }),
  );
  expect(shownOf([], looks).text).toBe(
    "# Image 1: page 0\n- menu\n- list\n# Image 2: page 1, without the lines above\n- form",
  );
});

it("reads a recipe as an agent writes it, and names what is wrong with one", () => {
  expect(readApplication("start: ./run\nport: 8000\nenv: {V: 3.10}\nnote: as in: README")).toEqual({
    ok: true,
    value: { start: "./run", port: 8000, env: { V: "3.10" } },
  });
  expect(readApplication("start: ./run\nport: 80")).toMatchObject({
    error: expect.stringMatching(/^port: /u),
  });
  expect(readApplication("giveUp: a library")).toEqual({ ok: true, value: "a library" });
});
