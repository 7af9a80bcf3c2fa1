// Tools are read alike from tool calls and from plain text.
import { describe, expect, it } from "vitest";
import {
  readUses,
  toolsText,
  type AnsweredSample,
  type ToolName,
} from "../../../src/core/prompts/tools.ts";

const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
const all: readonly ToolName[] = ["shell", "edit", "answer"];
const said = (text: string): AnsweredSample => ({ kind: "answered", text, finish: "stop", usage });
const written = (text: string, offered = all) => readUses(said(text), offered, 1000);
const called = (name: string, json: string, offered = all) =>
  readUses(
    { ...said(""), calls: [{ id: "1", name, arguments: json }] } as AnsweredSample,
    offered,
    1000,
  );
const edit = "@@ a.txt\n<<<<<<< old\na\n=======\nb\n>>>>>>> new";

describe("a tool call", () => {
  it.each([
    ["shell", { command: "ls\r\npwd" }, { kind: "shell", command: "ls\npwd" }],
    ["edit", { edits: edit }, { kind: "edit", text: edit }],
    ["answer", { answer: "approve: A" }, { kind: "answer", body: "approve: A", mode: null }],
    ["answer", { answer: "ANSWER\nfine: 1" }, { kind: "answer", body: "fine: 1", mode: null }],
    ["answer", { answer: "as it is" }, { kind: "answer", body: "", mode: "as it is" }],
    ["answer", { answer: "" }, { kind: "answer", body: "", mode: null }],
  ])("of %s with %j is read", (name, given, use) => {
    expect(called(name, JSON.stringify(given))).toEqual([use]);
  });

  it.each([
    ["bash", '{"command":"ls"}', "The tools are: shell, edit, answer."],
    ["shell", '{"cmd":"ls"}', '"command"'],
    ["shell", '{"command":', '"command"'],
    ["shell", '{"command":["ls"]}', '"command"'],
    ["shell", '{"command":"a\\u0000"}', "null byte"],
  ])("of %s with %s is told its mistake", (name, json, problem) => {
    expect(called(name, json)).toEqual([
      { kind: "invalid", problem: expect.stringContaining(problem) },
    ]);
  });

  it("of a tool that this agent lacks does nothing", () => {
    expect(called("edit", '{"edits":""}', ["shell", "answer"])).toMatchObject([
      { kind: "invalid" },
    ]);
  });
});

describe("a reply in text", () => {
  it("uses several tools in their order", () => {
    const text = `First.\nEDIT\n${edit}\n**SHELL**\n\`\`\`sh\nnpm test\n\`\`\`\nANSWER\nSHELL\ndone`;
    expect(written(text)).toEqual([
      { kind: "edit", text: edit },
      { kind: "shell", command: "npm test" },
      { kind: "answer", body: "SHELL\ndone", mode: null },
    ]);
  });

  it.each([
    "@@ a.txt new\n```\nSHELL\nrm -r .\n```",
    "@@ a.txt\n<<<<<<< old\nSHELL\n=======\nEDIT\n>>>>>>> new",
    '@@ Dockerfile append\n```\nSHELL ["bash"]\n```',
  ])("runs nothing that a file merely holds: %j", (text) => {
    expect(written(text)).toEqual([{ kind: "answer", body: text, mode: null }]);
  });

  it("applies edits that come before a command without the line EDIT", () => {
    expect(written(`${edit}\nSHELL\n\`\`\`\nnpm test\n\`\`\``)).toEqual([
      { kind: "edit", text: edit },
      { kind: "shell", command: "npm test" },
    ]);
  });

  it("keeps a line ANSWER inside a command", () => {
    const command = "cat > a <<EOF\nANSWER\nEOF";
    expect(written(`SHELL\n\`\`\`\n${command}\n\`\`\``)).toEqual([{ kind: "shell", command }]);
  });

  it("runs nothing where no shell is offered", () => {
    expect(written("SHELL\n```\nls\n```", [])).toMatchObject([{ kind: "answer" }]);
  });
});

it.each([
  ["REUSE a.py b.py", { kind: "reuse", text: "a.py b.py" }],
  ["TAKE B", { kind: "take", text: "B" }],
])("reads %s on one line", (line, use) => {
  const uses = written(`${line}\nSHELL\nls`, [...all, "take", "reuse"]);
  expect(uses).toEqual([use, { kind: "shell", command: "ls" }]);
});

describe.each([
  ["SHELL", (command: string) => ({ kind: "shell", command })],
  ["PROBE", (text: string) => ({ kind: "probe", text })],
])("a block of %s", (head, useOf) => {
  const read = (block: string) => written(`${head}\n${block}`, [...all, "probe"]);

  it.each([
    "cat > a.md <<'EOF'\n```sh\nls\n```\nMore.\nEOF\nwc a.md",
    "cat <<-END | wc\n```\nANSWER\n\tEND\ncat <<END\n```\nSHELL\nEND",
    "echo $((1 << bits))",
  ])("is read whole, and so is the next: %j", (script) => {
    expect(read(`\`\`\`sh\n${script}\n\`\`\`\nSHELL\nls`)).toEqual([
      useOf(script),
      { kind: "shell", command: "ls" },
    ]);
  });

  it("may hold any shorter fence", () => {
    const script = "echo '\n```\na\n```\n'";
    expect(read(`\`\`\`\`\n${script}\n\`\`\`\``)).toEqual([useOf(script)]);
  });

  it.each([
    "```\nrm a; echo '\n```js\na\n```\n' > a\n```",
    "```\ncat > a <<EOF\n```\na\n```\n```",
    "```\nls\n```\n```\npwd\n```",
    "```\nls",
  ])("is refused where its end is unclear: %j", (block) => {
    expect(read(block)).toEqual([
      { kind: "invalid", problem: expect.stringContaining("longer fence") },
    ]);
  });
});

it.each(["edit", "try"] as const)("states the shell's limits to an agent with %s", (tool) => {
  expect(toolsText(["shell", tool], 45)).toMatch(/stopped after 45 seconds.*`read-on /u);
});
