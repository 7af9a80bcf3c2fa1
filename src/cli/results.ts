// The files that a local run leaves in its folder for a person.
import { writeFileSync } from "node:fs";
import { draftsOf } from "../core/report/blocked.ts";
import { allChangesText } from "../core/report/behaviour-changes.ts";
import { coverageDocument, coverageFile } from "../features/specification/report.ts";
import { workflowOf } from "../features/new-project/report.ts";
import { changesFile, draftFile, workflowFile } from "../core/report/terminal/ending.ts";
import type { Run } from "../core/run/state.ts";

export function writeResults(run: Run, folder: string): void {
  for (const { id, diff } of draftsOf(run)) {
    writeFileSync(draftFile(folder, id), diff.endsWith("\n") ? diff : `${diff}\n`);
  }
  if (run.spec) writeFileSync(coverageFile(folder), coverageDocument(run));
  const changes = allChangesText(run);
  if (changes !== "") writeFileSync(changesFile(folder), changes);
  const workflow = workflowOf(run);
  if (workflow !== null) writeFileSync(workflowFile(folder), workflow);
}
