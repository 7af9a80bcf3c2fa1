// A Coq file as a list of commands, in which each theorem holds its proof.
import { masked, wordsIn } from "./mask.ts";

export interface Sentence {
  /** Without comments, and with single spaces outside strings. */
  readonly text: string;
  /** Without comments, strings, and the bullets, braces and goal selectors before it. */
  readonly bare: string;
}

export interface Item extends Sentence {
  /** Present in a theorem that ends with `Qed` or `Admitted`: nothing can depend on its proof. */
  readonly proof?: Proof;
}

interface Proof {
  readonly name: string;
  /** With the last one, which ends it. */
  readonly steps: readonly Sentence[];
}

const declared =
  /^(?:#\[[^\]]*\] ?)?(?:(?:Local|Global|Polymorphic|Program) )?(\w+) ([\p{L}\p{N}_']+)/u;
const kinds = "Theorem Lemma Fact Remark Corollary Proposition Property Example".split(" ");

/** The name of the theorem that a sentence states; null if it states none. */
function theoremOf({ bare }: Sentence): string | null {
  const [, kind = "", name = null] = declared.exec(bare) ?? [];
  // The obligations of a `Program` come between its statement and its proof.
  return kinds.includes(kind) && !bare.includes(`Program ${kind} `) ? name : null;
}

/** The first word. That of a command is capitalized. */
export const headOf = ({ bare }: Sentence): string => /\p{L}[\p{L}\p{N}_']*/u.exec(bare)?.[0] ?? "";

export const timesIn = ({ bare }: Sentence, word: string): number =>
  wordsIn(bare).filter((one) => one === word).length;

const assignments = ({ bare }: Sentence): number => bare.split(":=").length - 1;

/** A full stop before white space ends a sentence; a needless split only makes rules stricter. */
function sentencesOf(source: string): readonly Sentence[] {
  const unmarked = source.replace(/^\ufeff/u, "");
  const { code, bare } = masked(unmarked, { comments: [["(*", "*)"]], isCoq: true });
  const ends = [...bare.matchAll(/\.(?=[ \t\r\n])/gu)].map(({ index }) => index + 1);
  return [...ends, bare.length].flatMap((end, i) => {
    const start = ends[i - 1] ?? 0;
    // Only these four are white space for Coq. A no-break space is a letter.
    const text = code
      .slice(start, end)
      .replace(/"[^"]*"?|[ \t\r\n]+/gu, (found) => (found.startsWith('"') ? found : " "))
      .replace(/^ | $/gu, "");
    const own = bare.slice(start, end).replace(/[ \t\r\n]+/gu, " ");
    return text === "" ? [] : [{ text, bare: withoutBullets(own.replace(/ $/u, "")) }];
  });
}

function withoutBullets(bare: string): string {
  // A goal's number may be hexadecimal.
  const bullet = /[-+*{} ]+|(?:\d[\w ,-]*|(?:\[[^\]]*\]|all|par|!) ?):/uy;
  let at = 0;
  while (bullet.test(bare)) at = bullet.lastIndex;
  return bare.slice(at);
}

/** `Proof term.` is a whole proof instead. */
export const opensProof = ({ bare }: Sentence): boolean =>
  /^Proof(?: ?\.$| using\b| with\b)/u.test(bare);

function proofAt(all: readonly Sentence[], start: number): Proof | null {
  const first = all[start];
  const name = first && theoremOf(first);
  if (!first || !name) return null;
  if (headOf(first) === "Example" && assignments(first) > timesIn(first, "let")) return null;
  for (let at = start + 1, step = all[at]; step; at += 1, step = all[at]) {
    if (/^(?:Time )?(?:Qed|Admitted) ?\.$/u.test(step.bare)) {
      return { name, steps: all.slice(start + 1, at + 1) };
    }
    const head = headOf(step);
    if (["Defined", "Abort", "Save"].includes(head) || theoremOf(step)) return null;
    if (head === "Proof" && !opensProof(step)) return null;
  }
  return null;
}

export function itemsOf(source: string): readonly Item[] {
  const all = sentencesOf(source);
  const items: Item[] = [];
  for (let at = 0, one = all[0]; one; at += 1, one = all[at]) {
    const proof = proofAt(all, at);
    items.push(...(proof ? [{ ...one, proof }] : singleImports(one)));
    at += proof?.steps.length ?? 0;
  }
  return items;
}

/** `Require Import A B.` is the same as two commands. */
function singleImports(one: Sentence): readonly Sentence[] {
  const [, command, names] = /^((?:From \S+ )?Require Import) ([\w. ]+)\.$/u.exec(one.text) ?? [];
  if (!command || !names) return [one];
  return names
    .trim()
    .split(" ")
    .map((name) => ({ text: `${command} ${name}.`, bare: `${command} ${name}.` }));
}

/** The items, each with the modules around it. */
function placedIn(source: string) {
  const open: (string | null)[] = [];
  return itemsOf(source).map((item) => {
    const module = /^Module (?:(?:Import|Export|Type) )?([\p{L}\p{N}_']+)/u.exec(item.bare)?.[1];
    // `Module M := N.` opens nothing, but `Module M : S with Definition t := nat.` does.
    if (module && assignments(item) <= timesIn(item, "with")) open.push(module);
    if (item.bare.startsWith("Section ")) open.push(null);
    if (item.bare.startsWith("End ")) open.pop();
    return { item, modules: open.filter((one) => one !== null), inSection: open.includes(null) };
  });
}

/** The theorems, each with the modules around it in its name. */
export const theoremsIn = (source: string) =>
  placedIn(source).flatMap(({ item: { text: statement, proof }, modules, inSection }) => {
    if (!proof) return [];
    const body = proof.steps.map(({ text }) => text).join(" ");
    return { name: [...modules, proof.name].join("."), statement, body, inSection };
  });

const defining = [
  ...kinds,
  ..."Definition Fixpoint CoFixpoint Function Instance Inductive CoInductive Variant".split(" "),
  ..."Record Structure Class Axiom Parameter".split(" "),
];

function definedBy({ bare }: Sentence): string | null {
  const [, kind = "", name = null] = declared.exec(bare) ?? [];
  return defining.includes(kind) ? name : null;
}

/** Like the names of `theoremsIn`. Without what ends in `Qed`, whose body means nothing. */
export function definitionsIn(source: string): readonly string[] {
  const marks = placedIn(source).filter(
    ({ item }) => !item.proof && (definedBy(item) || /^(?:Qed|Defined) ?\./u.test(item.bare)),
  );
  return marks.flatMap(({ item, modules }, i) => {
    const isOpaque = assignments(item) === 0 && marks[i + 1]?.item.bare.startsWith("Qed");
    const name = definedBy(item);
    return name && !isOpaque ? [...modules, name].join(".") : [];
  });
}
