// Agents that edit a protected file: what is kept, and what they are told.
import { expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  patchOf,
  right,
  source,
  swap,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const files = { "package.json": '{\n"name": "a",\n"scripts": {},\n"main": "a.js"\n}\n' };
const change = (old: string, text: string) => swap(text, old, "package.json");
const script = change('"scripts": {},', '"scripts": {"a": "b"},');
const held = { kind: "code", flags: ["manifest"], diff: expect.stringContaining('{"a": "b"}') };

it("keeps an edit of a file that the plan names, for a person to review", async () => {
  const place = workplace({ files, unit: { files: [source, "package.json"] } });
  const { answer, told } = await ask(place, coding, `ANSWER\n${swap(right)}${script}`);
  expect([answer, told]).toMatchObject([held, []]);
});

it("refuses an edit of any other, and keeps the rest of the answer", async () => {
  const replies = [`ANSWER\n${swap(right)}${script}`, "ANSWER as it is"];
  const { answer, told } = await ask(workplace({ files }), coding, ...replies);
  expect(told).toEqual([expect.stringContaining("package.json is protected")]);
  expect(answer).toMatchObject({ kind: "code", flags: [], edits: [{ path: source }] });
  expect(answer).not.toHaveProperty("withheld");
});

it.each([
  [[`ANSWER\nneeds file: \`package.json\`, for the script\n${swap(right)}${script}`]],
  [["ANSWER\nneeds file: package.json", `ANSWER\n${swap(right)}${script}`]],
])("keeps one of which its author says that the issue needs it", async (replies) => {
  const { answer } = await ask(workplace({ files }), coding, ...replies);
  expect(answer).toMatchObject(held);
});

it("opens no file that is off limits", async () => {
  const owners = `@@ CODEOWNERS new\n${fenced("* @me")}`;
  const replies = [`ANSWER\nneeds file: CODEOWNERS, x\n${swap(right)}${owners}`, "ANSWER as it is"];
  const { answer } = await ask(workplace({ files }), coding, ...replies);
  expect(answer).toMatchObject({ kind: "code", edits: [{ path: source }] });
});

it("lets an examiner correct a file that the solver needed", async () => {
  const version = patchOf(swap(right) + script);
  const reply = `ANSWER\n${change("a.js", "b.js")}`;
  const { answer } = await ask(workplace({ files }), examining(version), reply, "ANSWER as it is");
  expect(answer).toMatchObject({ ...held, diff: expect.stringContaining("b.js") });
});

it.runIf(isolates)("keeps what a command does to a planned file, and undoes the rest", async () => {
  const command = "sed -i s/a.js/b.js/ package.json; echo {} >tsconfig.json";
  const place = sandboxed({ files, unit: { files: [source, "package.json"] } });
  const replies = [`SHELL\n${fenced(command)}`, `ANSWER\n${swap(right)}`];
  const { answer, told } = await ask(place, coding, ...replies);
  expect(told[0]).toContain("Undone: tsconfig.json is protected");
  expect(answer).toMatchObject({ flags: ["manifest"], diff: expect.stringContaining("b.js") });
});
