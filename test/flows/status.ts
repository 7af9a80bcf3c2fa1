// Lets flows wait for the status comment to show a state of the run, without quoting its words.
import { asksOf, headlineSentence, type headlineOf } from "../../src/core/report/headline.ts";
import { sentence } from "../../src/core/report/markdown.ts";
import { unitWait } from "../../src/core/report/waits.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Reader } from "./reader.ts";
import { until } from "../until.ts";

const leadOf = (state: ReturnType<typeof headlineOf>["state"]): string => `${state} ·`;

/** How the status line begins. The compiler reports a state that is renamed. */
export const states = {
  ready: leadOf("ready for review"),
  needsPerson: leadOf("needs a person"),
  stopped: leadOf("stopped"),
  done: leadOf("done"),
};

/** The text that is due for a run, or none while the run is not in the awaited state. */
type Due = (run: Run) => string | false | undefined;

/** The first thing that a person is asked to do, after its reason. */
export function firstAskOf(run: Run): string | undefined {
  const [first] = asksOf(run);
  return first?.because ? `${sentence(first.because, 600)} ${first.ask}` : first?.ask;
}

export const blockedBy =
  (named: string): Due =>
  (run) =>
    run.phase.kind === "blocked" && run.phase.cause.includes(named) && headlineSentence(run, 1200);

export const unitBlocked: Due = (run) =>
  run.units.some(({ phase }) => phase.kind === "blocked") && firstAskOf(run);

export const unitQueued: Due = (run) => {
  const i = run.units.findIndex(({ deferred }) => deferred?.queued);
  return i >= 0 && unitWait(run, i).words;
};

interface Watched extends Pick<Reader, "status"> {
  run(issue: number): Run | null;
  /** Present under a virtual clock. */
  within?(limitMs: number, so: () => Promise<boolean>): Promise<void>;
}

/** Waits until the status comment has the text that is due. @returns the comment. */
export async function shows(s: Watched, issue: number, dueFor: Due): Promise<string> {
  let body = "";
  async function isShown(): Promise<boolean> {
    body = (await s.status(issue))?.body ?? "";
    const run = s.run(issue);
    const due = run && dueFor(run);
    return !!due && body.includes(due);
  }
  await (s.within?.(60 * 60_000, isShown) ?? until(`#${issue} shows its state`, isShown)).catch(
    (cause: unknown) => Promise.reject(new Error(`the state is not in: ${body}`, { cause })),
  );
  return body;
}
