// Real agents and tests on two issues: the second overrules one guess of the first and copies
// another, which the maintainer answers at the end.
import { join } from "node:path";
import { expect, it } from "vitest";
import { completeSample } from "../../../src/adapters/answer-book/model.ts";
import type { LocalWork } from "../../../src/cli/local-run.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import * as halves from "../../cli/halves.ts";
import { build } from "../../cli/new-project.ts";
import { fenced, swap } from "../../engine/agents/workplace.ts";

const issues = [
  { issue: { number: 1, title: "parse", body: "Add it, with an error code." }, needs: [] },
  { issue: { number: 2, title: "check", body: "Add it. All errors are E_PARSE." }, needs: [1] },
];

const moduleOf = (name: string, code: string): string =>
  `@@ src/${name}.js new\n` +
  fenced(`export const ${name} = (text) => ({ text, code: "${code}", line: 0 });`) +
  `@@ test/${name}.test.js new\n` +
  fenced(`import assert from "node:assert/strict";
import { test } from "node:test";
import { ${name} } from "../src/${name}.js";
test("${name} code", () => assert.equal(${name}("").code, "${code}"));
test("${name} line", () => assert.equal(${name}("").line, 0));`);

const replace = (name: string, old: string, text: string): string =>
  [`src/${name}.js`, `test/${name}.test.js`].map((path) => swap(text, old, path)).join("");

const guesses = `setup: import { parse } from "./src/parse.js";
decision: The code is BAD.\ncall: parse("").code\nor: The code is a number.
decision: Lines count from 0.\ncall: parse("").line\nor: Lines count from 1.`;

const limits = "summary: Adds parse.\nlimitation: Nothing checks.\nlimitation: It is slow.";
const account = `summary: Adds check.\nlifted: Nothing checks.
setup: import { parse } from "./src/parse.js";
surprise: Callers get another code.\ncall: parse("").code\nquote: All errors are E_PARSE`;

/** The second quote is not from a later issue, and the second fault's call gives what it gave. */
const verdicts = `overrules: 1.1 "are E_PARSE"\noverrules: 1.2 "Add it, with an error code"
gone: 1.f1 1.f2`;

const reversal = "An agent has overruled “The code is BAD”, citing a later issue: “are E_PARSE”.";

const more = `decision: The code has three letters.\ncall: parse("").code.length\nor: It is longer.
fault: The code is rude.\ncall: parse("").code[0]\nshould: "E"\nquote: an error code\nrare: Few mind.
fault: Null is text.\ncall: parse(null).text\nshould: ""\nquote: Add it\nrare: Nobody passes it.`;

function reply({ about: { task, part }, turns = [], system, user }: Prompt): string {
  if (system.startsWith("You keep a pull request true"))
    return `${verdicts} ${/L\d(?= Nothing checks)/u.exec(user)?.[0] ?? ""}`;
  if (task.role === "brief") {
    const paths = `files: src/${part}.js\ntests: test/${part}.test.js`;
    return `kind: change\nunit: Add ${part}\ndoes: It.\n${paths}\nmust: It exists.\nquote: Add it`;
  }
  if (task.role === "approval") return "demand: Add it => A:R1\napprove: A";
  if (task.role === "vote") return "approve";
  if (turns.length > 0) return "ANSWER as it is";
  if (part === "parse")
    return task.role === "code" ? moduleOf(part, "BAD") : `${limits}\n${guesses}`;
  if (part === null) {
    const edits = ["parse", "check"].map((name) => replace(name, " 0", " 1")).join("");
    return `outdated: parse line\noutdated: check line\n${edits}`;
  }
  if (task.role !== "code") return account;
  return `outdated: parse code\n${moduleOf(part, "E_PARSE")}${replace("parse", "BAD", "E_PARSE")}`;
}

it.skipIf(!isolates)(
  `replaces a guess in the work of both issues${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    halves.repository(join(folder, "repo"), halves.configured);
    halves.write(join(folder, "repo"), halves.installed);
    const work = (person: Partial<LocalWork>) =>
      build(folder, { ...person, hasSetupAgent: true }, reply, {
        readBacklog: async () => ({ issues, leftOut: [] }),
      });

    const { screen } = await work({});
    expect(screen).toContain(`1. (#1) ${reversal}`);
    expect(screen).toContain("2. (#1) Lines count from 0.");
    expect(screen).toMatch(/- Adds parse\.\n- Adds check\.[^]*\(#1\) It is slow/u);
    expect(screen).not.toMatch(/existing test|Nothing checks|another code|--approve/u);

    const { run, copy, screen: answered } = await work({ choice: "2b" });
    expect(halves.git(copy, "grep", "-c", '"E_PARSE", line: 1', run.branch.name)).toMatch(
      /check\.js:1\n.*parse\.js:1/u,
    );
    expect(run.units[1]?.child?.view?.surprises).toMatchObject([{ isWithinBacklog: true }]);
    expect(answered).toContain("ready to merge");
    expect(answered).not.toContain("existing test");
  },
  240_000,
);

it.skipIf(!isolates)(
  `votes on an issue before the one below it, and drops what it has outdated${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    const settings =
      halves.configured[".github/quorum.yml"]?.replace("scripts: 0", "ballots: 1") ?? "";
    halves.repository(join(folder, "repo"), {
      ...halves.configured,
      ".github/quorum.yml": settings,
    });
    halves.write(join(folder, "repo"), halves.installed);
    const { promise: voted, resolve } = Promise.withResolvers<void>();
    async function sample(prompt: Prompt) {
      const { task, part } = prompt.about;
      if (task.role === "vote" && part === "check") resolve();
      const isFirst = task.role === "examine" && part === "parse" && !prompt.turns?.[0];
      if (isFirst) await voted;
      return completeSample(prompt, isFirst ? `${reply(prompt)}\n${more}` : reply(prompt));
    }
    const model = { sample, costMax: () => 0 };
    const { screen } = await build(folder, { hasSetupAgent: true, model }, reply, {
      readBacklog: async () => ({ issues, leftOut: [] }),
    });
    expect(screen).toContain(`1. (#1) ${reversal}`);
    expect(screen).toContain("2. (#1) Lines count from 0.");
    expect(screen).toContain("“The code has three letters” may no longer hold");
    expect(screen).toMatch(/It is slow[^]*1 rare fault not corrected/u);
    expect(screen).not.toMatch(/The code is rude|Nothing checks/u);
  },
  240_000,
);
