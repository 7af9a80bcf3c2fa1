// An author's summary and choices: read from its answers, and kept until they are restated.
import { expect, it } from "vitest";
import { readAccount } from "../../../src/core/summary/prompts.ts";
import {
  ask,
  coding,
  examining,
  patchOf,
  right,
  swap,
  workplace,
} from "../../engine/agents/workplace.ts";

const account = { summary: "Halves went up. They now go away from zero.", choices: ["-0 stays"] };
const names = ["summary", "choice"];
const lines = `summary: ${account.summary}\nchoice: -0 stays\n`;

it.each([
  lines,
  "**Summary:** Halves went up.\nThey now go away from zero.\n\n- **Choice**: -0 stays",
  `Summary:\n\n${account.summary}\n\nChoices:\n- -0 stays\n\nThat is all.`,
  `summary: ${account.summary}\nCOMMENT 1: Done.\nchoice: -0 stays\nchoice: -0 stays`,
])("reads %j", (text) => {
  expect(readAccount(text, names).account).toEqual(account);
});

it("keeps the field of another feature under its name", () => {
  const read = readAccount(`${lines}Release: Halves round away.\n`, [...names, "release"]);
  expect(read.account).toEqual({ ...account, stated: { release: "Halves round away." } });
  expect(read.rest).toBe("");
});

it("leaves the edits as they are, even where a file has such a line", () => {
  const edits = "@@ a.yml new\n```\nsummary: of the file\nchoice: 1\n```";
  expect(readAccount(`${lines}${edits}`, names)).toEqual({ account, rest: edits });
  expect(readAccount(edits, names)).toEqual({ account: {}, rest: edits });
});

it("keeps the account through a reply that only corrects an edit", async () => {
  const replies = [`ANSWER\n${lines}${swap(right, "not in the file")}`, swap(right)];
  const { answer, told } = await ask(workplace(), coding, ...replies);
  expect(told).toHaveLength(1);
  expect(answer).toMatchObject({ kind: "code", ...account });
});

it("keeps the account when the conversation goes on after a crash", async () => {
  let text: string | null = null;
  const saved = { load: async () => text, save: async (now: string) => void (text = now) };
  const place = { ...workplace(), saved };
  const first = `ANSWER\n${lines}${swap(right, "not in the file")}`;
  await expect(ask(place, coding, first, new Error("killed"))).rejects.toThrow("killed");
  expect((await ask(place, coding, swap(right))).answer).toMatchObject(account);
});

it.each([
  ["", account],
  ["summary: New.\n", { ...account, summary: "New." }],
  ["choice: none\n", { ...account, choices: [] }],
])("keeps through a correction what %j does not restate", async (said, kept) => {
  const task = examining({ ...patchOf(swap(right)), ...account });
  const { answer, seen } = await ask(workplace(), task, `ANSWER\n${said}${swap("-x", right)}`);
  expect(seen[0]).toContain(account.summary);
  expect(answer).toMatchObject({ kind: "code", ...kept });
});

it.each([
  ["commit: Keep the sign of zero\n", "Keep the sign of zero"],
  ["", undefined],
])("takes a later commit's subject only from its own corrector: %j", async (line, subject) => {
  const earlier = { ...patchOf(swap(right)), stated: { commit: "Round halves" } };
  const task = { ...examining(earlier), purpose: "repair" } as const;
  const { answer, prompts } = await ask(workplace(), task, `ANSWER\nsummary: Zero.\n${line}`);
  expect(JSON.stringify(prompts[0])).toContain("`commit:`");
  expect(answer.kind === "code" && answer.stated?.["commit"]).toBe(subject);
});
