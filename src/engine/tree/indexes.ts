// Indexes of the trees that the engine works on: a text is read once, whatever commits hold it.
import {
  bytesOf,
  factsOf,
  indexOf,
  isMinified,
  wordsOf,
  type Facts,
  type Index,
} from "../../core/context/index.ts";
import { isVendored } from "../../core/context/places.ts";
import { digest } from "../../core/kernel.ts";
import type { Skim, Syntax } from "../../core/patch/edit.ts";
import { textAt, type Entry, type Path, type Tree } from "../../core/tree.ts";
import { languageOf, supportAt, type Language } from "../../languages/table.ts";

/** Facts of about 35,000 files. */
const bytesMaxUsual = 64 * 1024 * 1024;
/** Of one tree, half a minute's work: of the files beyond it nothing but the path is known. */
const charsMaxUsual = 100_000_000;

export interface Indexes {
  /** Costs about 0.3 s a megabyte that was never seen, and milliseconds where all were. */
  of(tree: Tree): Promise<Index>;
}

/**
 * @param turns when others have their turn: reading continues in pieces.
 * @param bytesMax what is kept of blobs beyond the trees that are alive, in bytes.
 * @param charsMax what is read of a tree, in its own order.
 */
export function openIndexes(
  syntax: Syntax,
  turns: Turns,
  bytesMax = bytesMaxUsual,
  charsMax = charsMaxUsual,
): Indexes {
  const built = new WeakMap<Tree, Promise<Index>>();
  const seen = new WeakMap<Entry, Seen>();
  const byBlob = new Map<string, Facts>();
  let bytes = 0;

  /** By content and language: the same text is other facts under another ending. */
  function factsAt(path: Path, entry: Entry, text: string): { facts: Facts; givenUp: boolean } {
    const language = languageOf(path);
    const known = seen.get(entry);
    if (known?.language === language) return { facts: known.facts, givenUp: false };
    const key = `${language ?? ""} ${digest(text)}`;
    const kept = byBlob.get(key);
    const names = kept || language === null ? null : syntax.names(language, text);
    const facts = kept ?? factsOf(text, names, supportAt(path)?.testing.importsIn?.(text));
    byBlob.delete(key);
    byBlob.set(key, facts);
    if (!kept) bytes += bytesOf(facts);
    forget();
    seen.set(entry, { language, facts });
    return { facts, givenUp: !kept && language !== null && names === null };
  }

  function forget(): void {
    for (const [key, facts] of byBlob) {
      if (bytes <= bytesMax) return;
      byBlob.delete(key);
      bytes -= bytesOf(facts);
    }
  }

  async function build(tree: Tree): Promise<Index> {
    const files: (readonly [Path, Facts])[] = [];
    let left = charsMax;
    let unread = 0;
    for (const [path, entry] of tree) {
      if (turns.due()) await turns.pass();
      const text = isVendored(path) ? null : textAt(tree, path);
      const wanted = text !== null && !isMinified(text);
      if (wanted && text.length <= left) {
        const { facts, givenUp } = factsAt(path, entry, text);
        left -= text.length + (givenUp ? charsGivenUp : 0);
        files.push([path, facts]);
        continue;
      }
      if (wanted) unread += 1;
      files.push([path, empty]);
    }
    return indexOf(files, unread);
  }

  return {
    of(tree) {
      const known = built.get(tree);
      if (known) return known;
      const index = build(tree);
      built.set(tree, index);
      // Whoever asked is told; whoever asks again has it read again.
      index.catch(() => built.delete(tree));
      return index;
    },
  };
}

interface Seen {
  readonly language: Language | null;
  readonly facts: Facts;
}

/** What is kept of a file that is not read: nothing but its path. */
const empty: Facts = wordsOf("");

// § Parses large amounts of code in slices, up to a limit, so that the event loop is not blocked.

/** When to yield to the event loop. It is passed in, because the engine reads no real clock. */
export interface Turns {
  /** True when others have waited for long, 20 ms or so. */
  due(): boolean;
  /** Resolves after everything else that waits had its turn. */
  pass(): Promise<void>;
}

/** Where nobody else waits. */
export const alone: Turns = { due: () => false, pass: () => Promise.resolve() };

/** A text that the parser gives up on takes about as long as a megabyte of ordinary code. */
const charsGivenUp = 1_000_000;
/** All code that one prompt is made from; reading it takes a second, or ten where it is hostile. */
const charsMaxUsual__turns = 4_000_000;

/**
 * Calls `make`, which must be pure, with a caching parser. Whenever it is time to yield, the result
 * is discarded and `make` is called again afterwards. Texts beyond `charsMax` characters in total
 * count as unparsable.
 */
export async function inTurns<Made>(
  syntax: Syntax,
  turns: Turns,
  make: (syntax: Syntax) => Made,
  charsMax = charsMaxUsual__turns,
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
      stopped = begun && turns.due();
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
    await turns.pass();
  }
}
