// What Quorum needs of a prover: how its files are frozen, how it runs, and how its report is read.
// Also the search for words outside comments and strings, which all provers share.
import { compilePattern } from "../../../core/checkout/git-patterns.ts";
import { parseStoredPath, type Path, type Tree } from "../../../core/tree.ts";
import type { ProverSettings } from "../settings.ts";

export interface Theorem {
  /** As the prover's report names it. */
  readonly name: string;
  readonly path: Path;
  /** As it is written; empty where Quorum cannot tell where it begins. */
  readonly statement: string;
  /** The only part that may change. */
  readonly body: string;
  /** It may rest on hypotheses that `statement` does not show. */
  readonly inSection: boolean;
}

/** What a prover says of a theorem that it accepts. */
export interface AcceptedTheorem {
  /** Axioms and unproved theorems that it rests on; itself, if it has no proof. */
  readonly assumes: readonly string[];
  /** Its statement as the prover understood it; empty where the prover does not say. */
  readonly meaning: string;
}

export interface ProverReport {
  /** The prover's name, with its version if it tells. */
  readonly tool: string;
  /** Null if the prover rejected the canary; otherwise what happened instead. */
  readonly doubt: string | null;
  /** The prover's errors, if it could not read all files to their end. */
  readonly errors: string | null;
  /** What it printed last. */
  readonly log: string;
  readonly accepted: ReadonlyMap<string, AcceptedTheorem>;
  /** A digest of each definition as the prover understood it; absent where it does not say. */
  readonly defined?: ReadonlyMap<string, string>;
}

export interface Prover {
  readonly name: string;
  readonly settings: ProverSettings;
  /** What authors are told about the form of its files. */
  readonly rules: string;
  /** Whether a file holds statements and proofs. */
  isSource(path: string): boolean;
  /** Whether a file steers the prover, and so is frozen whole. */
  isSupport(path: string): boolean;
  /** The theorems of all files that it checks. */
  theorems(tree: Tree): readonly Theorem[];
  /** What a new text of an existing source changes besides proofs; null if nothing. */
  unfrozen(before: Tree, path: Path, text: string): string | null;
  /** Each use of a forbidden word outside comments and strings, as `word in theorem`. */
  escapes(text: string): readonly string[];
  /** The shell script that checks the canary and then a tree, and the files that it needs. */
  job(tree: Tree, theorems: readonly Theorem[]): Readonly<Record<string, string>>;
  /** Never throws. */
  read(output: string, theorems: readonly Theorem[]): ProverReport;
}

/** Holds the files that Quorum adds to a prover's job. */
export const proverJobFolder = ".quorum-proof";

const secondsStandard = 600;

export const proverSecondsOf = ({ settings }: Prover): number =>
  settings.seconds ?? secondsStandard;

/** Whether the prover reads a file. */
export const isReadByProver = (prover: Prover, path: string): boolean =>
  prover.isSource(path) || prover.isSupport(path);

/** A test for paths, from patterns as in `.gitattributes`. */
export function pathMatcherOf(patterns: readonly string[]): (path: string) => boolean {
  const tests = patterns.map(compilePattern);
  return (path) => tests.some((test) => test(path));
}

/** The prover sees only frozen files, so nothing else in a change can influence it. */
export function proverJob(prover: Prover, tree: Tree, theorems: readonly Theorem[]) {
  const own = new Map([...tree].filter(([path]) => isReadByProver(prover, path)));
  for (const [name, content] of Object.entries(prover.job(own, theorems))) {
    const path = parseStoredPath(`${proverJobFolder}/${name}`);
    if (path !== null) own.set(path, { mode: "100644", content });
  }
  return {
    tree: own,
    command: `sh ${proverJobFolder}/run.sh`,
    limitMs: proverSecondsOf(prover) * 1000,
  };
}

/** The lines that `tag NAME` of a prover's script marked. What a proof prints stays in its tag. */
export const taggedLines = (output: string, tag: string): readonly string[] =>
  output
    .split("\n")
    .flatMap((line) => (line.startsWith(`${tag}| `) ? line.slice(tag.length + 2) : []));

/** Whether two names can be the same, one of them more qualified. */
export const isSameName = (a: string, b: string): boolean =>
  a === b || a.endsWith(`.${b}`) || b.endsWith(`.${a}`);

export interface Lexis {
  /** Opening and closing marks; a line comment closes with a line feed. */
  readonly comments: readonly (readonly [open: string, close: string])[];
  /** Comments nest and may hold strings, and a backslash escapes nothing. */
  readonly isCoq: boolean;
}

/**
 * Blanks parts of a prover's file: `code` lacks the comments, and `bare` also the contents of
 * strings. Both are as long as the original.
 */
export function maskSource(text: string, lexis: Lexis) {
  let [code, bare, from] = ["", "", 0];
  for (let at = 0; at < text.length;) {
    const comment = lexis.comments.find(([open]) => text.startsWith(open, at));
    if (!comment && text[at] !== '"') {
      at += 1;
      continue;
    }
    const end = comment ? commentEnd(text, at, comment, lexis) : stringEnd(text, at, lexis);
    const [plain, blank] = [text.slice(from, at), " ".repeat(end - at)];
    code += plain + (comment ? blank : text.slice(at, end));
    bare += plain + (comment ? blank : '"'.repeat(end - at));
    [from, at] = [end, end];
  }
  return { code: code + text.slice(from), bare: bare + text.slice(from) };
}

function stringEnd(text: string, start: number, { isCoq }: Lexis): number {
  for (let at = start + 1; at < text.length; at += 1) {
    // Elsewhere a lone quote may be a character, and must not hide the lines after it.
    if (text[at] === '"' || (!isCoq && text[at] === "\n")) return at + 1;
    if (!isCoq && text[at] === "\\") at += 1;
  }
  return text.length;
}

function commentEnd(
  text: string,
  start: number,
  [open, close]: Lexis["comments"][number],
  lexis: Lexis,
): number {
  let [at, depth] = [start + open.length, 1];
  while (at < text.length && depth > 0) {
    if (text.startsWith(close, at)) [at, depth] = [at + close.length, depth - 1];
    else if (lexis.isCoq && text.startsWith(open, at)) [at, depth] = [at + open.length, depth + 1];
    else at = lexis.isCoq && text[at] === '"' ? stringEnd(text, at, lexis) : at + 1;
  }
  return at;
}

/** For Coq, marks and the no-break space are letters. */
export const wordsIn = (bare: string): readonly string[] =>
  bare.match(/[\p{L}\p{N}\p{M}\u00a0_']+/gu) ?? [];

/** Words and signs with one space around each, so that layout cannot hide a phrase. */
const spaced = (text: string): string =>
  ` ${(text.match(/[\p{L}\p{N}_']+|\S/gu) ?? []).join("  ")} `;

/** Each phrase, as often as it occurs. */
export function phrasesIn(bare: string, phrases: readonly string[]): readonly string[] {
  const text = spaced(bare);
  return phrases.flatMap((phrase) =>
    text
      .split(spaced(phrase))
      .slice(1)
      .map(() => phrase),
  );
}

/** Whether a file holds statements and proofs of any of them. */
export const holdsProofs = (provers: readonly Prover[], path: string): boolean =>
  provers.some((prover) => prover.isSource(path));
