// Which pictures are shown, why the others are not, and how a recipe is read.
import { expect, it } from "vitest";
import { shotsIn, shownOf, sortPictures, type Shot } from "../../../src/core/comparison/scene.ts";
import { applicationQuestion, readApplication } from "../../../src/features/application/prompts.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";

const shot = (label: string, base64: string, more: Partial<Shot> = {}): Shot => ({
  label,
  base64: `/9j/${base64}`,
  outline: "",
  isPhone: false,
  purpose: "pair",
  status: 200,
  isIntended: false,
  ...more,
});

const both = ["after", "before"];

it.each<[string, Partial<Shot>, Partial<Shot>, readonly string[]]>([
  ["a page that has changed", {}, {}, both],
  ["a step that only the patch can do", { flaw: "it follows a step" }, {}, both],
  ["a page that crashes today", { status: 500 }, {}, both],
  ["a page that is missing today", { status: 404 }, {}, ["after"]],
  ["a new page", { purpose: "new" }, { purpose: "new" }, ["after"]],
  ["a change to the error page", { status: 404 }, { status: 404 }, both],
  ["a change to the form to log in", { seems: "login" }, { seems: "login" }, both],
  ["a form that is now refused", {}, { status: 422 }, both],
  ["a page that is meant to ask for a login", {}, { seems: "login", isIntended: true }, both],
  ["a sentence that quotes the page", { label: "other" }, {}, both],
  ["a look of the agent's own", {}, { purpose: "look" }, []],
])("a pull request shows of %s", (_, today, changed, sides) => {
  const { pairs, leftOut } = sortPictures([shot("a", "AAAA", today)], [shot("a", "BBBB", changed)]);
  expect([pairs.flatMap((pair) => Object.keys(pair)), leftOut]).toEqual([sides, []]);
});

it.each<[Partial<Shot>, Partial<Shot>, string]>([
  [{ base64: "/9j/BBBB" }, {}, "it is the same before and after"],
  [{}, { status: 500 }, "its page has the HTTP status 500. If users are meant"],
  [{}, { purpose: "new", status: 404 }, "its page has the HTTP status 404"],
  [{}, { seems: "login" }, "its page looks like the form to log in"],
  [{}, { seems: "empty" }, "its page looks empty"],
  [{}, { flaw: "it follows a step", isIntended: true }, "it follows a step"],
  [{}, { flaw: "it throws Error", base64: "" }, "it throws Error"],
  [{ base64: "" }, {}, "the scene does not get as far on the code before"],
])("with %j today and %j after the change, the agent hears that %s", (old, own, reason) => {
  const [today, changed] = [[shot("a", "AAAA", old)], [shot("a", "BBBB", own)]];
  expect(sortPictures(today, changed).pairs).toEqual([]);
  expect(shownOf(today, changed).text).toContain(`The pull request will not show "a": ${reason}`);
});

it("pairs pictures of one label in their order, and says why a fourth is left out", () => {
  const all = (side: string) => [1, 2, 3, 4].map((n) => shot("a", `${side}${n}`));
  const { pairs, leftOut } = sortPictures(all("A"), all("B"));
  expect(pairs.map(({ before }) => before?.base64)).toEqual(["/9j/A1", "/9j/A2", "/9j/A3"]);
  expect(leftOut).toMatchObject([{ because: expect.stringContaining("at most 3") }]);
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
  expect(read([Buffer.from("<svg>"), jpeg(600_001), jpeg(600_000)])).toEqual([0, 0, 600_000]);
  expect(read([jpeg(5), jpeg(9)], 1)).toEqual([5, 0]);
  expect(read(Array(8).fill(jpeg(4)))).toEqual([4, 4, 4, 4, 4, 4, 0, 0]);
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

it("tells the setup agent what the install of the tests lacks", () => {
  const warnings = ["left-pad could not be downloaded."];
  const { sections } = applicationQuestion(projectWith(treeOf({ a: "" })), { warnings }, "");
  expect(sections).toContainEqual(["notes from installing and testing", warnings[0]]);
});
