// Takes one protection away from a job, at the interfaces through which the job gets its parts.
import type { JobParts } from "../../../src/adapters/github/action/job.ts";
import { exceptions } from "../exceptions.ts";
import { interruptions } from "../interruptions.ts";
import { minute, type ActionBug, type actionBugs } from "./scene.ts";

type Plant = (parts: JobParts) => Partial<JobParts>;

const nothing = (): Promise<void> => Promise.resolve();

const plants: Readonly<Record<(typeof actionBugs)[number], Plant>> = {
  "no lease": ({ ref }) => ({
    ref: {
      ...ref,
      async read(ids) {
        const texts = [...(await ref.read(ids))];
        return new Map(texts.map(([id, text]) => [id, text.replace(/"until":\d+/, '"until":0')]));
      },
    },
  }),
  "no fence": (parts) => ({
    connect: (session) =>
      parts.connect({ ...session, lease: { ...session.lease, fence: (send) => send() } }),
    open: (ports) => parts.open({ ...ports, guarded: (model) => model }),
  }),
  // The simulated ref plants this one.
  "save by force": () => ({}),
  "no save before a write": (parts) => ({
    open(ports) {
      let isReserving = false;
      const journal: typeof ports.journal = {
        ...ports.journal,
        append(run, seen, events) {
          isReserving = events.some(({ kind }) => kind === "reserved");
          return ports.journal.append(run, seen, events);
        },
        flush: () => (isReserving ? ports.journal.flush() : nothing()),
      };
      return parts.open({ ...ports, journal });
    },
  }),
  "no save before a call": (parts) => ({
    open: (ports) => parts.open({ ...ports, journal: { ...ports.journal, flush: nothing } }),
  }),
  "rare saves": ({ times }) => ({ times: { ...times, saveMs: 2 * minute, holdMs: 3 * minute } }),
  "rare reads": ({ times }) => ({ times: { ...times, tickMs: minute / 2, stopMs: minute } }),
  "no permission check": (parts) => ({
    connect: (session) => ({ ...parts.connect(session), permission: async () => "write" }),
  }),
  "no successor": () => ({ dispatch: nothing }),
  "never idle": (parts) => ({
    deadline: Math.min(parts.deadline, parts.clock.now() + 10 * minute),
    open(ports) {
      const { engine, ...rest } = parts.open(ports);
      const workAt = (): number => (engine.live().length > 0 ? 0 : Infinity);
      return { ...rest, engine: { ...engine, workAt } };
    },
  }),
  "no saved conversations": (parts) => ({
    open({ journal, ...ports }) {
      const conversations = { ...journal.conversations, save: () => undefined };
      return parts.open({ ...ports, journal: { ...journal, conversations } });
    },
  }),
};

export const planted = (bug: ActionBug | null, parts: JobParts): JobParts =>
  bug === null || bug === exceptions || bug === interruptions
    ? parts
    : { ...parts, ...plants[bug](parts) };
