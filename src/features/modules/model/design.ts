// Design notes: the decisions that all units of a large program share. Only an elected brief adds
// or replaces one.
import { clipped } from "../../../core/text/clip.ts";

export interface DesignNote {
  /** In lower case. A later note on the same topic replaces this one. */
  readonly topic: string;
  readonly says: string;
}

/** Every agent reads all notes. */
const [notesMax, noteCharsMax] = [20, 1500];

/**
 * Reads the values of `design:` lines, and joins those on one topic. Without `topic =>`, the first
 * words are the topic.
 */
export function readDesign(values: readonly string[]): readonly DesignNote[] {
  const notes = values
    .flatMap((value) => value.split(/\n(?=[-* ]{0,20}\w[\w -]{0,79}=>)/u))
    .map((value) => value.replace(/^[-* ]+/u, "").trim())
    .filter((value) => value !== "")
    .map((value): DesignNote => {
      const [, topic = value.split(/\s+/u, 3).join(" "), says = value] =
        /^([^\n=]{1,80}?) *=> *([^]+)/u.exec(value) ?? [];
      return { topic: clipped(topic.toLowerCase(), 80), says };
    });
  return [...Map.groupBy(notes, ({ topic }) => topic)].map(([topic, same]) => ({
    topic,
    says: same.map(({ says }) => says).join("\n"),
  }));
}

/** Sentences for the brief's author. */
export const designMistakes = (notes: readonly DesignNote[] = []): readonly string[] => [
  ...(notes.length > notesMax ? [`There may be at most ${notesMax} \`design:\` lines.`] : []),
  ...notes
    .filter(({ says }) => says.length > noteCharsMax)
    .map(({ topic }) => `Shorten the design note "${topic}" to ${noteCharsMax} chars.`),
];

/** The notes in force after later ones, each in the place where its topic first stood. */
export const mergeDesign = (
  earlier: readonly DesignNote[] = [],
  later: readonly DesignNote[] = [],
): readonly DesignNote[] => [
  ...new Map([...earlier, ...later].map((note) => [note.topic, note])).values(),
];

export const designText = (notes: readonly DesignNote[] = []): string =>
  notes.map(({ topic, says }) => `${topic} => ${says}`).join("\n");
