// What a language states so that markers can show which of its lines ran.
import type { SyntaxNode } from "./syntax.ts";

/** A node with its surroundings. */
export interface Place {
  readonly node: SyntaxNode;
  readonly text: string;
  readonly parent: Place | null;
  /** The sibling before it, comments aside. */
  readonly previous: SyntaxNode | undefined;
}

/** Text around a node, in which `@` stands for the marker. It must not add lines. */
export interface Wrapping {
  readonly before?: string;
  readonly after?: string;
  /** Follows the previous sibling, so that a comment stays next to the node that it describes. */
  readonly afterPrevious?: string;
}

type Role =
  | Wrapping
  /** Nothing in it counts, as with types and imports. */
  | "ignored"
  /** Takes no marker, and has run if the first marker in it has, as with `case 1:`. */
  | "header"
  /** A header whose markers say nothing about the code around it. */
  | "function"
  /** Runs with its parent, and no marker may stand in it. */
  | "token";

/** A test, or alternatives between spaces: `type`, `parent>type`, `parent>*` or `parent.field`. */
type Selector = string | ((place: Place) => boolean);

interface Marker {
  /** Unique in the tree. */
  readonly id: number;
  /** What the marker creates when it first runs. */
  readonly file: string;
  /** A name for what `declare` adds, unique to the source file. */
  readonly helper: string;
}

export interface Marking {
  /** The first match gives a named node its role. A node without one runs with its parent. */
  readonly roles: readonly (readonly [Selector, Role])[];
  /** Code that is cheap after its first run, and needs nothing from the environment. */
  marker(marker: Marker): string;
  /** Adds what the markers of a file call. Their ids are below `count`. */
  declare?(text: string, helper: string, count: number, root: SyntaxNode): string;
}

export const statement: Wrapping = { before: "@; " };
export const braced: Wrapping = { before: "{ @; ", after: " }" };

export function matches(place: Place | null | undefined, selector: Selector): boolean {
  if (!place) return false;
  if (typeof selector !== "string") return selector(place);
  const [{ type, field }, parent] = [place.node, place.parent?.node.type];
  const names = [type, `${parent}>${type}`, `${parent}>*`, `${parent}.${field}`];
  return names.some((name) => ` ${selector} `.includes(` ${name} `));
}

export const withText =
  (selector: string, pattern: RegExp): Selector =>
  (place) =>
    matches(place, selector) && pattern.test(place.text);

/**
 * Selects the given branches of expressions, and the right sides of `&&` and its like, where they
 * are not wholly on their expression's first line. What is measured is lines, not branches.
 */
export const laterBranch =
  (selector: string): Selector =>
  (place) => {
    const { node, parent, previous } = place;
    const isLazy =
      node.field === "right" && /^(?:&&|\|\||\?\?|and|or)$/u.test(previous?.type ?? "");
    if (!parent || !(isLazy || matches(place, selector))) return false;
    return parent.text.slice(0, previous && node.end - parent.node.start).includes("\n");
  };
