// An index of a repository at one commit: which files mention, define or use a name, and which are
// likeliest to match a query.
import { memoizeByText } from "../kernel.ts";
import type { IndexedNames } from "../patch/syntax-port.ts";
import type { Path } from "../tree.ts";

/**
 * What an index keeps of one text: words, names defined and names used, as ascending hashes. Two
 * words that share a hash are taken for one word: about ten pairs in 300,000 words. A name that is
 * found by its hash is looked at in its file before anything is shown.
 */
export interface TextFacts {
  /** Distinct words. */
  readonly words: Uint32Array;
  /** How often each of them occurs, 65,535 at most. */
  readonly counts: Uint16Array;
  /** All words, repeated ones too. */
  readonly length: number;
  /** Names that are defined: `f`, and both parts of `Class.member`. */
  readonly defines: Uint32Array;
  readonly uses: Uint32Array;
  /** Names of the modules that it imports. */
  readonly imports: Uint32Array;
}

/** A longer text is data or generated, and its first words say enough. */
const readCharsMax = 200_000;

/** What is kept of a text; `names` is null where no grammar knows it. Its cost is linear. */
export function factsOf(
  text: string,
  names: IndexedNames | null,
  imports: readonly string[] = [],
): TextFacts {
  const { defined = [], used = [] } = names ?? {};
  const hashes = { defines: hashesOf(defined), uses: hashesOf(used), imports: hashesOf(imports) };
  return { ...wordsOf(text), ...hashes };
}

/** The words of a text alone: what is kept of a path, and what is asked for. */
export function wordsOf(text: string): TextFacts {
  const read = text.slice(0, readCharsMax);
  const hashes: number[] = [];
  eachWord(read, (start, end) => hashes.push(wordHash(read, start, end)));
  const all = Uint32Array.from(hashes).sort();
  const words = new Uint32Array(all.length);
  const counts = new Uint16Array(all.length);
  let last = -1;
  all.forEach((hash, i) => {
    if (i === 0 || hash !== all[i - 1]) words[(last += 1)] = hash;
    counts[last] = Math.min(65_535, (counts[last] ?? 0) + 1);
  });
  const kept = { words: words.slice(0, last + 1), counts: counts.slice(0, last + 1) };
  return { ...kept, length: all.length, defines: none, uses: none, imports: none };
}

const none = new Uint32Array(0);

const hashesOf = (names: readonly string[]): Uint32Array =>
  Uint32Array.from(names, nameHash).sort();

/** Where a value stands in ascending numbers; -1 when it is not among them. */
export function positionOf(value: number, ascending: Uint32Array): number {
  let low = 0;
  let high = ascending.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const here = ascending[middle] ?? 0;
    if (here === value) return middle;
    if (here < value) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}

/** About how much memory facts take. */
export const bytesOf = (facts: TextFacts): number =>
  facts.words.length * 6 +
  (facts.defines.length + facts.uses.length + facts.imports.length) * 4 +
  300;

// Words of code and prose: identifiers whole and in their parts, as spans of a text.

const [other, lower, upper, digit, joint] = [0, 1, 2, 3, 4] as const;

/** What each ASCII character is to an identifier. */
const kinds = Uint8Array.from({ length: 128 }, (_, code) => {
  const char = String.fromCharCode(code);
  if (/[a-z]/.test(char)) return lower;
  if (/[A-Z]/.test(char)) return upper;
  if (/[0-9]/.test(char)) return digit;
  return char === "_" || char === "$" ? joint : other;
});

/** Outside ASCII every letter counts as lower case; halves of surrogate pairs are letters. */
function kindOf(code: number): number {
  if (code < 128) return kinds[code] ?? other;
  return /[\p{L}\p{N}\p{M}\p{Cs}]/u.test(String.fromCharCode(code)) ? lower : other;
}

const wordMin = 2;
const wordMax = 40;

/**
 * Visits `parseHTTPHeader_v2` as `parse`, `HTTP`, `Header`, `v2` and whole; a word of one part
 * once. Words begin with a letter and have 2 to 40 characters; others are passed over.
 */
export function eachWord(text: string, visit: (start: number, end: number) => void): void {
  const word = (start: number, end: number): void => {
    const long = end - start;
    if (long >= wordMin && long <= wordMax && kindOf(text.charCodeAt(start)) !== digit) {
      visit(start, end);
    }
  };
  for (let at = 0; at < text.length;) {
    let end = at;
    let begun = at;
    for (let before: number = joint; end < text.length; end += 1) {
      const kind = kindOf(text.charCodeAt(end));
      if (kind === other) break;
      if (kind === joint || startsPart(before, kind, text.charCodeAt(end + 1))) {
        word(begun, end);
        begun = kind === joint ? end + 1 : end;
      }
      before = kind;
    }
    word(begun, end);
    if (begun > at) word(at, end);
    at = end + 1;
  }
}

/** `xY`, `8Y`, and the last capital of `HTTPHeader` begin a part. */
function startsPart(before: number, kind: number, nextCode: number): boolean {
  if (kind !== upper || before === joint) return false;
  if (before !== upper) return true;
  return kindOf(nextCode) === lower;
}

/**
 * 32-bit FNV-1a of a word, ASCII letters taken as lower case. A plural is its singular: the last
 * `s` of four letters or more does not count, unless there are two.
 */
export function wordHash(text: string, start = 0, end = text.length): number {
  let hash = 0x811c9dc5;
  const plural = end - start > 3 && isS(text, end - 1) && !isS(text, end - 2);
  const last = plural ? end - 1 : end;
  for (let at = start; at < last; at += 1) {
    const code = text.charCodeAt(at);
    hash = Math.imul(hash ^ (kinds[code] === upper ? code + 32 : code), 0x01000193);
  }
  return hash >>> 0;
}

const isS = (text: string, at: number): boolean => (text.charCodeAt(at) | 32) === 115;

/** 32-bit FNV-1a of a name as it is written. */
export function nameHash(name: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < name.length; at += 1) {
    hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  }
  return hash >>> 0;
}

// The index of all files.

interface IndexedFile<P extends string = Path> {
  readonly path: P;
  readonly facts: TextFacts;
  /** The words of the path. */
  readonly named: TextFacts;
}

/** In the order of the tree. Facts are shared between commits; a new commit costs only a list. */
export interface RepositoryIndex<P extends string = Path> {
  readonly files: readonly IndexedFile<P>[];
  /** How many of them are known by their path alone, since all together were too much to read. */
  readonly unread: number;
}

const wordsOfPath = memoizeByText(wordsOf);

export const indexOf = <P extends string>(
  files: Iterable<readonly [P, TextFacts]>,
  unread = 0,
): RepositoryIndex<P> => ({
  files: Array.from(files, ([path, facts]) => ({ path, facts, named: wordsOfPath(path) })),
  unread,
});

/** Files that may define a name; equal hashes are possible, so look before believing. */
export function filesDefining(index: RepositoryIndex, name: string): readonly Path[] {
  const hash = nameHash(name);
  return index.files.filter((f) => positionOf(hash, f.facts.defines) >= 0).map((f) => f.path);
}

/** Files that may use a name in code, calls and types among it. */
export function filesUsing(index: RepositoryIndex, name: string): readonly Path[] {
  const hash = nameHash(name);
  return index.files.filter((f) => positionOf(hash, f.facts.uses) >= 0).map((f) => f.path);
}

// Ranking files for a query: BM25 over their words plus half of BM25 over their paths.

/** Robertson and Zaragoza, "The Probabilistic Relevance Framework: BM25 and Beyond", 2009. */
const [k1, b] = [1.2, 0.75] as const;
/** Chosen by measuring recall on 2,202 commits. */
const pathWeight = 0.5;
const askedMax = 400;
/** The weight of files that define and use no names: prose mentions every topic. */
const proseWeight = 0.5;

interface RankedFile<P> {
  readonly path: P;
  /** Above 0. */
  readonly score: number;
}

/**
 * Files that share a word with the query, the likeliest first; equal scores by path. There are no
 * postings to build: each file's ascending words are searched, which costs files × words of the
 * query × log(words of a file) once a question, and nothing when a commit changes.
 * @param query any text; its 400 most frequent words count.
 */
export function rankFiles<P extends string>(
  index: RepositoryIndex<P>,
  query: string,
): readonly RankedFile<P>[] {
  const asked = queryWordsOf(query);
  const content = scoreFiles(
    index.files.map((f) => f.facts),
    asked,
  );
  const paths = scoreFiles(
    index.files.map((f) => f.named),
    asked,
  );
  return index.files
    .map(({ path, facts }, i) => {
      const weight = facts.defines.length + facts.uses.length > 0 ? 1 : proseWeight;
      return { path, score: weight * ((content[i] ?? 0) + pathWeight * (paths[i] ?? 0)) };
    })
    .filter((one) => one.score > 0)
    .sort((one, two) => two.score - one.score || (one.path < two.path ? -1 : 1));
}

interface QueryWord {
  readonly hash: number;
  readonly weight: number;
}

/** A word that is said again counts more, but less each time. */
function queryWordsOf(query: string): readonly QueryWord[] {
  const { words, counts } = wordsOf(query);
  return Array.from(words, (hash, i) => ({ hash, weight: 1 + Math.log(counts[i] ?? 1) }))
    .sort((one, two) => two.weight - one.weight)
    .slice(0, askedMax);
}

function scoreFiles(files: readonly TextFacts[], asked: readonly QueryWord[]): Float64Array {
  const sums = new Float64Array(files.length);
  const mean = files.reduce((sum, f) => sum + f.length, 0) / Math.max(1, files.length);
  const times = new Uint16Array(files.length);
  for (const { hash, weight } of asked) {
    let holding = 0;
    files.forEach((file, i) => {
      const at = positionOf(hash, file.words);
      times[i] = at < 0 ? 0 : (file.counts[at] ?? 0);
      if (at >= 0) holding += 1;
    });
    if (holding === 0) continue;
    const rarity = Math.log(1 + (files.length - holding + 0.5) / (holding + 0.5));
    files.forEach((file, i) => {
      const often = times[i] ?? 0;
      if (often === 0) return;
      const long = k1 * (1 - b + (b * file.length) / mean);
      sums[i] = (sums[i] ?? 0) + (weight * rarity * often * (k1 + 1)) / (often + long);
    });
  }
  return sums;
}
