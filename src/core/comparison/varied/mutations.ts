// Makes similar and smaller arguments from those of the tests. The tests and the declared types are
// the evidence of what callers can pass: a slot keeps its kinds of value and its required keys,
// except in the variants that are marked as unusual.
import { memoizeByText } from "../../kernel.ts";
import { isList, type Term } from "../../../languages/varied-tests.ts";
import {
  fieldsOf,
  isData,
  isNamed,
  itemsOf,
  keyOf,
  kindOf,
  partsOfCall,
  withFields,
  withItems,
  type Arguments,
  type Part,
} from "./terms.ts";
import type { Vocabulary } from "./vocabulary.ts";

export interface Call {
  readonly callee: string;
  readonly given: Arguments;
}

type Chance = ReturnType<typeof openChance>;

/** Mulberry32, so that the same change gets the same search. */
export function openChance(seed: number) {
  let state = seed;
  function below(count: number): number {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * count);
  }
  function pick<T>(items: readonly [T, ...T[]]): T;
  function pick<T>(items: readonly T[]): T | undefined;
  function pick<T>(items: readonly T[]): T | undefined {
    return items[below(items.length)];
  }
  const shuffle = <T>(items: readonly T[]): readonly T[] =>
    items
      .map((one) => [below(2 ** 30), one] as const)
      .toSorted(([a], [b]) => a - b)
      .map(([, one]) => one);
  return { below, pick, shuffle };
}

const [charsMax, partsMax, optionsMax] = [5000, 40, 12];
const edgeKeys = ["", "0", "a.b", "a b", "constructor"];
const edgeTexts = ["\r\n", "😀", "%20", ..."\n\r\t é0A\\/.,:-_'\"".split("")];
/** Texts that code may take for another kind of value, or for a member of every object. */
const misleadingTexts = ["True", "false", "null", "None", "NaN", "0", "-1", "1.5", "constructor"];
const tokensOf = (text: string): string[] => text.match(/[a-z]+|\d+|[^]/giu) ?? [];
const numberOf = (term: Term): number | undefined =>
  typeof term === "number" ? term : Object(term).float;

/** What the tests passed in one slot. */
function describeSlot(name: string, parts: readonly Part[], vocabulary: Vocabulary) {
  const all = [...new Map(parts.map(({ term }) => [keyOf(term), term])).values()];
  const texts = all.filter((one) => typeof one === "string");
  const numbers = all.flatMap((one) => numberOf(one) ?? []);
  const lists = all.map(itemsOf).filter((one) => one !== null);
  const objects = all.map(fieldsOf).filter((one) => one !== null);
  const uses = Map.groupBy(objects.flat(), ([key]) => key);
  const lengths = new Set(lists.map(({ length }) => length));
  const isMixed = lists.some((list) => new Set(list.map(kindOf)).size > 1);
  const tested = [...texts, ...numbers];
  // A few small numbers fit into many an unrelated union.
  const union = vocabulary.unions.find(
    (members) =>
      (texts.length > 0 || members.length === numbers.length) &&
      tested.every((one) => members.includes(one)),
  );
  const keywords = texts.filter((one) => vocabulary.keywords.has(one));
  const named = vocabulary.texts.filter((one) => vocabulary.keywords.has(one));
  const looksFixed = all.some((one) => kindOf(one) === "tuple") || isMixed || lists.length > 2;
  return {
    terms: all.filter(isData),
    texts,
    items: lists.flat().filter(isData),
    options: [...uses.values()].map((same) => same.filter(([, one]) => isData(one))),
    isRequired: memoizeByText(
      (key) =>
        uses.get(key)?.length === objects.length &&
        !vocabulary.isOptionalKey(key, [...uses.keys()]),
    ),
    isTuple:
      lists.length > 0 &&
      ((lengths.size === 1 && looksFixed && !lengths.has(1)) || vocabulary.isTuple(name)),
    /** Words that the source names are probably a choice, even where no type says so. */
    choices: union ?? (keywords.length > texts.length * 0.7 ? [...texts, ...named] : null),
    isSigned: numbers.some((one) => one < 0),
    isWhole: numbers.every(Number.isInteger),
  };
}

type Slot = ReturnType<typeof describeSlot>;

/** What the mutations of one search draw from. */
interface Stock {
  readonly chance: Chance;
  readonly literals: readonly string[];
  readonly words: readonly string[];
  readonly texts: readonly string[];
  readonly size: () => number;
  readonly isKnownName: Vocabulary["isKnownName"];
}

/** @param calls those of the tests. */
export function openMutations(calls: readonly Call[], vocabulary: Vocabulary, chance: Chance) {
  const parts = Map.groupBy(
    calls.flatMap(({ callee, given }) => partsOfCall(callee, given)),
    ({ slot }) => slot,
  );
  const slotAt = memoizeByText((name) => describeSlot(name, parts.get(name) ?? [], vocabulary));
  const byCallee = Map.groupBy(calls, ({ callee }) => callee);
  const limits = [1, 10, 32, 100, 256, 1000, ...vocabulary.numbers.filter((one) => one < 1e5)];
  const stock: Stock = {
    chance,
    literals: vocabulary.texts,
    isKnownName: (word) => vocabulary.isKnownName(word),
    words: [...new Set([...vocabulary.texts, ...vocabulary.texts.flatMap(tokensOf)])],
    texts: [...parts.values()].flat().flatMap(({ term }) => (typeof term === "string" ? term : [])),
    size: () =>
      chance.below(2)
        ? chance.below(13)
        : Math.max(0, (chance.pick(limits) ?? 0) + chance.below(3) - 1),
  };

  const nearFields = fieldsNear([...parts.values()].flat(), vocabulary);
  const guessedFields = vocabulary.nearOptions
    .filter((key) => !nearFields.some(([own]) => own === key))
    .flatMap((key) => [true, false].map((value): Field => [key, value]));
  const nullFor = ({ slot }: Part) => slotAt(slot).terms.filter((one) => one === null);

  /** Where the first arguments have other kinds, the other call is of another overload. */
  function borrowArguments({ callee, given }: Call): Arguments {
    const other = chance.pick(byCallee.get(callee) ?? [])?.given ?? [];
    const own = given.filter((one) => !isNamed(one));
    const fits = own.every((one, at) => kindOf(one) === kindOf(other[at] ?? null));
    const more = other.slice(own.length).filter((one) => !isNamed(one));
    return fits && more.every(isData) ? [...own, ...more, ...given.slice(own.length)] : given;
  }

  return {
    /**
     * The values that most often go wrong, one at a time. Time may end early, so each part's first
     * edge comes first, and the others in no order.
     */
    edges({ callee, given }: Call): readonly Arguments[] {
      const byPart = variableParts(callee, given)
        .slice(0, partsMax)
        .map((part) =>
          [...edgesOf(part.term, slotAt(part.slot), stock), ...nullFor(part)].map(part.put),
        );
      return [
        ...chance.shuffle(byPart.flatMap((all) => all.slice(0, 1))),
        ...chance.shuffle(byPart.flatMap((all) => all.slice(1))),
      ];
    },
    /** With one more option that the changed code reads. Its value may be of the wrong type. */
    options: ({ given }: Call): readonly Arguments[] =>
      [nearFields, guessedFields].flatMap((fields) =>
        chance.shuffle(withOptions(given, fields)).slice(0, optionsMax),
      ),
    /** What no test allows: null, a missing key or argument, or a number for a text. */
    unusual({ callee, given }: Call): readonly Arguments[] {
      if (!vocabulary.mayBeAbsent) return [];
      const last = given.findLastIndex((one) => !isNamed(one));
      const isOpen = ({ slot }: Pick<Part, "slot">): boolean => slotAt(slot).choices === null;
      const shorter = last >= 0 && isOpen({ slot: `${callee}(${last}` });
      return partsOfCall(callee, given)
        .slice(0, partsMax)
        .filter(isOpen)
        .flatMap((part) => unusualTerms(part.term, slotAt(part.slot)).map(part.put))
        .concat(shorter ? [given.toSpliced(last, 1)] : []);
    },
    vary(call: Call): Arguments {
      let given = chance.below(8) === 0 ? borrowArguments(call) : call.given;
      for (let edits = chance.pick([1, 1, 1, 2, 2, 3]); edits > 0; edits -= 1) {
        const all = variableParts(call.callee, given);
        const leaves = all.filter(({ term }) => typeof term !== "object");
        const part = chance.pick(chance.pick([all, leaves])) ?? chance.pick(all);
        const term = part ? varyTerm(part.term, slotAt(part.slot), stock) : null;
        if (part && keyOf(term).length <= charsMax) given = part.put(term);
      }
      return given;
    },
    smaller: ({ callee, given }: Call): readonly Arguments[] =>
      variableParts(callee, given)
        .slice(0, partsMax)
        .flatMap((part) => smallerTerms(part.term, slotAt(part.slot)).map(part.put)),
  };
}

type Field = readonly [string, Term];

/** Options that the code near the change names, with the values that any test gives them. */
function fieldsNear(parts: readonly Part[], { nearWords, newNames }: Vocabulary): readonly Field[] {
  const fields = parts
    .filter(({ slot }) => /\(\d*$/u.test(slot))
    .flatMap(({ term }) => fieldsOf(term) ?? [])
    .filter(([key, value]) => nearWords.has(key) && !newNames.has(key) && isData(value));
  const distinct = new Map(fields.map((field) => [keyOf(field), field]));
  return [...Map.groupBy(distinct.values(), ([key]) => key).values()].flatMap((same) =>
    same.slice(0, 3),
  );
}

/** The call with each field in turn in one of its objects, or among its keyword arguments. */
const withOptions = (given: Arguments, fields: readonly Field[]): readonly Arguments[] =>
  given.flatMap((term, at) => {
    const own = fieldsOf(term);
    const added = fields.filter(([key]) => own?.every(([name]) => name !== key));
    return added.map((field) => given.with(at, withFields(term, [...(own ?? []), field])));
  });

/** A server may accept a path without its slash, but a reader would not recognize the request. */
const variableParts = (callee: string, given: Arguments): readonly Part[] =>
  partsOfCall(callee, given).map((part) => {
    const isPath = typeof part.term === "string" && /^\/\w/u.test(part.term);
    const asPath = (one: Term) => (typeof one === "string" ? one.replace(/^(?=\w)/u, "/") : one);
    return isPath ? { ...part, put: (one) => part.put(asPath(one)) } : part;
  });

function unusualTerms(term: Term, slot: Slot): readonly Term[] {
  if (term === null || isNamed(term)) return [];
  const fields = fieldsOf(term) ?? [];
  const lacking = fields.flatMap(([key], at) =>
    slot.isRequired(key) ? [withFields(term, fields.toSpliced(at, 1))] : [],
  );
  return [null, ...lacking, ...(typeof term === "string" ? [1] : [])];
}

/** Other options of the tests, and other keys where those are the user's data. */
function edgesOfFields(term: Term, slot: Slot, { isKnownName }: Stock): readonly Term[] {
  const fields = fieldsOf(term) ?? [];
  const added = slot.options
    .flatMap((same) => same.slice(0, 1))
    .filter(([key]) => !fields.some(([own]) => own === key))
    .slice(0, optionsMax)
    .map((field) => [...fields, field]);
  const at = isNamed(term) ? -1 : fields.findIndex(([key]) => !isKnownName(key));
  const [, value = null] = fields[at] ?? [];
  const renamed = (at < 0 ? [] : edgeKeys).map((key) => fields.with(at, [key, value]));
  const longer =
    at < 0 || !isData(value)
      ? []
      : [[...fields.filter(([key]) => key !== "other"), ["other", value] as const]];
  return [...longer, ...added, ...renamed].map((one) => withFields(term, one));
}

function edgesOf(term: Term, slot: Slot, stock: Stock): readonly Term[] {
  if (typeof term === "boolean") return [!term];
  if (term === null) return slot.terms.slice(0, 3);
  if (typeof term !== "object" && slot.choices) {
    return slot.choices.filter((one) => typeof one === typeof term).slice(0, 20);
  }
  if (typeof term === "string") {
    const last = tokensOf(term).slice(0, -1).join("");
    return [
      "",
      last,
      `${term} `,
      ` ${term}`,
      term.toUpperCase(),
      ...stock.literals.slice(0, 8),
      ...misleadingTexts,
    ];
  }
  if (typeof term === "number") return [0, 1, -term, term + 1];
  if (isList(term)) return slot.isTuple ? [] : [[], term.slice(0, 1), [...term, ...term]];
  if ("float" in term) return [0, -term.float, term.float / 3].map((float) => ({ float }));
  if ("bytes" in term) return [{ bytes: "" }];
  if ("tuple" in term) return smallerTerms(term, slot);
  if ("fields" in term) return [...smallerTerms(term, slot), ...edgesOfFields(term, slot, stock)];
  const { member } = term;
  return member?.names.map((name) => ({ ...term, member: { ...member, name } })) ?? [];
}

function varyTerm(term: Term, slot: Slot, stock: Stock): Term {
  const { below, pick } = stock.chance;
  const [number, items, fields] = [numberOf(term), itemsOf(term), fieldsOf(term)];
  const isChoice = typeof term !== "object" && slot.choices !== null;
  if (isChoice || term === null || below(12) === 0) return pick(edgesOf(term, slot, stock)) ?? term;
  if (below(6) === 0) {
    const other = pick(slot.terms) ?? null;
    return kindOf(other) === kindOf(term) || slot.terms.includes(null) ? other : term;
  }
  if (typeof term === "string") return varyText(term, slot.texts, stock);
  if (typeof term === "object" && "bytes" in term) {
    return { bytes: varyText(term.bytes, [], stock).replace(/[^\0-\xff]/gu, "\xff") };
  }
  if (number !== undefined) {
    const size = stock.size();
    const next = pick([size, size, number + 1, number - 1, -number, number * size, number / 3]);
    const signed = slot.isSigned || next === -number ? next : Math.abs(next);
    if (typeof term !== "number") return { float: signed };
    return slot.isWhole ? Math.round(signed) : signed;
  }
  if (below(3) === 0 || (!items && !fields)) {
    return pick([...smallerTerms(term, slot), ...edgesOf(term, slot, stock)]) ?? term;
  }
  const item = pick(pick([items ?? [], slot.items]));
  if (items && item !== undefined && !slot.isTuple) {
    const copies = Array<Term>(pick([1, 1, Math.min(Math.floor(stock.size()), 300)])).fill(item);
    return withItems(term, items.toSpliced(below(items.length + 1), 0, ...copies));
  }
  const field = pick(pick(slot.options) ?? []);
  if (!fields || !field) return term;
  return withFields(term, [...fields.filter(([key]) => key !== field[0]), field]);
}

/** Often just behind a word that the change names, such as the value of that key. */
function chooseStart(parts: readonly string[], { chance, literals }: Stock): number {
  const text = parts.join("");
  const word = chance.below(3) === 0 && chance.pick(literals.filter((one) => text.includes(one)));
  if (!word) return chance.below(parts.length + 1);
  let charsLeft = text.indexOf(word) + word.length;
  return parts.findIndex(({ length }) => (charsLeft -= length) <= 0) + 1 + chance.below(3);
}

function varyText(text: string, others: readonly string[], stock: Stock): string {
  const { below, pick } = stock.chance;
  function cut(whole: string) {
    const parts = below(2) ? tokensOf(whole) : Array.from(whole);
    const start = chooseStart(parts, stock);
    const end = start + pick([0, 1, 1, 2, below(parts.length + 1)]);
    const part = (from: number, to?: number) => parts.slice(from, to).join("");
    return [part(0, start), part(start, end), part(end)] as const;
  }
  const [before, middle, after] = cut(text);
  const other = pick(pick([others, others, stock.texts])) ?? "a";
  const piece = pick<() => string>([
    () => "",
    () => cut(text)[1],
    () => cut(other)[1],
    () => other,
    () => pick(stock.words) ?? "a",
    () => pick(edgeTexts) ?? "",
    () => String.fromCodePoint(32 + below(95)),
    () => String(stock.size()),
    () => pick(["a", "1", " "]).repeat(Math.min(stock.size(), charsMax)),
    () => middle.repeat(Math.min(stock.size(), charsMax / (middle.length + 1))),
  ])();
  if (below(6) > 0) return before + piece + pick(["", middle]) + after;
  return pick([
    piece,
    piece + text,
    text + piece,
    before + cut(other)[2],
    before + middle.toUpperCase() + after,
    before + encodeURIComponent(middle.toWellFormed()) + after,
    text.replace(/\r?\n/gu, "\r\n"),
  ]);
}

/** The list without each of its halves, then without each quarter, and so on. */
function shortenings<T>(items: readonly T[]): readonly (readonly T[])[] {
  const all: T[][] = [];
  for (let size = items.length; size >= 1 && all.length < 100;) {
    for (let at = 0; at + size <= items.length; at += size > 4 ? size : 1) {
      all.push(items.toSpliced(at, size));
    }
    size = size > 4 ? size >> 1 : size - 1;
  }
  return all;
}

function smallerTerms(term: Term, slot: Slot): readonly Term[] {
  if (typeof term !== "object" && slot.choices) return [];
  if (typeof term === "string") return shortenings(Array.from(term)).map((one) => one.join(""));
  if (typeof term === "number") {
    return [0, 1, term / 2, term * 0.75, term * 0.9, term - Math.sign(term)]
      .map(Math.trunc)
      .filter((one) => Math.abs(one) < Math.abs(term));
  }
  const [items, fields] = [itemsOf(term), fieldsOf(term)];
  if (items) return slot.isTuple ? [] : shortenings(items).map((one) => withItems(term, one));
  return (fields ?? []).flatMap(([key], at) =>
    slot.isRequired(key) ? [] : [withFields(term, fields?.toSpliced(at, 1) ?? [])],
  );
}
