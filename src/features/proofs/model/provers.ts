// The provers that a repository's settings name: the preset, or one that a command runs.
import { packageText } from "../../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../../core/text/templates.ts";
import { textAt, type Tree } from "../../../core/tree.ts";
import { shellWord } from "../../../languages/manifests.ts";
import type { ProverSettings } from "../settings.ts";
import { coqProver } from "./coq.ts";
import {
  maskSource,
  pathMatcherOf,
  phrasesIn,
  proverJobFolder,
  taggedLines,
  type AcceptedTheorem,
  type Lexis,
  type Prover,
  type ProverReport,
} from "./prover.ts";

const prompts = openPrompts("src/features/proofs/model/provers.yaml");

type ProverTable = Readonly<Record<string, ProverSettings | null>>;

export const proversOf = (config: { readonly provers?: ProverTable | undefined }): Prover[] =>
  Object.entries(config.provers ?? {}).map(([name, settings]) =>
    settings?.command === undefined
      ? coqProver(name, settings ?? {})
      : customProver(name, settings),
  );

// A prover without a preset: marked lines enclose the proofs, and a command writes the report.

const forbidden = ["assume", "admit", "sorry", "axiom", "postulate"];

/** The lines of one proof, or those between two proofs with the marks. */
interface SourcePart {
  /** Null outside proofs. */
  readonly theorem: string | null;
  readonly text: string;
  /** Without comments and strings. */
  readonly bare: string;
}

function partsOf(source: string, lexis: Lexis): readonly SourcePart[] {
  const { bare } = maskSource(source, lexis);
  const parts: SourcePart[] = [];
  let [from, at] = [0, 0];
  let theorem: string | null = null;
  const cut = (to: number, next: string | null): void => {
    parts.push({ theorem, text: source.slice(from, to), bare: bare.slice(from, to) });
    [from, theorem] = [to, next];
  };
  for (const line of source.split("\n")) {
    const name = /BEGIN PROOF ([\p{L}\p{N}_.']+)/u.exec(line)?.[1];
    if (theorem !== null && line.includes("END PROOF")) cut(at, null);
    at += line.length + 1;
    if (theorem === null && name) cut(at, name);
  }
  // A proof without an end is frozen.
  return [...parts, { theorem: null, text: source.slice(from), bare: bare.slice(from) }];
}

/** Comparing `bare` too finds a proof that opens a comment to hide the statement after it. */
const frozenIn = (source: string, lexis: Lexis): string =>
  JSON.stringify(partsOf(source, lexis).filter(({ theorem }) => theorem === null));

function scriptOf({ command = "", report = "", canary = "" }: ProverSettings, files: string[]) {
  const pathWord = (path: string): string => shellWord(`./${path}`);
  return fillTemplate(packageText("src/features/proofs/model/templates/run-prover.sh"), {
    command: shellWord(`${command} "$@"`),
    report: pathWord(report),
    canary: pathWord(canary),
    files: files.map(pathWord).join(" "),
    jobFolder: proverJobFolder,
  });
}

/** Lines are `proved NAME [AXIOM…]` or `failed NAME`. A failure overrides. */
function entriesIn(lines: readonly string[]) {
  const rows = lines.map((line) => line.trim().split(/\s+/u));
  const failed = new Set(rows.flatMap(([word, name]) => (word === "failed" && name ? name : [])));
  const accepted = new Map<string, AcceptedTheorem>();
  for (const [word, name, ...axioms] of rows) {
    if (word !== "proved" || !name || failed.has(name)) continue;
    accepted.set(name, {
      assumes: [...(accepted.get(name)?.assumes ?? []), ...axioms],
      meaning: "",
    });
  }
  return { failed, accepted };
}

function readReport(
  tool: string,
  { canary, report }: ProverSettings,
  output: string,
): ProverReport {
  const control = entriesIn(taggedLines(output, "canary"));
  const { accepted, failed } = entriesIn(taggedLines(output, "report"));
  const log = taggedLines(output, "report-log").join("\n");
  const printed = taggedLines(output, "canary-log").slice(-3).join(" ");
  const silent = `${report} has no \`failed\` line for the canary ${canary}: ${printed}`;
  const doubt = control.failed.size === 0 ? silent : null;
  return {
    tool,
    doubt: control.accepted.size > 0 ? `the prover accepted the canary ${canary}` : doubt,
    errors: accepted.size + failed.size === 0 ? `${log}\n${report} names no theorem.` : null,
    log,
    accepted,
  };
}

export function customProver(name: string, settings: ProverSettings): Prover {
  const isListed = pathMatcherOf(settings.files ?? []);
  const isHelper = pathMatcherOf(settings.support ?? []);
  const isSupport = (path: string): boolean => path === settings.canary || isHelper(path);
  const isSource = (path: string): boolean => isListed(path) && !isSupport(path);
  const sourcesIn = (tree: Tree) => [...tree.keys()].filter(isSource).sort();
  const comments = (settings.comments ?? ["//", "/* */"]).map((marks) => {
    const [open = marks, close = "\n"] = marks.split(" ");
    return [open, close] as const;
  });
  const lexis = { comments, isCoq: false };
  const phrases = [...forbidden, ...(settings.forbid ?? [])];
  return {
    name,
    settings,
    rules: prompts("rules", { name, forbidden: phrases.join(", ") }),
    isSource,
    isSupport,
    theorems: (tree) =>
      sourcesIn(tree).flatMap((path) =>
        partsOf(textAt(tree, path) ?? "", lexis).flatMap(({ theorem, text: body }) =>
          theorem === null ? [] : { name: theorem, path, statement: "", body, inSection: false },
        ),
      ),
    unfrozen: (before, path, text) =>
      frozenIn(textAt(before, path) ?? "", lexis) === frozenIn(text, lexis)
        ? null
        : "it changed outside BEGIN PROOF and END PROOF",
    escapes: (text) =>
      partsOf(text, lexis).flatMap(({ theorem, bare }) =>
        phrasesIn(bare, phrases).map((one) => (theorem ? `${one} in ${theorem}` : one)),
      ),
    job: (tree) => ({ "run.sh": scriptOf(settings, sourcesIn(tree)) }),
    read: (output) => readReport(name, settings, output),
  };
}
