// Briefs, units and requirements as agents read them.
import { isDeclared } from "./claims.ts";
import { around } from "../text/clip.ts";
import { letterOf, type Brief } from "./brief.ts";
import { designText } from "../../features/modules/model/design.ts";
import { pathsOf, isChild, type Unit } from "./plan.ts";
import { measureLine, type Requirement } from "./requirement.ts";
import { packageText } from "../../languages/packages.ts";
import { contractText } from "../../features/contracts/model/contract-text.ts";

/** One requirement a line, each with its example and what that gives today. */
export function requirementsText(requirements: readonly Requirement[]): string {
  const setup = requirements.find(({ example }) => example)?.example?.setup ?? "";
  const lines = requirements.map((requirement) => {
    const { id, kind, says, example, measure, read } = requirement;
    const how = read ? " (checked by reading, needs no test)" : "";
    const head = `${id} ${kind}${how}: ${says}${measure ? ` (${measureLine(measure)})` : ""}`;
    if (!example) return head + contractLines(requirement);
    const today = around(example.today, [example.expected], 200);
    const then = kind === "must" && example.expected ? `; afterwards ${example.expected}` : "";
    return `${head}\n  ${example.call} gives today ${today}${then}${contractLines(requirement)}`;
  });
  return [...lines, ...(setup === "" ? [] : [`The examples ran after:\n${setup}`])].join("\n");
}

function contractLines({ contract, contractNote = "" }: Requirement): string {
  if (!contract) return "";
  const text = contractText(contract).replace(/^/gmu, "    ");
  return `\n  Its contract, which Quorum runs on generated inputs:\n${text}\n  ${contractNote}`;
}

/** What a unit builds, and the existing tests that change with it. */
export function unitText(unit: Unit): string {
  const { title, does, outdated, packages = [], generate, mechanical } = unit;
  const tests = outdated.map(
    (name) => `Outdated test, to be rewritten with the new tests: ${name}`,
  );
  const added = packages.map((one) => `New package, added by Quorum: ${packageText(one)}`);
  const kinds = [
    unit.onlyTests && "Only tests change. They must pass on today's code, and fail if it breaks.",
    generate &&
      `Quorum runs this after each answer, and adds the files that it writes: ${generate}`,
    unit.duty?.kind === "refactoring"
      ? "Adapt the imports and tests in other files too."
      : mechanical && `A mechanical change of about ${mechanical} files.`,
  ].filter((line) => typeof line === "string");
  return [`${title}. ${does}`, ...kinds, ...added, ...tests].join("\n");
}

/** A whole proposal, for ballots. */
export function briefText(brief: Brief): string {
  switch (brief.kind) {
    case "answer":
      return `No change is asked for. Reply to the author:\n${brief.reply}`;
    case "holds":
      return `What the issue asks for holds already. Reply to the author:\n${brief.reply}`;
    case "question": {
      if (brief.blamesEnvironment) {
        const claim = "No work starts, because the test command or the environment is wrong";
        return `${claim}. This brief would do if that is true:\n${brief.question.text}`;
      }
      const options = brief.question.options.map((one, i) => `(${letterOf(i)}) ${one}`);
      return ["No work starts before a person answers:", brief.question.text, ...options].join(
        "\n",
      );
    }
    case "change": {
      const units = brief.units.map((unit) => {
        if (unit.starter) return `Unit ${unit.id}, done by Quorum itself: ${unitText(unit)}`;
        const after = unit.needs.length > 0 ? `, after ${unit.needs.join(" ")}` : "";
        const owned = isDeclared(unit) ? ` It owns ${pathsOf(unit).join(", ")}.` : "";
        const where = isChild(unit)
          ? `It is split further later.${owned}`
          : `Files: ${unit.files.join(", ")}. Tests: ${unit.tests.join(", ") || "none"}.`;
        const sections = unit.sections ? `, sections ${unit.sections.join(" ")}` : "";
        const head = `Unit ${unit.id} (${unit.requirements.join(" ")}${sections}${after})`;
        const declared = unit.interface
          ? `\nAbout ${unit.lines} lines. Interface: ${unit.interface}`
          : "";
        const facts = unit.facts ? `\nIts author found out: ${unit.facts}` : "";
        return `${head}: ${unitText(unit)}\n${where}${declared}${facts}`;
      });
      return [
        ...(brief.design ? [`Design notes:\n${designText(brief.design)}`] : []),
        ...units,
        ...(brief.unassigned ?? []).map(
          (one) => `No unit has the sections ${one.sections.join(" ")}: ${one.because}`,
        ),
        requirementsText(brief.requirements),
      ].join("\n");
    }
  }
}
