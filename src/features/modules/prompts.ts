// What agents are told in addition where the work is divided into modules.
import type { Bounds } from "../../core/brief/mistakes.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { ModuleBounds } from "./model/brief.ts";

const prompts = openPrompts("src/features/modules/prompts.yaml");

/** How a brief divides large work. */
export function modulesRule(bounds: Bounds, modules: ModuleBounds): string {
  const { linesMax, filesMax, unitsMax, parts } = bounds;
  return [
    "Each unit costs several agents, so one fix or small feature is one unit. Divide new " +
      `code of more than ${linesMax} lines into modules with fixed interfaces, repeating from ` +
      "`unit:`, in the project's language:",
    prompts("example"),
    "- interface (one for each file): every export, with complete types and no bodies. Its " +
      "authors, testers and callers share nothing else, so comments must settle what they could " +
      "read differently: who checks what, positions, absent values, the class of errors. Leave " +
      "out error messages and internals.",
    `- Plan few units, of about ${Math.round(linesMax * 0.7)} formatted lines without tests, ` +
      `never over ${linesMax} lines or ${filesMax} files. Each has its own files and test file, ` +
      "and is complete and testable when merged: no stubs.",
    "- Draw files and folders as a maintainer wants them for good: one subject a file, named " +
      "after it, and plain imports. A unit may have several files. Only where two modules would " +
      "import each other does one take the other's function as a parameter.",
    "- after: the numbers of the earlier units that it imports from; your first is 1. Units run " +
      "side by side unless one is after another or they share a file.",
    "- Put shared types, errors and every helper that two modules need in one first unit. A unit " +
      "of only types has `tests: none`.",
    "- Helpers that several tests need go in a file under `tests:` of the first unit that can " +
      "write it, without an interface. The unit with the public entry adds one for tests of the " +
      "whole program, which imports nothing else.",
    `- The brief may have at most ${unitsMax} units${parts ? " and parts" : ""}.`,
    "- Put each must below the unit that completes it.",
    "- Write no call, gives or stays for new modules. Avoid `check: read`: it waits for a person.",
    modules.continues ? prompts("designContinued") : prompts("design"),
    modules.continues
      ? prompts("continued")
      : "- Name the files that the program's users import, once: `public: src/index.ts`.",
    ...(parts
      ? [
          `- Only if the work needs more than ${Math.min(15, unitsMax)} units, ` +
            "group them: write `part:` for `unit:`, with " +
            "the files or folders that it alone owns in `files:` and `tests:`, its whole size " +
            "in `lines:`, and only the interfaces that others use. It can write nowhere else, " +
            "so prefer folders. It is divided when its turn comes.",
        ]
      : []),
    `- A reply is cut off at ${modules.tokensMax} tokens: keep it under ` +
      `${Math.round(modules.tokensMax * 2.5)} characters.`,
  ].join("\n");
}

export const approvalRule = prompts("approvalRule");

/** @param mayObject whether the unit can still get a new brief. */
export const codeRule = (mayObject: boolean): string =>
  'Export exactly the "interface to provide", if one is shown. Follow the style of the existing ' +
  "files, and import what exists instead of writing it again, also in tests." +
  (mayObject
    ? " Only if no correct code is possible with these interfaces and design notes, answer with " +
      "one line in place of edits: `wrong interface: the path or topic, and what must change`."
    : "");

/** The reason in an answer that objects to an interface. */
export const objectionIn = (body: string): string | null =>
  /^@@ /mu.test(body) ? null : (/^[`*]*wrong interface:[* ]*(\S[^]*)/imu.exec(body)?.[1] ?? null);

export const testsRule = prompts("testsRule", { callable: prompts("callable") });

export const scriptTask = prompts("scriptTask", { callable: prompts("callable") });

export const scriptAngles = [
  "valid input, with each demand at its limits and demands combined.",
  "input that is almost valid, and empty, extreme or unusual values.",
] as const;

export const reviewForm = prompts("reviewForm");
