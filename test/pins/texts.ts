// Renders what Quorum would write about a run.
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { noticesOf } from "../../src/core/report/comments-that-notify.ts";
import { commitMessage } from "../../src/core/report/commit-message.ts";
import { fullEvidence } from "../../src/core/report/full-evidence.ts";
import { finalPull, unitPull } from "../../src/core/report/pull-request.ts";
import { statusComment } from "../../src/core/report/status-comment.ts";
import { endingText } from "../../src/cli/ending.ts";
import { explainRun } from "../../src/core/report/why.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { JournalFold } from "../../src/engine/journal/edge.ts";
import { described } from "../core/run/facts.ts";

type Text = readonly [title: string, text: string];

const place = {
  repo: "repo",
  git: "git",
  journal: "journal",
  seed: "1",
  folder: "run",
  kept: true,
};
const json = (value: unknown): string => JSON.stringify(value, null, 1).replaceAll("\\n", "\n");
const pullText = ({ title, body }: { title: string; body: string }): string => `${title}\n${body}`;

function textsOf(run: Run, { at }: Event): readonly Text[] {
  const notices = noticesOf(run, "LINK");
  const units = run.units.flatMap(({ phase }, i): Text[] =>
    phase.kind === "elected"
      ? [
          [`pull request of unit ${i}`, pullText(unitPull(run, i))],
          [`commit of unit ${i}`, commitMessage(run, i)],
          [`gate of unit ${i}`, json(gateCheck(run, i))],
        ]
      : [],
  );
  return [
    [`status comment (${run.phase.kind})`, statusComment(run)],
    [`why (${run.phase.kind})`, explainRun(run, at)],
    ...(notices ? [["notices", json(notices)] as const] : []),
    ...units,
    ...(run.final.number ? [["final pull request", pullText(finalPull(run))] as const] : []),
    ["full evidence", fullEvidence(run)],
    ["terminal", endingText(run, place)],
  ];
}

/** Where the journal has no text of the editor, that has given none. */
export function textsAfterEachEvent(events: readonly Event[]): readonly (readonly Text[])[] {
  const fold = new JournalFold();
  return events.map((event) =>
    textsOf(described(fold.add(event).reduce((_, last) => last).run), event),
  );
}
