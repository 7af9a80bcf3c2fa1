// Parses large amounts of code in slices, up to a limit, so that the event loop is not blocked.
import type { Language } from "../../languages/table.ts";
import type { Skim, Syntax } from "../../core/patch/syntax.ts";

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
export const charsGivenUp = 1_000_000;
/** All code that one prompt is made from; reading it takes a second, or ten where it is hostile. */
const charsMaxUsual = 4_000_000;

/**
 * Calls `make`, which must be pure, with a caching parser. Whenever it is time to yield, the result
 * is discarded and `make` is called again afterwards. Texts beyond `charsMax` characters in total
 * count as unparsable.
 */
export async function inTurns<Made>(
  syntax: Syntax,
  turns: Turns,
  make: (syntax: Syntax) => Made,
  charsMax = charsMaxUsual,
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
