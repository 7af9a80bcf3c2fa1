// The examples that a change adds to documents and doc comments, and what their runs show.
import { clipped } from "../../../core/text/clip.ts";
import { asStated, dedented, fencesIn, type Examples } from "../../../languages/examples.ts";
import { crashed, timedOut } from "../../../languages/scripts.ts";
import type { LanguageSupport } from "../../../languages/language.ts";
import { supportAt, supported } from "../../../languages/table.ts";
import { readText } from "../../../languages/manifests.ts";
import type { readRows } from "../../../core/comparison/script-output.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { isStated } from "../../whole-program/model/readme.ts";
import { isDocument } from "../../../core/context/places.ts";

export interface Example {
  readonly path: Path;
  readonly code: string;
  readonly support: LanguageSupport;
}

/** Those in these files of `tree` that `other` does not have in any of them. */
export function examplesOnlyIn(tree: Tree, other: Tree, paths: readonly Path[]): Example[] {
  const known = new Set(paths.flatMap((path) => examplesAt(other, path)).map(({ code }) => code));
  return paths.flatMap((path) => examplesAt(tree, path)).filter(({ code }) => !known.has(code));
}

function examplesAt(tree: Tree, path: Path): readonly Example[] {
  const text = readText(tree, path) ?? "";
  const own = supportAt(path);
  if (own)
    return (own.examples?.inComments(text) ?? []).map((code) => ({ path, code, support: own }));
  if (!isDocument(path)) return [];
  const sessions = path.endsWith(".rst") ? text.match(/^ *>>> .*(?:\n *\S.*)*/gmu) : null;
  const blocks = sessions?.map((code) => ({ tag: "", code: dedented(code) })) ?? fencesIn(text);
  return blocks.flatMap(({ tag, code }) => {
    const support = supported.find((one) => one.examples?.claims(tag, code) ?? tag in one.grammars);
    return support ? [{ path, code, support }] : [];
  });
}

/** `wrong`: a result differs from the stated one. `throws`: it may only lack something. */
export interface Fault {
  readonly kind: "wrong" | "throws" | "unrunnable";
  /** What failed: the same in every version of an example. */
  readonly call: string;
  readonly text: string;
}

const network = /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ENETUNREACH|Network is unreachable|getaddrinfo/u;

/** @param stated for each row. @returns none where the example ran as stated. */
export function faultsIn(
  { rows, ended, noise }: ReturnType<typeof readRows>,
  stated: readonly (string | null)[],
  { unrunnable, wrong }: Examples,
): readonly Fault[] {
  const error = wrong?.exec(noise)?.[0];
  if (error) return [{ kind: "wrong", call: error, text: error }];
  const cannotRun = (text: string): boolean =>
    unrunnable.test(text) ||
    network.test(text) ||
    [timedOut, crashed].some((s) => text.includes(s));
  const faults = rows.flatMap(({ input: call, result: shown }, i): Fault[] => {
    const [result, expected] = [shown.replace(/, prints ".*"$/u, ""), stated[i]];
    const throws = /^(?:throws|exits with code) /u.test(result);
    const holds = expected === null ? !throws : agrees(result, expected ?? asStated);
    if (holds) return [];
    const text = `${call} gives ${clipped(result, 600)}${expected ? `, not ${expected}` : ""}`;
    return [{ kind: cannotRun(result) ? "unrunnable" : throws ? "throws" : "wrong", call, text }];
  });
  const text = clipped(noise.replace(/^\s+at .*\n?/gmu, "").trim(), 600);
  if (!ended) faults.push({ kind: cannotRun(noise) ? "unrunnable" : "throws", call: "", text });
  // What follows a statement that could not run shows nothing.
  const unrun = faults.find(({ kind }) => kind === "unrunnable");
  return unrun ? [unrun] : faults;
}

/** Also but for the order of keys, the spelling of numbers, and quotes that printing removes. */
function agrees(result: string, expected: string): boolean {
  if (isStated(result, expected) || result.slice(1, -1) === expected) return true;
  // An instance has no literal, so documents write it as they like.
  if (/^[A-Z]\w+(?: \{|\()|^</u.test(result) && !expected.startsWith("throws")) return true;
  const tokens = (text: string): string => {
    const all = (text.match(/(["'])(?:\\.|(?!\1)[^\\])*\1\s*:?|[\w$.-]+:?|[[\]{}]/gu) ?? []).map(
      (one) => one.replace(/^["'](.*)["']\s*:$/u, "$1:").replace(/^'(.*)'$/u, '"$1"'),
    );
    const plain = all.map((one) => (/^-?[\d.]+$/u.test(one) ? String(Number(one)) : one));
    // A key stays with the start of its value.
    const pairs = plain.join("\n").replaceAll(":\n", ":").split("\n");
    return (text.includes("{") ? pairs.toSorted() : pairs).join();
  };
  return tokens(result) === tokens(expected);
}
