// How far the takeover of one repository has come. Each step is stored before the next begins.
import { z } from "zod";
import type { Instant } from "../../../core/kernel.ts";
import type { TakeoverStore } from "../../../engine/stores.ts";

/** Fields are stored, so they are never renamed. */
const schema = z.object({
  /** Names the journal: one that was deleted and begun again has another. */
  createdAt: z.number(),
  /**
   * - claiming: the ref may be claimed, and some of its runs may be imported
   * - imported: the runs are the App's; what no job handled is in `owed`
   * - done: that was carried out, too
   */
  step: z.enum(["claiming", "imported", "done"]),
  /** The accounts that jobs wrote as. */
  logins: z.array(z.string()),
  /** Issues with an open run that the App started. Jobs did not know it, whatever they handled. */
  ownIssues: z.array(z.number()),
  /** When the runs were imported. */
  at: z.number(),
  /** This and the following are as in the journal's state. */
  since: z.number(),
  handled: z.record(z.string(), z.number()),
  unsent: z.array(z.tuple([z.number(), z.string()])),
  /** Like `handled`, for what the takeover itself has yet to carry out. */
  owed: z.record(z.string(), z.number()),
});

export type TakeoverRecord = Readonly<z.output<typeof schema>>;

export function readTakeoverRecord(
  store: TakeoverStore,
  repository: number,
): TakeoverRecord | null {
  const json = store.read(repository);
  return json === null ? null : schema.parse(JSON.parse(json));
}

export const writeTakeoverRecord = (
  store: TakeoverStore,
  repository: number,
  record: TakeoverRecord,
): void => store.write(repository, JSON.stringify(record));

/** The time of a label in its webhook and in GitHub's list of events may differ by this much. */
const sameMs = 10_000;
/** GitHub's clock may be ahead of ours by this much. */
const skewMs = 60_000;

/**
 * Whether a job or the takeover has a command or label. A forged key cannot hide a later one.
 * @param key of a comment, or the `labelKey` of a label, which lacks its time.
 */
export function isHandledByTakeover(record: TakeoverRecord, key: string, at: Instant): boolean {
  if (at > record.at + skewMs) return false;
  const isSame = ([other, time]: readonly [string, Instant]): boolean =>
    key.endsWith(":") ? other.startsWith(key) && Math.abs(time - at) <= sameMs : other === key;
  return [record.handled, record.owed].some((keys) => Object.entries(keys).some(isSame));
}
