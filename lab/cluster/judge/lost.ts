// Nothing is lost: records stay, chains verify, webhooks are handled, and every issue is solved.
import { chainStart, recordHash } from "../../../src/engine/journal/chain.ts";
import { sourceOf } from "../../month/program.ts";
import type { Evidence } from "../evidence.ts";
import { stateOf } from "../github.ts";

export function lost({ records, heads, acknowledged }: Evidence): readonly string[] {
  const kept = new Set(records.map(({ hash }) => hash));
  const broken = records.filter(({ run, version, body, hash }, index) => {
    const before = records[index - 1];
    return hash !== recordHash(before?.run === run ? before.hash : chainStart, run, version, body);
  });
  return [
    ...heads.flatMap(({ run, version, hash }) =>
      kept.has(hash) ? [] : `the record ${version} of ${run} is gone`,
    ),
    ...broken.map(({ run, version }) => `the chain of ${run} breaks at ${version}`),
    ...acknowledged.flatMap(({ guid, state }) =>
      state === "done" ? [] : `the acknowledged webhook ${guid} is ${state}`,
    ),
  ];
}

export function unfinished({ issues, threads }: Evidence): readonly string[] {
  return issues.flatMap(({ repository, number, name, result, source }) => {
    const thread = threads.find((one) => one.repository === repository && one.number === number);
    const state = (thread && stateOf(thread)) || "without a status";
    if (state !== "done") return `${repository}#${number} is ${state}`;
    const isRight = source.trim() === sourceOf(name, result).trim();
    return isRight ? [] : `${repository}#${number} is merged without its function`;
  });
}
