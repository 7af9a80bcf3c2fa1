// Finds which markers of coverage ran for each row of a probe. Where QUORUM_AT_ROW is set, the
// runtime of a script runs it with `sh`: with 0 before each row, and with its number after it.
import { shellWord } from "../../languages/manifests.ts";
import type { ProbeJob } from "../../languages/scripts.ts";
import { filePrefix } from "./coverage.ts";

const log = "/tmp/.quorum-rows";
const logMark = "@@quorum-at-row ";
const collect = `echo "${logMark}$1" ${filePrefix}* >>${log}; rm -rf ${filePrefix}*`;

/** The same job, which then also prints the markers of each row. */
export const watchRows = (job: ProbeJob): ProbeJob => ({
  ...job,
  command:
    `rm -rf ${log} ${filePrefix}*; export QUORUM_AT_ROW=${shellWord(collect)}; ` +
    `(${job.command}\n); code=$?; sh -c "$QUORUM_AT_ROW" sh 0; ` +
    `echo; sed 's|${filePrefix}||g' ${log}; exit $code`,
});

/** The ids of markers by the number of their row, from 1. Number 0 has those between the rows. */
export function readRowMarkers(output: string): ReadonlyMap<number, readonly number[]> {
  const byRow = new Map<number, readonly number[]>();
  for (const line of output.split("\n").filter((one) => one.startsWith(logMark))) {
    const [row = 0, ...ids] = (line.match(/\d+/gu) ?? []).map(Number);
    byRow.set(row, [...new Set([...(byRow.get(row) ?? []), ...ids])]);
  }
  return byRow;
}
