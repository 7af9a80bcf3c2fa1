// What people read about a series of commits.
import type { Medium } from "../../core/report/medium.ts";
import { capitalize } from "../../core/report/numbers.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import type { Run } from "../../core/run/state.ts";
import type { Series } from "./model/series.ts";

/** The editor marks a refactoring for repositories whose subjects have a type. */
export const withoutType = (subject: string): string =>
  subject.replace(/^refactor: +(\S+)/u, (_, word: string) =>
    /^[a-z]+$/u.test(word) ? capitalize(word) : word,
  );

/** Of unit `i`. The final pull request of several units refers to theirs. */
export function commitsSection(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const subjects = run.units[i ?? (isSingle(run) ? 0 : -1)]?.subjects ?? [];
  const lines = subjects.map((one, n) => `${n + 1}. ${medium.prose(withoutType(one), 120)}`);
  return lines.length > 0 ? [medium.section("Commits, in reading order", lines.join("\n"))] : [];
}

export function seriesLine(id: string, { commits, because }: Series): string | null {
  if (commits.length > 0) return `${id} is ordered into ${commits.length} tested commits`;
  return because === undefined ? null : `${id} stays one commit: ${because}`;
}
