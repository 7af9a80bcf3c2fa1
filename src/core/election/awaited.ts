// Tells that an election is still open without deciding it again, which most of reading a journal
// would otherwise be.
import { today, type Election, type Observation, type Sampled } from "./election.ts";
import { open, type Open } from "./task.ts";

/** A part of what each election waits for. */
const awaited = new WeakMap<Election, Open>();

export const noteAwaited = (election: Election, result: Open): void =>
  void awaited.set(election, result);

/**
 * Whether the entry leaves others of its batch outstanding: no step of an election ends before its
 * whole batch has arrived. A spoiled sample may shorten its batch, so false is returned for it.
 * @param after the election with the entry.
 */
export function isMidBatch(
  before: Election,
  entry: Sampled | Observation,
  after: Election,
): boolean {
  const { tasks, observing } = awaited.get(before) ?? open([]);
  if ("role" in entry) {
    const isPeer = (one: (typeof tasks)[number]) =>
      one.role === entry.role && one.round === entry.round;
    const rest = tasks.filter((one) => !isPeer(one) || one.n !== entry.n);
    if (entry.answer.kind === "spoiled" || rest.length === tasks.length) return false;
    if (!rest.some(isPeer)) return false;
    noteAwaited(after, open(rest));
    return true;
  }
  const rest = observing.filter(({ version }) => (version?.key ?? today) !== entry.of);
  if (rest.length === 0 || rest.length === observing.length) return false;
  noteAwaited(after, open([], rest));
  return true;
}
