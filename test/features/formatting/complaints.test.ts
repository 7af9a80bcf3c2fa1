// Which complaints of a linter are new.
import { expect, it } from "vitest";
import { newComplaints as found } from "../../../src/features/formatting/model.ts";

const newComplaints = (...given: Parameters<typeof found>) =>
  found(...given).map(({ said }) => said);
const linted = (output: string, text = output === "" ? "old" : "old\nnew") => ({
  output,
  code: output === "" ? 0 : 1,
  texts: new Map([["a.x", text]]),
});

it.each([
  ["./a.x:2:5: E1 bad", "E1 bad"],
  ["\u001b[1m/w/a.x\u001b[0m\n  2:5  error  bad   rule\n\n1 problem", "error bad rule"],
  ["::error title=rule,file=a.x,line=2,endLine=2,col=1::bad", "bad"],
])("reads %j", (output, message) => {
  expect(newComplaints(linted(output), linted(""))).toEqual([`a.x:2: ${message}\n  new`]);
});

it("leaves out what the base has on another line, and picks the new one of a kind", () => {
  const base = linted("a.x:1: too long (90)", "old");
  expect(newComplaints(linted("a.x:2: too long (91)"), base)).toEqual([]);
  const after = linted("a.x:1: too long (95)\na.x:2: too long (90)", "new\nold");
  expect(newComplaints(after, base)).toEqual(["a.x:1: too long (95)\n  new"]);
});

it("reports unreadable output only if the base passes", () => {
  expect(newComplaints(linted("No."), linted(""))).toEqual(["No."]);
  expect(newComplaints(linted("No."), linted("Neither."))).toEqual([]);
});

it("ignores what tests cause before their code exists", () => {
  expect(newComplaints(linted("vet: a.x:2:1: undefined: F"), linted(""), "^vet: ")).toEqual([]);
});

it("leaves out a line that was not written, unless the change made its name unused", () => {
  const after = linted(
    "a.x:1: FLY002 use an f-string\nb.x:4: E1 bad\na.x:1: F401 imported but unused",
  );
  expect(found(after, linted(""))).toEqual([
    {
      said: "a.x:1: F401 imported but unused\n  old",
      place: { path: "a.x", line: 1, text: "old" },
    },
  ]);
});

it.each([
  ["[UP006] Use `list`", "[UP006] Use `dict`", 0],
  ["error 'a' is shadowed no-shadow", "error 'b' is shadowed no-shadow", 0],
  ["C: Style/For: Prefer a", "C: Style/For: Prefer b", 0],
  ["[UP006] Use `list`", "[UP007] Use `list`", 1],
  ['error: "f" takes int [arg-type]', 'error: "g" takes str [arg-type]', 1],
])("where the base often has %j, reports %j %i times", (old, now, count) => {
  const after = (times: number) =>
    newComplaints(
      linted(`a.x:2: ${now}`),
      linted(Array.from({ length: times }, (_, i) => `b.x:${i + 1}: ${old}`).join("\n"), "old"),
    );
  expect([after(3).length, after(2).length]).toEqual([count, 1]);
});
