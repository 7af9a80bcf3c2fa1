// Local runs that build a tiny library in a repository without code, with a scripted model.
import { join } from "node:path";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { provisionsOf } from "../../src/cli/checkout/packages-and-generated-files.ts";
import { openLocalSandbox } from "../../src/cli/checkout/project.ts";
import { gitHost, workLocally, type LocalWork } from "../../src/cli/local-run.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { endingText } from "../../src/cli/ending.ts";

const fenced = (text: string, fence = "```"): string => `${fence}\n${text}\n${fence}\n`;
const create = (path: string, text: string): string => `@@ ${path} new\n${fenced(text, "````")}`;
const head =
  'import assert from "node:assert/strict";\nimport { describe, test } from "node:test";\n' +
  'import { twice } from "../src/index.js";\n';

const brief = `kind: change
starter: javascript doubler
unit: Add twice
does: twice(x) doubles a number.
open: What a text gives.
likely: A text is refused.
or: A text is read as a number.
files: src/index.js
tests: test/twice.test.js
must: It doubles.
quote: doubles a number
must: It is easy to read.
quote: easy to read
check: read`;

export function replyTo({ about: { task }, turns = [] }: Prompt): string {
  if (task.role === "brief") return brief;
  if (task.role === "approval") return "demand: doubles => A:R1\napprove: A";
  if (task.role === "vote") return "approve";
  if (task.role === "examine" || turns.length > 0) return "ANSWER as it is";
  if (task.role === "tests") {
    const cases = 'describe("twice", () => { test("two", () => assert.equal(twice(2), 4)); });';
    return create("test/twice.test.js", head + cases);
  }
  const code = "export function twice(x) {\n  return 2 * x;\n}";
  return `@@ src/index.js\n<<<<<<< old\nexport {};\n=======\n${code}\n>>>>>>> new`;
}

/** Starts or resumes the run on `folder`/repo. */
export async function build(
  folder: string,
  person: Partial<LocalWork> = {},
  reply = replyTo,
  terms?: Parameters<typeof gitHost>[2],
) {
  const checkout = openCheckout(join(folder, "repo"));
  const sandbox = await openLocalSandbox(provisionsOf(checkout));
  const host = gitHost(folder, checkout, terms);
  const work: LocalWork = {
    folder,
    sandbox,
    models: ["model"],
    seed: "1",
    test: null,
    say: () => undefined,
    issue: { title: "Doubler", body: "Write a library that doubles a number and is easy to read." },
    model: { sample: (one) => Promise.resolve(completeSample(one, reply(one))), costMax: () => 0 },
    stop: new AbortController().signal,
    ...person,
  };
  try {
    const { run, reviews, close } = await workLocally(work, host);
    await close();
    const place = {
      repo: checkout.path,
      git: host.dir,
      journal: "",
      seed: "1",
      folder,
      kept: true,
    };
    return { run, copy: host.dir, screen: endingText(run, { ...place, reviews }) };
  } finally {
    await sandbox.close();
  }
}
