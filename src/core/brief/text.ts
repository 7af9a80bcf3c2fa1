// Briefs, units and requirements as agents read them.
import { contractText } from "../../features/contracts/model/parse-and-write.ts";
import { formatPackage } from "../../languages/packages.ts";
import { clipAround, clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import {
  isChild,
  letterOf,
  measureLine,
  pathsOf,
  type Brief,
  type Requirement,
  type Unit,
} from "./brief.ts";
import { isDeclared } from "./unit-graph.ts";

const prompts = openPrompts("src/core/brief/text.yaml");

/** One requirement a line, each with its example and what that gives today. */
export function requirementsText(requirements: readonly Requirement[]): string {
  const setup = requirements.find(({ example }) => example)?.example?.setup ?? "";
  const lines = requirements.map((requirement) => {
    const { id, kind, says, example, measure, read } = requirement;
    const how = read ? " (checked by reading, needs no test)" : "";
    const head = `${id} ${kind}${how}: ${says}${measure ? ` (${measureLine(measure)})` : ""}`;
    if (!example) return head + contractLines(requirement);
    const today = clipAround(example.today, [example.expected], 200);
    const then = kind === "must" && example.expected ? `; afterwards ${example.expected}` : "";
    return `${head}\n  ${example.call} gives today ${today}${then}${contractLines(requirement)}`;
  });
  return [...lines, ...(setup === "" ? [] : [`The examples ran after:\n${setup}`])].join("\n");
}

function contractLines({ contract, contractNote = "" }: Requirement): string {
  if (!contract) return "";
  const text = contractText(contract).replace(/^/gmu, "    ");
  return `\n  ${prompts("contract")}\n${text}\n  ${contractNote}`;
}

/** What a unit builds, and the existing tests that change with it. */
export const unitText = (unit: Unit): string =>
  [`${unit.title}. ${unit.does}`, ...choicesOf(unit), ...termsOf(unit)].join("\n");

export const choicesOf = ({ choices = [] }: Unit): readonly string[] =>
  choices.map((choice) => prompts("choice", { choice }));

/** What Quorum does and allows in a unit, whatever its authors build. */
export function termsOf(unit: Unit): readonly string[] {
  const { outdated, packages = [], generate, mechanical } = unit;
  const tests = outdated.map((name) => prompts("outdatedTest", { name }));
  const added = packages.map((one) => prompts("newPackage", { name: formatPackage(one) }));
  const kinds = [
    unit.onlyTests && !unit.mayFixCode && prompts("onlyTests"),
    generate && prompts("generator", { command: generate }),
    unit.test && prompts("testCommand", { command: unit.test }),
    unit.start && prompts("start", { command: unit.start }),
    unit.toolchains && prompts("toolchains", { names: unit.toolchains.join(", ") }),
    unit.duty?.kind === "refactoring"
      ? prompts("refactoring")
      : mechanical && prompts("mechanical", { files: mechanical }),
  ].filter((line) => typeof line === "string");
  return [...kinds, ...added, ...tests];
}

/** For those who judge or divide a brief. */
export const openPointsOf = ({ open = [] }: Unit): readonly string[] =>
  open.map((point) => prompts("openPoint", { point }));

/** What examples give on today's code, which was measured, without what the brief expects. */
export function resultsToday(requirements: readonly Requirement[]): readonly string[] {
  const examples = requirements.flatMap(({ example }) => example ?? []);
  const lines = examples.map(({ call, today }) => `${call} gives today ${clipText(today, 200)}`);
  const setup = examples[0]?.setup ?? "";
  return setup === "" ? lines : [...lines, `The examples ran after:\n${setup}`];
}

/** A whole proposal, for ballots. */
export function briefText(brief: Brief): string {
  switch (brief.kind) {
    case "answer":
      return prompts("answerBrief", { reply: brief.reply });
    case "holds":
      return prompts("holdsBrief", { reply: brief.reply });
    case "question": {
      const { text } = brief.question;
      if (brief.blamesEnvironment) return prompts("environmentBrief", { complaint: text });
      const options = brief.question.options.map((one, i) => `(${letterOf(i)}) ${one}`);
      return [prompts("questionBrief", { question: text }), ...options].join("\n");
    }
    case "change": {
      const units = brief.units.map((unit) => {
        if (unit.starter) return `Unit ${unit.id}, done by Quorum itself: ${unitText(unit)}`;
        const after = unit.needs.length > 0 ? `, after ${unit.needs.join(" ")}` : "";
        const owned = isDeclared(unit) ? ` It owns ${pathsOf(unit).join(", ")}.` : "";
        const later = unit.newIssue ? "It becomes an issue." : `It is split further later.${owned}`;
        const where = isChild(unit)
          ? later
          : `Files: ${unit.files.join(", ")}. Tests: ${unit.tests.join(", ") || "none"}.`;
        const sections = unit.sections ? `, sections ${unit.sections.join(" ")}` : "";
        const head = `Unit ${unit.id} (${unit.requirements.join(" ")}${sections}${after})`;
        const facts = unit.facts ? `\nIts author found out: ${unit.facts}` : "";
        const work = [unitText(unit), ...openPointsOf(unit)].join("\n");
        return `${head}: ${work}\n${where}${facts}`;
      });
      return [
        ...units,
        ...(brief.unassigned ?? []).map(
          (one) => `No unit has the sections ${one.sections.join(" ")}: ${one.because}`,
        ),
        requirementsText(brief.requirements),
      ].join("\n");
    }
  }
}
