// The parts of a call's arguments that can be varied.
import { isList, type Term } from "../../../languages/varied-tests.ts";

export type Arguments = readonly Term[];

export interface Part {
  /** The same for one parameter or option in all calls of a function, such as `parse(1{depth}`. */
  readonly slot: string;
  readonly term: Term;
  /** All arguments, with another term here. */
  put(term: Term): Arguments;
}

export const fieldsOf = (term: Term) =>
  term !== null && typeof term === "object" && "fields" in term ? term.fields : null;

export const itemsOf = (term: Term): readonly Term[] | null =>
  isList(term)
    ? term
    : term !== null && typeof term === "object" && "tuple" in term
      ? term.tuple
      : null;

/** A list or tuple with other items. */
export const withItems = (term: Term, items: readonly Term[]): Term =>
  isList(term) ? items : { tuple: items };

export const withFields = (term: Term, fields: readonly (readonly [string, Term])[]): Term => ({
  ...Object(term),
  fields,
});

function partsIn(part: Part): readonly Part[] {
  const { slot, term, put } = part;
  const [items, fields] = [itemsOf(term), fieldsOf(term)];
  const inner = [
    ...(items ?? []).map((item, at) => ({
      slot: `${slot}[${isList(term) ? "" : at}]`,
      term: item,
      put: (one: Term) => put(withItems(term, items?.with(at, one) ?? [])),
    })),
    ...(fields ?? []).map(([key, value], at) => ({
      slot: `${slot}{${key}}`,
      term: value,
      put: (one: Term) => put(withFields(term, fields?.with(at, [key, one]) ?? [])),
    })),
  ];
  return [part, ...inner.flatMap(partsIn)];
}

/** Each argument, and all that is inside it. */
export const partsOfCall = (callee: string, given: Arguments): readonly Part[] =>
  given.flatMap((term, at) =>
    partsIn({
      slot: `${callee}(${isNamed(term) ? "" : at}`,
      term,
      put: (one) => given.with(at, one),
    }),
  );

export const isNamed = (term: Term | undefined): boolean => Object(term).isNamed === true;

export const keyOf = (term: Term): string => JSON.stringify(term);

/** Only such a term can move to another call, because a kept value belongs to its own. */
export const isData = (term: Term): boolean => !keyOf(term).includes('{"kept":');

/** Terms of one kind can take each other's place. */
export const kindOf = (term: Term): string =>
  term === null || typeof term !== "object"
    ? typeof term
    : isList(term)
      ? "list"
      : (Object.keys(term)[0] ?? "");
