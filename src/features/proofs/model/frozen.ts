// What may change in a Coq file: tactics in proofs, new lemmas, and some imports. Nothing else.
import { clipped } from "../../../core/text/clip.ts";
import { wordsIn } from "./mask.ts";
import { headOf, itemsOf, opensProof, timesIn, type Item, type Sentence } from "./coq-syntax.ts";

/** These export only tactics, so they may be imported anywhere. */
export const tacticLibraries = ["Lia", "Lra"];

/** These open no scope for numbers, and whatever the file imports or defines later hides them. */
export const standardLibraries = "Arith PeanoNat Bool List ZArith NArith Ring Setoid".split(" ");

/** What all frozen files say. */
interface Surroundings {
  /** Their words outside proofs, which a new lemma could capture. */
  readonly words: ReadonlySet<string>;
  /** The tactics that they define, which may be capitalized like commands. */
  readonly tactics: ReadonlySet<string>;
  /** Their names without folder and extension, which hide standard libraries. */
  readonly libraries: ReadonlySet<string>;
}

export function surroundingsOf(files: readonly (readonly [path: string, text: string])[]) {
  const items = files.flatMap(([, text]) => itemsOf(text));
  const tactic = /^(?:Local )?(?:Ltac |Tactic Notation ")(\w+)/u;
  return {
    words: new Set(items.flatMap(({ bare }) => wordsIn(bare))),
    tactics: new Set(items.flatMap(({ text }) => tactic.exec(text)?.[1] ?? [])),
    libraries: new Set(files.map(([path]) => path.slice(path.lastIndexOf("/") + 1, -2))),
  };
}

const shown = ({ text }: Sentence): string => `\`${clipped(text, 70)}\``;

/** @returns the first change that is not allowed, or null. */
export function unfrozenIn(before: string, after: string, around: Surroundings): string | null {
  const [frozen, items] = [itemsOf(before), itemsOf(after)];
  const texts = new Set(items.map(({ text }) => text));
  const lost = frozen.find(({ text }) => !texts.has(text));
  if (lost) return `${shown(lost)} was changed or removed`;
  const top = frozen.findIndex((one) => !imports(one, standardLibraries, around));
  let next = 0;
  for (const item of items) {
    const own = frozen[next];
    const isKept = own?.text === item.text;
    const problem = isKept ? inProof(own, item, around) : added(item, next <= top, around);
    if (problem !== null) return problem;
    if (isKept) next += 1;
  }
  const missing = frozen[next];
  return missing ? `${shown(missing)} was moved or removed` : null;
}

function imports({ text }: Item, names: readonly string[], around: Surroundings): boolean {
  const form = /^(From Coq )?Require Import (Coq\.\w+\.)?(\w+)\.$/u;
  const [, from, qualified, name = ""] = form.exec(text) ?? [];
  const isStandard = (from ?? qualified) !== undefined || !around.libraries.has(name);
  return isStandard && [...names, ...tacticLibraries].includes(name);
}

function added(item: Item, isAtTop: boolean, around: Surroundings): string | null {
  if (imports(item, isAtTop ? standardLibraries : [], around)) return null;
  if (imports(item, standardLibraries, around)) return `${shown(item)} must be the first line`;
  const { proof } = item;
  // A second statement after `with` would declare another name. Coq reads `0with` as two words.
  const isLemma =
    /^(?:Lemma|Theorem|Fact|Remark|Corollary|Proposition) /u.test(item.text) &&
    timesIn(item, "with") <= timesIn(item, "match") &&
    !wordsIn(item.bare).some((word) => /^[\d']/u.test(word) && /\p{L}/u.test(word));
  if (!proof || !isLemma) return `${shown(item)} was added or moved`;
  if (around.words.has(proof.name)) return `the name ${proof.name} is in use, or its lemma moved`;
  return inProof({ ...item, proof: { ...proof, steps: [] } }, item, around);
}

function inProof(before: Item, after: Item, { tactics }: Surroundings): string | null {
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
  if (fresh) return `${shown(fresh)} in the proof of ${name} is a command, not a tactic`;
  const lost = had[has.length];
  return lost ? `the command ${shown(lost)} in the proof of ${name} was removed` : null;
}
