// A golden journal as the App would find it in a ref.
import type { Events, Terms } from "../../../../src/adapters/github/takeover/vet.ts";
import { eventsOf } from "../../../golden/golden.ts";

export function recorded(name: string) {
  const [started, ...rest] = eventsOf(name);
  if (started?.kind !== "started" || !started.repository) throw new Error(`no run in ${name}`);
  const { repository, pace } = started;
  const events: Events = [started, ...rest];
  const url = "https://github.example/octo/hello";
  const terms: Terms = { repository, pace, url, pushUnverified: true, now: Infinity };
  return { started, events, terms };
}
