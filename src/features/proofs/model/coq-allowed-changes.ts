// A Coq file as a list of commands, in which each theorem holds its proof, and what may change in
// it.
import { clipText } from "../../../core/text/clip.ts";
import { maskSource, wordsIn } from "./prover.ts";

interface Sentence {
  /** Without comments, and with single spaces outside strings. */
  readonly text: string;
  /** Without comments, strings, and the bullets, braces and goal selectors before it. */
  readonly bare: string;
}

interface Item extends Sentence {
  /** Present in a theorem that ends with `Qed` or `Admitted`: nothing can depend on its proof. */
  readonly proof?: Proof;
}

interface Proof {
  readonly name: string;
  /** With the last one, which ends it. */
  readonly steps: readonly Sentence[];
}

const declarationPattern =
  /^(?:#\[[^\]]*\] ?)?(?:(?:Local|Global|Polymorphic|Program) )?(\w+) ([\p{L}\p{N}_']+)/u;
const theoremKinds = "Theorem Lemma Fact Remark Corollary Proposition Property Example".split(" ");

/** The name of the theorem that a sentence states; null if it states none. */
function theoremOf({ bare }: Sentence): string | null {
  const [, kind = "", name = null] = declarationPattern.exec(bare) ?? [];
  // The obligations of a `Program` come between its statement and its proof.
  return theoremKinds.includes(kind) && !bare.includes(`Program ${kind} `) ? name : null;
}

/** The first word. That of a command is capitalized. */
const headOf = ({ bare }: Sentence): string => /\p{L}[\p{L}\p{N}_']*/u.exec(bare)?.[0] ?? "";

const timesIn = ({ bare }: Sentence, word: string): number =>
  wordsIn(bare).filter((one) => one === word).length;

const assignmentsIn = ({ bare }: Sentence): number => bare.split(":=").length - 1;

/** A full stop before white space ends a sentence; a needless split only makes rules stricter. */
function sentencesOf(source: string): readonly Sentence[] {
  const unmarked = source.replace(/^\ufeff/u, "");
  const { code, bare } = maskSource(unmarked, { comments: [["(*", "*)"]], isCoq: true });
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
const opensProof = ({ bare }: Sentence): boolean => /^Proof(?: ?\.$| using\b| with\b)/u.test(bare);

function proofAt(all: readonly Sentence[], start: number): Proof | null {
  const first = all[start];
  const name = first && theoremOf(first);
  if (!first || !name) return null;
  if (headOf(first) === "Example" && assignmentsIn(first) > timesIn(first, "let")) return null;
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

export function coqItemsOf(source: string): readonly Item[] {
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
  return coqItemsOf(source).map((item) => {
    const module = /^Module (?:(?:Import|Export|Type) )?([\p{L}\p{N}_']+)/u.exec(item.bare)?.[1];
    // `Module M := N.` opens nothing, but `Module M : S with Definition t := nat.` does.
    if (module && assignmentsIn(item) <= timesIn(item, "with")) open.push(module);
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

const definingKinds = [
  ...theoremKinds,
  ..."Definition Fixpoint CoFixpoint Function Instance Inductive CoInductive Variant".split(" "),
  ..."Record Structure Class Axiom Parameter".split(" "),
];

function definedBy({ bare }: Sentence): string | null {
  const [, kind = "", name = null] = declarationPattern.exec(bare) ?? [];
  return definingKinds.includes(kind) ? name : null;
}

/** Like the names of `theoremsIn`. Without what ends in `Qed`, whose body means nothing. */
export function definitionsIn(source: string): readonly string[] {
  const marks = placedIn(source).filter(
    ({ item }) => !item.proof && (definedBy(item) || /^(?:Qed|Defined) ?\./u.test(item.bare)),
  );
  return marks.flatMap(({ item, modules }, i) => {
    const isOpaque = assignmentsIn(item) === 0 && marks[i + 1]?.item.bare.startsWith("Qed");
    const name = definedBy(item);
    return name && !isOpaque ? [...modules, name].join(".") : [];
  });
}

// What may change in a Coq file: tactics in proofs, new lemmas, and some imports. Nothing else.

/** These export only tactics, so they may be imported anywhere. */
export const tacticLibraries = ["Lia", "Lra"];

/** These open no scope for numbers, and whatever the file imports or defines later hides them. */
export const standardLibraries = "Arith PeanoNat Bool List ZArith NArith Ring Setoid".split(" ");

/** What all frozen files say. */
type Surroundings = ReturnType<typeof surroundingsOf>;

export function surroundingsOf(files: readonly (readonly [path: string, text: string])[]) {
  const items = files.flatMap(([, text]) => coqItemsOf(text));
  const tactic = /^(?:Local )?(?:Ltac |Tactic Notation ")(\w+)/u;
  return {
    /** Their words outside proofs, which a new lemma could capture. */
    words: new Set(items.flatMap(({ bare }) => wordsIn(bare))),
    /** The tactics that they define, which may be capitalized like commands. */
    tactics: new Set(items.flatMap(({ text }) => tactic.exec(text)?.[1] ?? [])),
    /** Their names without folder and extension, which hide standard libraries. */
    libraries: new Set(files.map(([path]) => path.slice(path.lastIndexOf("/") + 1, -2))),
  };
}

const sentenceText = ({ text }: Sentence): string => `\`${clipText(text, 70)}\``;

/** @returns the first change that is not allowed, or null. */
export function findFrozenCoqChange(
  before: string,
  after: string,
  around: Surroundings,
): string | null {
  const [frozen, items] = [coqItemsOf(before), coqItemsOf(after)];
  const texts = new Set(items.map(({ text }) => text));
  const lost = frozen.find(({ text }) => !texts.has(text));
  if (lost) return `${sentenceText(lost)} was changed or removed`;
  const top = frozen.findIndex((one) => !isAllowedImport(one, standardLibraries, around));
  let next = 0;
  for (const item of items) {
    const own = frozen[next];
    const isKept = own?.text === item.text;
    const problem = isKept
      ? problemInProof(own, item, around)
      : problemOfAddition(item, next <= top, around);
    if (problem !== null) return problem;
    if (isKept) next += 1;
  }
  const missing = frozen[next];
  return missing ? `${sentenceText(missing)} was moved or removed` : null;
}

function isAllowedImport({ text }: Item, names: readonly string[], around: Surroundings): boolean {
  const form = /^(From Coq )?Require Import (Coq\.\w+\.)?(\w+)\.$/u;
  const [, from, qualified, name = ""] = form.exec(text) ?? [];
  const isStandard = (from ?? qualified) !== undefined || !around.libraries.has(name);
  return isStandard && [...names, ...tacticLibraries].includes(name);
}

function problemOfAddition(item: Item, isAtTop: boolean, around: Surroundings): string | null {
  if (isAllowedImport(item, isAtTop ? standardLibraries : [], around)) return null;
  if (isAllowedImport(item, standardLibraries, around))
    return `${sentenceText(item)} must be the first line`;
  const { proof } = item;
  // A second statement after `with` would declare another name. Coq reads `0with` as two words.
  const isLemma =
    /^(?:Lemma|Theorem|Fact|Remark|Corollary|Proposition) /u.test(item.text) &&
    timesIn(item, "with") <= timesIn(item, "match") &&
    !wordsIn(item.bare).some((word) => /^[\d']/u.test(word) && /\p{L}/u.test(word));
  if (!proof || !isLemma) return `${sentenceText(item)} was added or moved`;
  if (around.words.has(proof.name)) return `the name ${proof.name} is in use, or its lemma moved`;
  return problemInProof({ ...item, proof: { ...proof, steps: [] } }, item, around);
}

function problemInProof(before: Item, after: Item, { tactics }: Surroundings): string | null {
  if (!before.proof) return after.proof ? `the proof of ${after.proof.name} is frozen` : null;
  const { name } = before.proof;
  if (!after.proof) return `the proof of ${name} must be tactics that end with Qed`;
  const isCommand = (step: Sentence): boolean => {
    const head = headOf(step);
    // `abstract … using` declares a name.
    const declares = step.bare.includes("abstract") && step.bare.includes("using");
    const isTactic = !/^\p{Lu}/u.test(head) || head === "Unshelve" || tactics.has(head);
    return step.bare.startsWith("#") || declares || !(isTactic || opensProof(step));
  };
  const [had = [], has = []] = [before.proof, after.proof].map(({ steps }) =>
    steps.slice(0, -1).filter(isCommand),
  );
  const fresh = has.find(({ text }, i) => text !== had[i]?.text);
  if (fresh) return `${sentenceText(fresh)} in the proof of ${name} is a command, not a tactic`;
  const lost = had[has.length];
  return lost ? `the command ${sentenceText(lost)} in the proof of ${name} was removed` : null;
}
