// Indexes and parses the trees that the engine works on, in time slices that do not block the event
// loop. A text is read once, whatever commits hold it.
import { LRUCache } from "lru-cache";
import {
  bytesOf,
  factsOf,
  indexOf,
  wordsOf,
  type RepositoryIndex,
  type TextFacts,
} from "../../core/context/code-index.ts";
import { isMinified } from "../../core/patch/generated-files.ts";
import { isVendored } from "../../core/context/vendored-files.ts";
import { digest } from "../../core/kernel.ts";
import type { Skim, Syntax } from "../../core/patch/syntax-port.ts";
import { textAt, type Entry, type Path, type Tree } from "../../core/tree.ts";
import { languageOf, supportAt, type Language } from "../../languages/table.ts";

/** Facts of about 35,000 files. */
const bytesMaxUsual = 64 * 1024 * 1024;
/** Half a minute's work for one tree. Of the files beyond that, only the paths are known. */
const treeCharsMax = 100_000_000;

/** When to yield to the event loop. It is passed in, because the engine reads no real clock. */
export interface TimeSlices {
  /** True when others have waited for long, 20 ms or so. */
  due(): boolean;
  /** Resolves after everything else that waits has run. */
  pass(): Promise<void>;
}

/** Where nobody else waits. */
export const withoutPauses: TimeSlices = { due: () => false, pass: () => Promise.resolve() };

/** A text that the parser gives up on takes about as long as a megabyte of ordinary code. */
const charsGivenUp = 1_000_000;

export interface Indexes {
  /** Costs about 0.3 s a megabyte that was never seen, and milliseconds where all were. */
  of(tree: Tree): Promise<RepositoryIndex>;
}

interface FileFacts {
  readonly language: Language | null;
  readonly facts: TextFacts;
}

/** What is kept of a file that is not read: nothing but its path. */
const unreadFacts: TextFacts = wordsOf("");

/**
 * @param slices when to pause for other work.
 * @param bytesMax how much is cached of files that no live tree holds.
 * @param charsMax how much of a tree is read, in the order of its files.
 */
export function openIndexes(
  syntax: Syntax,
  slices: TimeSlices,
  bytesMax = bytesMaxUsual,
  charsMax = treeCharsMax,
): Indexes {
  const built = new WeakMap<Tree, Promise<RepositoryIndex>>();
  const seen = new WeakMap<Entry, FileFacts>();
  const byBlob = new LRUCache<string, TextFacts>({ maxSize: bytesMax, sizeCalculation: bytesOf });

  /** Cached by content and language, since the same text has other facts in another language. */
  function factsAt(path: Path, entry: Entry, text: string): { facts: TextFacts; givenUp: boolean } {
    const language = languageOf(path);
    const known = seen.get(entry);
    if (known?.language === language) return { facts: known.facts, givenUp: false };
    const key = `${language ?? ""} ${digest(text)}`;
    const kept = byBlob.get(key);
    const names = kept || language === null ? null : syntax.names(language, text);
    const facts = kept ?? factsOf(text, names, supportAt(path)?.testing.importsIn?.(text));
    byBlob.set(key, facts);
    seen.set(entry, { language, facts });
    return { facts, givenUp: !kept && language !== null && names === null };
  }

  async function build(tree: Tree): Promise<RepositoryIndex> {
    const files: (readonly [Path, TextFacts])[] = [];
    let left = charsMax;
    let unread = 0;
    for (const [path, entry] of tree) {
      if (slices.due()) await slices.pass();
      const text = isVendored(path) ? null : textAt(tree, path);
      const wanted = text !== null && !isMinified(text);
      if (wanted && text.length <= left) {
        const { facts, givenUp } = factsAt(path, entry, text);
        left -= text.length + (givenUp ? charsGivenUp : 0);
        files.push([path, facts]);
        continue;
      }
      if (wanted) unread += 1;
      files.push([path, unreadFacts]);
    }
    return indexOf(files, unread);
  }

  return {
    of(tree) {
      const known = built.get(tree);
      if (known) return known;
      const index = build(tree);
      built.set(tree, index);
      // A failure is not cached, so the next caller has the tree read again.
      index.catch(() => built.delete(tree));
      return index;
    },
  };
}

/** All code that one prompt is made from; reading it takes a second, or ten where it is hostile. */
const promptCharsMax = 4_000_000;

/** Parses each text once, and no more than `charsMax` characters in total. */
function openLimitedParser(parse: Syntax["skim"], charsMax: number) {
  const read = new Map<string, Map<Language, Skim | null>>();
  let left = charsMax;
  const known = (language: Language, text: string) => read.get(text)?.get(language);
  const fits = (text: string): boolean => text.length <= left;

  function skim(language: Language, text: string): Skim | null {
    const found = known(language, text);
    if (found !== undefined || !fits(text)) return found ?? null;
    const fresh = parse(language, text);
    left -= text.length + (fresh === null ? charsGivenUp : 0);
    read.set(text, (read.get(text) ?? new Map<Language, Skim | null>()).set(language, fresh));
    return fresh;
  }
  return { known, fits, skim };
}

/**
 * Calls `make`, which must be pure, with a caching parser. Once it is time to yield, its further
 * texts are only noted. They are parsed between pauses, and `make` is called again. In a large
 * tree, `make` itself takes longer than a slice, so it must not be called again for each text.
 * Texts beyond `charsMax` characters in total count as unparsable.
 */
export async function parseInSlices<Made>(
  syntax: Syntax,
  slices: TimeSlices,
  make: (syntax: Syntax) => Made,
  charsMax = promptCharsMax,
): Promise<Made> {
  // `make` may not need a noted text after all, so those have a limit of their own. The result
  // would otherwise depend on when the pauses came.
  const ahead = openLimitedParser((language, text) => syntax.skim(language, text), charsMax);
  const needed = openLimitedParser((language, text) => {
    const found = ahead.known(language, text);
    return found === undefined ? syntax.skim(language, text) : found;
  }, charsMax);
  for (;;) {
    const noted: (readonly [Language, string])[] = [];
    let hasParsed = false;
    const skim = (language: Language, text: string): Skim | null => {
      const found = needed.known(language, text);
      if (found !== undefined || !needed.fits(text)) return found ?? null;
      const isNew = ahead.known(language, text) === undefined;
      if (noted.length > 0 || (isNew && hasParsed && slices.due())) {
        noted.push([language, text]);
        return null;
      }
      hasParsed ||= isNew;
      return needed.skim(language, text);
    };
    const made = make({ ...syntax, skim });
    if (noted.length === 0) return made;
    for (const [language, text] of noted) {
      if (slices.due()) await slices.pass();
      ahead.skim(language, text);
    }
  }
}
