// A simulated model that knows only what its prompt and the tree say, so that whatever people write
// has to reach the agents to have an effect. It errs and takes time.
import { editsBetween, treeAfter } from "../../src/adapters/answer-book/patches.ts";
import { codePathsOf, letterOf, type Unit } from "../../src/core/brief/brief.ts";
import type { Patch } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Clock, Model } from "../../src/engine/ports.ts";
import { probeOnce } from "../probing.ts";
import { random } from "../simulate/random.ts";
import {
  demand,
  demandsIn,
  licenceHeader,
  pathOf,
  resultOf,
  sourceOf,
  testOf,
  textsOf,
  type Demands,
  type Texts,
} from "./program.ts";

const usage = { inputTokens: 4000, outputTokens: 300, microUsd: 5000 };

/** A call takes 5 to 40 s. 3% of the replies are unreadable, and 6% of the solutions are wrong. */
export const monthModel = (seed: string, clock: Clock): Model => ({
  costMax: () => usage.microUsd,
  async sample(prompt, draw) {
    const chance = random(`${seed}/${draw.seed}/${prompt.turns?.length ?? 0}`);
    const waitMs = chance.between(5000, 40_000);
    await new Promise<void>((resolve) => void clock.at(clock.now() + waitMs, resolve));
    const luck = chance();
    const text = luck < 0.03 ? "I am not sure." : replyTo(prompt, luck > 0.94);
    return { kind: "answered", text, finish: "stop", usage };
  },
});

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\``;

function replyTo(prompt: Prompt, errs: boolean): string {
  const { task, tree } = prompt.about;
  const texts = textsOf(tree);
  if (task.role === "brief") return briefFor(prompt, texts);
  if (task.role === "approval") {
    return `approve: ${task.briefs.map((_, i) => letterOf(i)).join(" ")}`;
  }
  if (task.role === "message") return readingOf(prompt);
  if (task.role === "describe") return descriptionOf(prompt);
  const unit = unitOf(prompt, texts);
  if (unit === null) return asItIs;
  const demands = demandsOf(prompt, unit);
  switch (task.role) {
    case "tests":
      return editsTo(prompt, testsFor(unit, demands));
    case "code":
      return editsTo(prompt, [
        ...codeFor(prompt, unit, texts, errs),
        ...(task.withTests ? testsFor(unit, demands) : []),
        ...entryFor(prompt, demands),
      ]);
    case "examine": {
      if (task.purpose === "repair" || task.purpose === "review") {
        const { edits = [], suite } = task.versions[0] ?? {};
        const patched = treeAfter(tree, [...edits, ...(suite?.edits ?? [])]) ?? tree;
        const now = textsOf(patched);
        const outdated = testsFor(unit, demands).filter(
          ([path, text]) => (now.get(path) ?? text) !== text,
        );
        return editsTo(prompt, [...codeFor(prompt, unit, now, false), ...outdated], patched);
      }
      const lines = Object.keys(demands).map(
        (name) => `import { ${name} } from "./${fileOf(unit, name)}";\nshow(() => ${name}(10));\n`,
      );
      return probeOnce(prompt, lines.join("")) + correctionOf(prompt, task.versions[0], demands);
    }
    case "vote":
      return "ANSWER\napprove";
    default:
      return asItIs;
  }
}

const asItIs = "ANSWER as it is";

/** A solver who starts beside the brief has no unit, and finds the files from the issue. */
function unitOf({ about: { unit }, user }: Prompt, texts: Texts): Unit | null {
  if (unit === null || unit.does !== "") return unit;
  const issue = section(user, "issue");
  const files = Object.keys(demandsIn(issue)).map((name) => placeOf(name, issue, texts));
  return { ...unit, files, tests: files.map(testPathOf) };
}

const placeOf = (name: string, issue: string, texts: Texts): string =>
  pathOf(texts, name) ?? `${/packages\/\w+\//u.exec(issue)?.[0] ?? ""}src/${name}.js`;

const testPathOf = (path: string): string => path.replace(/src\/(\w+)/u, "test/$1.test");

function descriptionOf({ user }: Prompt): string {
  const facts = section(user, "facts").match(/^F\d+/gmu) ?? [];
  const cited = facts.length > 0 ? ` [${facts.join(" ")}]` : "";
  return `ANSWER\n<overview>\nThe shop now follows the issue.${cited}\n</overview>`;
}

/** A comment or an edit that asks for no result is talk among people. */
function readingOf({ user }: Prompt): string {
  const demands = Object.entries(demandsIn(section(user, "comment")));
  const change = demands.map(([name, result]) => demand(name, result)).join(", ");
  return `ANSWER\n${change ? `change: ${change}.` : "nothing"}`;
}

const isReviewed = ({ user }: Prompt): boolean => section(user, "review comments") !== "";

/** A unit that amends a pull request has only the issue to go by. An edit wins over the plan. */
function demandsOf({ user }: Prompt, unit: Unit): Demands {
  const issue = section(user, "issue");
  const edited = issue.match(/^\+ .*/gmu) ?? [];
  const all = Object.entries(demandsIn([issue, section(user, "unit"), ...edited].join("\n")));
  return Object.fromEntries(all.filter(([name]) => codePathsOf(unit).includes(fileOf(unit, name))));
}

const fileOf = (unit: Unit, name: string): string =>
  codePathsOf(unit).find((path) => path.endsWith(`/${name}.js`)) ?? `src/${name}.js`;

/** Corrects each result of a version that is not as demanded, and keeps the rest of its text. */
function correctionOf({ about }: Prompt, version: Patch | undefined, demands: Demands): string {
  const texts = textsOf(treeAfter(about.tree, version?.edits ?? []) ?? about.tree);
  const wrong = Object.entries(demands).flatMap(([name, wanted]) => {
    const result = resultOf(texts, name) ?? wanted;
    return result === wanted ? [] : { name, wanted, result };
  });
  const faults = wrong.map(({ name }) => `fault: It added another amount.\ncall: ${name}(10)`);
  const edits = wrong.map(
    ({ name, wanted, result }) =>
      `@@ ${pathOf(texts, name)}\n` +
      `<<<<<<< old\n+ ${result - 10};\n=======\n+ ${wanted - 10};\n>>>>>>> new`,
  );
  return wrong.length === 0 ? asItIs : ["ANSWER anew", ...faults, ...edits].join("\n");
}

type Files = readonly (readonly [path: string, text: string])[];

const testsFor = (unit: Unit, demands: Demands): Files =>
  Object.entries(demands).map(([name, result]) => [
    unit.tests.find((one) => one.endsWith(`/${name}.test.js`)) ?? "",
    testOf(name, result),
  ]);

/** The edits that give these files these texts, from what the agent is shown. */
function editsTo(prompt: Prompt, files: Files, shown = prompt.about.tree): string {
  const known = textsOf(shown);
  const whole = files.map(
    ([path, text]) =>
      `${known.has(path) ? `@@ ${path} delete\n` : ""}@@ ${path} new\n${fenced(text)}`,
  );
  if (isReviewed(prompt)) return `ANSWER anew\nCOMMENT 1: Changed it.\n${whole.join("\n")}`;
  const edits = editsBetween(shown, treeAfter(shown, whole.join("\n")) ?? shown);
  return edits === "" ? asItIs : `ANSWER anew\n${edits}`;
}

/** Follows what reviewers and CI logs in the prompt ask for, and keeps what they got before. */
function codeFor(prompt: Prompt, unit: Unit, texts: Texts, errs: boolean): Files {
  const { user } = prompt;
  const sentence = sentenceIn(section(user, "issue"));
  if (sentence) return [["README.md", `${texts.get("README.md")}\n${sentence}\n`]];
  return Object.entries(demandsOf(prompt, unit)).map(([name, result]) => {
    const path = fileOf(unit, name);
    const old = texts.get(path) ?? "";
    const asked = new RegExp(`parameter of ${name} \\W?(\\w+)`, "u").exec(user);
    const parameter = (asked ?? /function \w+\((\w+)\)/u.exec(old))?.[1];
    const isLicensed = old.includes(licenceHeader) || user.includes(`${path}: no licence header`);
    const header = isLicensed ? `${licenceHeader}\n` : "";
    return [path, header + sourceOf(name, errs ? result + 1 : result, parameter)];
  });
}

function entryFor(prompt: Prompt, demands: Demands): Files {
  const path = /Create (changelog\.d\/\S+)/u.exec(section(prompt.user, "documentation"))?.[1];
  const text = `Changed ${Object.keys(demands).join(", ")}.\n`;
  return path === undefined ? [] : [[path, text]];
}

const sentenceIn = (text: string): string | undefined =>
  /The README should say "(.+?)"/u.exec(text)?.[1];

const section = (user: string, name: string): string =>
  new RegExp(`^<${name} (\\S+)>\\n([^]*?)\\n</\\1>`, "mu").exec(user)?.[2] ?? "";

function briefFor({ user, about }: Prompt, texts: Texts): string {
  const issue = section(user, "issue");
  const title = issue.split("\n", 1)[0] ?? "";
  if (about.unit) {
    const { title: own, does, files, tests, requirements } = about.unit;
    const places = `files: ${files.join(", ")}\ntests: ${tests.join(", ") || "none"}`;
    const covers = `covers: ${requirements.join(" ")}`;
    return `kind: change\nunit: ${own}\ndoes: ${does}\n${places}\n${covers}`;
  }
  const sentence = sentenceIn(issue);
  if (sentence) {
    const must = `The README should say "${sentence}"`;
    const unit = `unit: ${title}\ndoes: ${must}\nlines: 2\nfiles: README.md\ntests: none`;
    return `kind: change\n${unit}\nmust: ${must}\nquote: ${sentence}\ncheck: read`;
  }
  const demands = Object.entries(demandsIn(`${issue}\n${section(user, "notes")}`));
  const [, name, ...results] = /`(\w+)\(10\)` could be (\d+) or (\d+)/u.exec(issue) ?? [];
  if (demands.length === 0 && name !== undefined) {
    const options = results.map((result) => `option: ${demand(name, Number(result))}`);
    return [`kind: question\nquestion: What should \`${name}(10)\` return?`, ...options].join("\n");
  }
  if (demands.length === 0) {
    return "kind: answer\nreply: Amounts are whole cents everywhere; see `src/roundCents.js`.";
  }
  const open = demands.filter(([one, result]) => resultOf(texts, one) !== result);
  if (open.length === 0) return "kind: holds\nreply: It returns that already.";
  const units = open.map(([one, result]) => unitText(one, result, issue, texts));
  return ["kind: change", ...units].join("\n");
}

function unitText(name: string, result: number, issue: string, texts: Texts) {
  const path = placeOf(name, issue, texts);
  return [
    `unit: ${texts.has(path) ? "Correct the result of" : "Add"} ${name}`,
    `does: ${demand(name, result)}.`,
    `lines: 3\nfiles: ${path}`,
    `tests: ${testPathOf(path)}`,
    `must: ${name}(10) returns ${result}.\nquote: ${name}(10)`,
  ].join("\n");
}
