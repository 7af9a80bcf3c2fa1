// The sample, and whole runs in memory that an answer book answers.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readFolder } from "../../../lab/demo/folder.ts";
import { openPlain } from "../../../lab/demo/no-sandbox.ts";
import type { Setting } from "../../../lab/simulate/whole-run.ts";
import type { Book } from "../../../src/adapters/answer-book/book.ts";
import { openBook } from "../../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../../src/adapters/answer-book/parse.ts";
import { splitIssue } from "../../../src/cli/issue-file.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { parsePath, textAt, type Tree } from "../../../src/core/tree.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import { top } from "../../tidy/source.ts";
import { wholeRun } from "./whole-run.ts";

export const read = (path: string): string => readFileSync(join(top, path), "utf8");

export function bookOf(written: string | object): Book {
  const book = parseBook(typeof written === "string" ? written : JSON.stringify(written));
  if (!book.ok) throw new Error(book.error.join("\n"));
  return book.value;
}

export function textIn(tree: Tree | null, name: string): string {
  const path = parsePath(name);
  return (path && tree && textAt(tree, path)) ?? "";
}

export const sample = {
  tree: readFolder(join(top, "sample/library")),
  issue: splitIssue(read("sample/issue.md")),
};

export const documented =
  /^````yaml\n([^]*?)^````$/m.exec(read("sample/answer-book.md"))?.[1] ?? "";

export const plain = openPlain({});
export const command = "node --test --experimental-test-isolation=none";
export const config = {
  ...defaultConfig,
  test: command,
  limits: { ...defaultConfig.limits, testRuns: 1 },
};

const green: Sandbox = { run: async () => ({ kind: "finished", code: 0, output: "", ms: 1 }) };
/** Nothing is run and CI is always green: agents alone decide. */
export const unchecked = { tests: green, checked: false };

export async function play(
  book: Book,
  setting: Pick<Setting, "tree" | "issue"> & Partial<Setting>,
) {
  const inner = openBook({ book, seed: 1 });
  const prompts: Prompt[] = [];
  const model: Setting["model"] = {
    ...inner,
    sample(prompt, draw) {
      prompts.push(prompt);
      return inner.sample(prompt, draw);
    },
  };
  const ended = await wholeRun({
    config,
    model,
    seed: "1",
    tests: plain,
    checked: true,
    ...setting,
  });
  return { ...ended, prompts };
}
