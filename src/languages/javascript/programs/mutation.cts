// Makes similar and smaller calls from recorded ones. The tests are the evidence of what callers
// can pass: a place only gets the types that it had, and only loses what some test leaves out.
import type { Random } from "fast-check";
import type { Call, Calls, Place, Term } from "./calls.cts";
import type { Generators } from "./generators.cts";

const { hasFields, isCall, placesOf, write }: Calls = require("./calls.cjs");
const { generator }: Generators = require("./generators.cjs");

const lengthMax = 5000;
const edgeTexts = [
  "\n",
  "\r\n",
  "\r",
  "\t",
  " ",
  "é",
  "😀",
  "0",
  "A",
  "%20",
  ..."\\/.,:-_'\"".split(""),
];
const ascii = generator({ kind: "string", alphabet: [{ min: 32, max: 126 }], min: 1, max: 2 });

const pick = <T,>(random: Random, items: readonly T[]) =>
  items[random.nextInt(0, Math.max(0, items.length - 1))] as T;
const tokensOf = (text: string): string[] => text.match(/[a-z]+|\d+|[^]/giu) ?? [];

/** What the sources say about the values that a type allows. */
interface Vocabulary {
  keywords: Set<string>;
  unions: string[][];
}

/** What the tests passed in one slot. */
function describeSlot(places: Place[], { keywords, unions }: Vocabulary) {
  const terms = [...new Map(places.map(({ term }) => [write(term), term])).values()];
  const texts = terms.filter((one) => typeof one === "string");
  const numbers = terms.filter((one) => typeof one === "number");
  const lists = terms.filter((one) => Array.isArray(one));
  const objects = terms.filter(hasFields);
  const fields = objects.flatMap((one) => one.fields);
  const uses = Map.groupBy(fields, ([key]) => key);
  const lengths = new Set(lists.map(({ length }) => length));
  const isMixed = lists.some((list) => list.some((one) => typeof one !== typeof list[0]));
  const written = [...texts, ...numbers].map((one) => JSON.stringify(one));
  // A few small numbers fit into many an unrelated union.
  const isUnion = unions.some(
    (members) =>
      (texts.length > 0 || members.length === numbers.length) &&
      written.every((one) => members.includes(one)),
  );
  return {
    terms,
    texts,
    lists,
    options: [...uses.values()],
    isRequired: (key: string) => uses.get(key)?.length === objects.length,
    shortest: Math.min(...lengths),
    isTuple: lengths.size === 1 && (isMixed || lists.length > 2) && !lengths.has(1),
    /** Words that the source names are probably a choice, even where no type says so. */
    isChoice: isUnion || texts.filter((one) => keywords.has(one)).length > texts.length * 0.7,
    isSigned: numbers.some((one) => one < 0),
    isWhole: numbers.every(Number.isInteger),
  };
}

/** The list without each of its halves, then without each quarter, and so on. */
function shortenings<T>(items: T[]): T[][] {
  const all: T[][] = [];
  for (
    let size = items.length;
    size >= 1 && all.length < 100;
    size = size > 4 ? size >> 1 : size - 1
  ) {
    for (let at = 0; at + size <= items.length; at += size > 4 ? size : 1)
      all.push(items.toSpliced(at, size));
  }
  return all;
}

/** @param seeds calls that the base accepts. */
function mutationsOf(seeds: Call[], diff: string, vocabulary: Vocabulary) {
  const grouped = Map.groupBy(
    seeds.flatMap((one) => placesOf(one).slice(1)),
    ({ slot }) => slot,
  );
  const slots = new Map([...grouped].map(([name, all]) => [name, describeSlot(all, vocabulary)]));
  const slotAt = (name: string) => slots.get(name) ?? describeSlot([], vocabulary);
  const allTexts = ["a", ...[...slots.values()].flatMap(({ texts }) => texts)];
  const literals = [...diff.matchAll(/(["'`/])((?:\\.|[^\\\n]){1,40}?)\1/g)].map(
    ([, , text = ""]) => text.replace(/\\(\W)/g, "$1"),
  );
  const words = [...new Set(["a", ...literals, ...literals.flatMap(tokensOf)])];
  const named = (diff.match(/(?<![\w.])\d[\d_]*(?:\.\d+|e\d+)?/g) ?? []).map((one) =>
    Number(one.replaceAll("_", "")),
  );
  const edges = [
    ...new Set([1, 10, 32, 100, 256, 1000, ...named].flatMap((n) => [n - 1, n, n + 1])),
  ].filter((n) => n >= 0);
  const sizes = generator({ kind: "integer", min: 0, max: 12, edges });
  const drawSize = (random: Random) => sizes.generate(random, undefined).value as number;

  /** Often just behind a word that the change names, such as the value of that key. */
  function chooseStart(random: Random, parts: string[]): number {
    const text = parts.join("");
    const word = pick(
      random,
      literals.filter((one) => one.length > 1 && text.includes(one)),
    );
    if (word === undefined || random.nextInt(0, 2) > 0) return random.nextInt(0, parts.length);
    let charsLeft = text.indexOf(word) + word.length;
    return parts.findIndex(({ length }) => (charsLeft -= length) <= 0) + random.nextInt(1, 3);
  }

  function varyText(random: Random, text: string, others: string[]): string {
    const cut = (whole: string) => {
      const parts = random.nextBoolean() ? tokensOf(whole) : Array.from(whole);
      const start = chooseStart(random, parts);
      const end = start + pick(random, [0, 1, 1, 2, random.nextInt(0, parts.length)]);
      const part = (from: number, to?: number) => parts.slice(from, to).join("");
      return [part(0, start), part(start, end), part(end)] as const;
    };
    const [before, middle, after] = cut(text);
    const other = pick(random, pick(random, [others, others, allTexts])) ?? "";
    const piece = pick(random, [
      () => "",
      () => cut(text)[1],
      () => cut(other)[1],
      () => other,
      () => pick(random, words),
      () => pick(random, edgeTexts),
      () => String(ascii.generate(random, undefined).value),
      () => String(drawSize(random)),
      () => pick(random, ["a", "1", " "]).repeat(Math.min(drawSize(random), lengthMax)),
      () => middle.repeat(Math.min(drawSize(random), lengthMax / (middle.length + 1))),
    ])();
    if (random.nextInt(0, 5) > 0) return before + piece + pick(random, ["", middle]) + after;
    return pick(random, [
      piece,
      piece + text,
      text + piece,
      before + cut(other)[2],
      before + middle.toUpperCase() + after,
      before + encodeURIComponent(middle.toWellFormed()) + after,
      text.replace(/\r?\n/g, "\r\n"),
    ]);
  }

  function varyTerm(random: Random, place: Place): Term | undefined {
    const { term } = place;
    const slot = slotAt(place.slot);
    const drop = () => pick(random, smallerTerms(place));
    if (Array.isArray(term) && place.slot.endsWith("(")) {
      const other = pick(random, slot.lists) ?? [];
      // Where the first arguments have other types, that call is of another overload.
      const fits = term.every((one, at) => typeof one === typeof other[at]);
      return fits ? [...term, ...other.slice(term.length)] : drop();
    }
    if (typeof term === "boolean") return !term;
    if (random.nextInt(0, 4) === 0 || (typeof term !== "object" && slot.isChoice)) {
      const other = pick(random, slot.terms);
      return typeof other === typeof term ? other : term;
    }
    if (typeof term === "string") return varyText(random, term, slot.texts);
    if (typeof term === "number") {
      const size = drawSize(random);
      const number = pick(random, [size, size, term + 1, term - 1, -term, term * size, term / 3]);
      const rounded = slot.isWhole ? Math.round(number) : number;
      return slot.isSigned || number === -term ? rounded : Math.abs(rounded);
    }
    if (random.nextInt(0, 2) === 0) return drop();
    if (Array.isArray(term) && !slot.isTuple) {
      const item = pick(random, pick(random, [term, pick(random, slot.lists) ?? []]));
      const length = item === undefined ? 0 : pick(random, [1, 1, Math.min(drawSize(random), 300)]);
      return term.toSpliced(random.nextInt(0, term.length), 0, ...Array<Term>(length).fill(item));
    }
    if (!hasFields(term) || slot.options.length === 0) return term;
    const field = pick(random, pick(random, slot.options));
    return { fields: [...term.fields.filter(([key]) => key !== field[0]), field] };
  }

  function smallerTerms({ term, slot: name }: Place): Term[] {
    const slot = slotAt(name);
    if (typeof term !== "object" && slot.isChoice) return [];
    if (typeof term === "string") return shortenings(Array.from(term)).map((one) => one.join(""));
    if (typeof term === "number") {
      return [1, term / 2, term * 0.9, term - Math.sign(term)]
        .map(Math.trunc)
        .filter((one) => Math.abs(one) < Math.abs(term));
    }
    if (Array.isArray(term)) {
      if (name.endsWith("(")) return term.length > slot.shortest ? [term.slice(0, -1)] : [];
      return slot.isTuple ? [] : shortenings(term);
    }
    if (hasFields(term)) {
      return term.fields.flatMap(([key], at) =>
        slot.isRequired(key) ? [] : [{ fields: term.fields.toSpliced(at, 1) }],
      );
    }
    if (!isCall(term)) return [];
    const first = term.steps.findIndex(({ args }) => args);
    return term.steps.flatMap(({ args, isAside }, at) =>
      isAside || (args && first < at && at < term.steps.length - 1)
        ? [{ ...term, steps: term.steps.toSpliced(at, 1) }]
        : [],
    );
  }

  // Nearly every edit of a date's text would make an invalid date.
  const isDate = ({ slot }: Place) => slot === ".Date(0";
  function varyDate(random: Random, { term }: Place): Term {
    const unitMs = pick(random, [1, 1000, 36e5, 864e5]) * pick(random, [1, -1]);
    return new Date(Date.parse(term as string) + unitMs * drawSize(random)).toJSON() ?? term;
  }

  return {
    vary(random: Random, seed: Call): Call {
      let call = seed;
      for (let edits = pick(random, [1, 1, 2, 2, 3, 4]); edits > 0; edits -= 1) {
        const all = placesOf(call);
        const leaves = all.filter(({ term }) => typeof term !== "object");
        const place = pick(random, pick(random, [all, leaves])) ?? pick(random, all);
        const term = (isDate(place) ? varyDate : varyTerm)(random, place);
        if (term !== undefined && JSON.stringify(term).length <= lengthMax) call = place.put(term);
      }
      return call;
    },
    smaller: (call: Call): Call[] =>
      placesOf(call)
        .flatMap((place) => (isDate(place) ? [] : smallerTerms(place).map((one) => place.put(one))))
        .slice(0, 2000),
  };
}

const api = { mutationsOf, pick };
export type Mutation = typeof api;
module.exports = api;
