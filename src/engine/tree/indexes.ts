// Indexes and parses the trees that the engine works on, in time slices that do not block the event
// loop. A text is read once, whatever commits hold it.
import { LRUCache } from "lru-cache";
import {
  bytesOf,
  factsOf,
  indexOf,
  isMinified,
  wordsOf,
  type RepositoryIndex,
  type TextFacts,
} from "../../core/context/code-index.ts";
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

/**
 * Calls `make`, which must be pure, with a caching parser. Whenever it is time to yield, the result
 * is discarded and `make` is called again afterwards. Texts beyond `charsMax` characters in total
 * count as unparsable.
 */
export async function parseInSlices<Made>(
  syntax: Syntax,
  slices: TimeSlices,
  make: (syntax: Syntax) => Made,
  charsMax = promptCharsMax,
): Promise<Made> {
  const read = new Map<string, Map<Language, Skim | null>>();
  let left = charsMax;
  for (;;) {
    let begun = false;
    let stopped = false;
    const skim = (language: Language, text: string): Skim | null => {
      const known = read.get(text) ?? new Map<Language, Skim | null>();
      const found = known.get(language);
      if (found !== undefined || stopped) return found ?? null;
      stopped = begun && slices.due();
      if (stopped) return null;
      begun = true;
      const fits = text.length <= left;
      const fresh = fits ? syntax.skim(language, text) : null;
      if (fits) left -= text.length + (fresh === null ? charsGivenUp : 0);
      read.set(text, known.set(language, fresh));
      return fresh;
    };
    const made = make({ ...syntax, skim });
    if (!stopped) return made;
    await slices.pass();
  }
}
