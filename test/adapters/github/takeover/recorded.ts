// A golden journal as the App would find it in a ref.
import type {
  ImportTerms,
  RunEvents,
} from "../../../../src/adapters/github/takeover/validate-runs.ts";
import { storedEventsOf } from "../../../golden/golden.ts";

export function recorded(name: string) {
  const [started, ...rest] = storedEventsOf(name);
  if (started?.kind !== "started" || !started.repository) throw new Error(`no run in ${name}`);
  const { repository, pace } = started;
  const events: RunEvents = [started, ...rest];
  const url = "https://github.example/octo/hello";
  const terms: ImportTerms = { repository, pace, url, pushUnverified: true, now: Infinity };
  return { started, events, terms };
}
