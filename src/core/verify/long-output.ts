// Reads the output of a loud suite as a stream, and keeps the lines of its report and those around
// a failure. A report that needs other lines contradicts its own counts, and so is incomplete.
import { supportedLanguages } from "../../languages/table.ts";
import { lineMax, linesMax } from "../test-output/reader.ts";
import { withoutCodes } from "../text/sanitize.ts";
import { condensedNote, runners } from "./test-report.ts";

/** Any runner's sums are kept, so that a report without its other lines shows as incomplete. */
const sums = /\d (?:passing|failing|examples?|tests?|passed|failed)\b|Tests run: |^Test Suites: /u;
const ofJunit = /^--- JUnit XML|\f|<\/?testsuite/u;
const reportLine = new RegExp(
  [sums, ofJunit, ...runners.flatMap((one) => one.reportLine ?? [])]
    .map(({ source }) => source)
    .join("|"),
  "mu",
);
const unwrappers = supportedLanguages.flatMap(({ testing }) => testing.unwrap ?? []);

/** Reports in XML or JSON, of which every line is kept but what tests have printed. */
const documentStart = /(?:^\s{0,8}|\?>)<testsuites?[\s>]|^ {2}"(?:stats|numTotalTestSuites)": /u;
const documentEnd = /^\}|^<\/testsuite>$|<\/testsuites>$/mu;
const failure = /FAIL|ERROR|not ok|panic|[✖✘●]/u;
/** What is kept around failures in all. */
const contextCharsMax = 2_000_000;
/** The longest line of a lane, which is also what each lane counts as before it keeps any. */
const laneChars = 10_000;

/** The text of one program, which a runner may interleave with that of others. */
interface Lane {
  readonly kept: string[];
  /** A line that has not ended. */
  open: string;
  /** The latest lines that were left out. */
  before: string[];
  /** The latest comment among all that were left out. Tape names its results by that. */
  title: readonly string[];
  /** How many further lines are kept, whatever they say. */
  after: number;
  within: "document" | "printed" | null;
}

const newLane = (): Lane => ({
  kept: [],
  open: "",
  before: [],
  title: [],
  after: linesMax,
  within: null,
});

/** @returns the lines to keep for a line of XML or JSON. */
function readDocumentLine(lane: Lane, line: string, seen: string): readonly string[] {
  if (lane.within === "printed" && !line.includes("</system-")) return [];
  const opensPrinted =
    line.lastIndexOf("<system-") > line.lastIndexOf("</system-") && !seen.endsWith("/>");
  lane.within = documentEnd.test(seen) ? null : opensPrinted ? "printed" : "document";
  // The first brace may stand behind what a test has printed.
  return [...lane.before.splice(0).slice(-1), line];
}

/**
 * @param mark a word whose lines are always kept.
 * @param charsMax the longest line that is kept.
 */
export function openCondenser(mark: string, charsMax: number) {
  const [lanes, outer] = [new Map<string, Lane>(), { open: "" }];
  let [keptChars, contextChars] = [0, 0];

  /** @returns the lines to keep. */
  function readLine(lane: Lane, line: string): readonly string[] {
    const ends = line.length > lineMax ? `${line.slice(0, lineMax)}\n${line.slice(-100)}` : line;
    const seen = withoutCodes(ends).replace(/\r$/u, "");
    if (lane.within !== null || documentStart.test(seen)) return readDocumentLine(lane, line, seen);
    const explains = contextChars < contextCharsMax && failure.test(seen);
    const isNeeded = reportLine.test(seen) || line.includes(mark);
    const own = isNeeded ? line : line.slice(0, lineMax);
    if (!explains && !isNeeded && lane.after === 0) {
      if (own.startsWith("# ")) lane.title = [own];
      if (lane.before.push(own) > linesMax) lane.before.shift();
      return [];
    }
    const { title, before, after } = lane;
    [lane.title, lane.before, lane.after] = [[], [], explains ? linesMax : Math.max(0, after - 1)];
    if (!explains && after === 0) return [...title, own];
    const lines = [...title.filter((one) => !before.includes(one)), ...before, own];
    contextChars += lines.reduce((sum, one) => sum + one.length + 1, 0);
    return lines;
  }

  function route(printed: string): void {
    const inner = unwrappers.map((unwrap) => unwrap(printed)).find((one) => one !== null);
    const { of, output, startsLine } = inner ?? { of: "", output: `${printed}\n` };
    const lane = lanes.get(of) ?? newLane();
    if (!lanes.has(of)) keptChars += laneChars;
    lanes.set(of, lane);
    const text = startsLine && lane.open.length > 0 ? `\n${output}` : output;
    for (const line of endedLines(lane, text, laneChars)) {
      // Joining copies the text. A slice would keep the whole chunk that it came with in memory.
      const kept = [...readLine(lane, line), ""].join("\n");
      if (kept !== "") lane.kept.push(kept);
      keptChars += kept.length;
    }
  }

  return {
    /** @returns the characters that are kept so far. */
    add(text: string): number {
      for (const line of endedLines(outer, text, charsMax)) route(line);
      return keptChars;
    },
    /** Call it once, after the last text. */
    end(): string {
      if (outer.open.length > 0) route(outer.open);
      const texts = [...lanes.values()].map(
        ({ kept, before, open }) => kept.join("") + [...before, open].join("\n"),
      );
      return `${texts.join("")}\n${condensedNote}\n`;
    },
  };
}

/** The lines that a text completes. Of a line that never ends, only the latest part is kept. */
function endedLines(reading: Pick<Lane, "open">, text: string, charsMax: number): string[] {
  const [first = "", ...others] = text.split("\n");
  const lines = [(reading.open.length > charsMax ? "" : reading.open) + first, ...others];
  reading.open = lines.pop() ?? "";
  return lines;
}
