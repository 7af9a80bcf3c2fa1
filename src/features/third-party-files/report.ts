// Names the files of a change that are copies from installed packages, each with its origin.
import { code, flat, titledList } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";

const title = "Exact copies from installed packages, which no agent read";

/** Of one unit, or of all; no block without a copy. */
export const copiedFiles = (run: Run, unit?: number): readonly string[] =>
  titledList(`**${title}**`, linesOf(run, unit, code), 3000);

export const copiedText = (run: Run): readonly string[] =>
  titledList(title, linesOf(run, undefined, flat), 3000);

const linesOf = ({ units }: Run, unit: number | undefined, quote: typeof flat) =>
  (unit === undefined ? units : units.slice(unit, unit + 1))
    .flatMap((state) => winnerOf(state)?.generation?.copied ?? [])
    .map(({ path, origin }) => `- ${quote(path, 160)} from ${quote(origin, 160)}`);
