// Welcomes newly installed repositories one at a time, with the writes that runs leave unused.
import { z } from "zod";
import type { RepositoryRef } from "../../core/run/names.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { everything, type Share } from "../../engine/share.ts";
import type { WelcomeStore } from "../../engine/welcome-store.ts";
import { accountName } from "./accounts.ts";
import { grants, lacking } from "./api/registration.ts";
import type { Api } from "./api/request.ts";
import type { Identity } from "./repository/comments.ts";
import type { TriggerContext } from "./trigger/start.ts";
import { againAt } from "./webhook/dispatch.ts";
import type { Event } from "./webhook/probot.ts";
import { welcome } from "./welcome.ts";

interface Parts {
  readonly store: WelcomeStore;
  readonly context: TriggerContext;
  readonly log: Log;
  readonly share?: Share;
  api(ref: RepositoryRef): Api;
  identity(): Promise<Identity>;
  /** Whether a few writes to this repository would be in nobody's way now. */
  mayWrite(ref: RepositoryRef): boolean;
}

interface Welcomes {
  /** Queues the repositories that a webhook adds. Throws when they cannot be stored. */
  heard(event: Event): void;
  start(): void;
  /** Resolves when no repository is being worked on. */
  stop(): Promise<void>;
}

/** Whoever adds more at once does not want an issue in each. */
const issuesMax = 5;
const pauseMs = 5000;
/** After a crash, a read may not show the last write any sooner. */
const quietMs = 60_000;

const repositories = z.array(z.object({ id: z.number(), name: z.string() })).default([]);
const addedShape = z.object({
  action: z.enum(["created", "added"]),
  installation: grants.extend({ id: z.number(), account: accountName }),
  repository_selection: z.string().optional(),
  repositories,
  repositories_added: repositories,
});

const waitingShape = z.object({
  ref: z.object({ installation: z.number(), id: z.number(), owner: z.string(), name: z.string() }),
  withIssue: z.boolean(),
  lacks: z.array(z.string()),
  tries: z.number(),
  dueAt: z.number(),
});
type Waiting = z.output<typeof waitingShape>;

function addedBy({ name, payload }: Event): readonly Waiting[] {
  const event = name.startsWith("installation") ? addedShape.safeParse(payload).data : undefined;
  if (event === undefined) return [];
  const { id: installation, account: owner } = event.installation;
  const all = [...event.repositories, ...event.repositories_added];
  // An installation on all repositories also gets each one that is created or forked later.
  const isChosen = event.action === "created" || event.repository_selection !== "all";
  const wish = {
    withIssue: isChosen && all.length <= issuesMax,
    lacks: lacking(event.installation),
  };
  return all.map((one) => ({ ref: { installation, owner, ...one }, ...wish, tries: 0, dueAt: 0 }));
}

export function makeWelcomes(parts: Parts): Welcomes {
  const { store, context, log } = parts;
  const { clock } = context;
  const waiting = () => store.waiting().map((json) => waitingShape.parse(JSON.parse(json)));
  const put = (all: readonly Waiting[]): void =>
    store.put(all.map((one) => [one.ref.id, JSON.stringify(one)]));
  let current = Promise.resolve();
  let cancel: (() => void) | null = null;
  let isStarted = false;

  const attempt = async (one: Waiting): Promise<void> => {
    const { ref } = one;
    const [tries, repository] = [one.tries + 1, `${ref.owner}/${ref.name}`];
    put([{ ...one, tries, dueAt: clock.now() + quietMs }]);
    try {
      const result = await welcome(parts.api(ref), context, await parts.identity(), one);
      store.end(ref.id, result === "welcomed");
      log.info({ repository, result }, "repository added");
    } catch (error) {
      const dueAt = againAt(tries, error, clock.now());
      if (dueAt === null) store.end(ref.id, false);
      else put([{ ...one, tries, dueAt }]);
      const fields = { repository, because: causeOf(error), willRetry: dueAt !== null };
      log.warn(fields, "labels or welcome issue not created");
    }
  };

  const step = async (): Promise<void> => {
    const due = waiting().filter((one) => one.dueAt <= clock.now() && parts.mayWrite(one.ref));
    const next = due.find((one) => one.withIssue) ?? due[0];
    if (next && isStarted) await attempt(next);
    if (store.waiting().length > 0) plan();
  };

  /** The first pause also lets GitHub's replicas learn of the installation. */
  const plan = (): void => {
    if (!isStarted) return;
    cancel ??= clock.at(clock.now() + pauseMs, () => {
      cancel = null;
      current = current
        .then(() => (parts.share ?? everything).ifOwned(0, step))
        .catch((error: unknown) => {
          log.warn({ because: causeOf(error) }, "new repositories wait: their list cannot be used");
        });
    });
  };

  return {
    heard(event) {
      const added = addedBy(event);
      if (added.length === 0) return;
      // A write for one that waits already may just have been made.
      const known = new Map(waiting().map((one) => [one.ref.id, one.dueAt]));
      put(added.map((one) => ({ ...one, dueAt: known.get(one.ref.id) ?? 0 })));
      plan();
    },
    start() {
      isStarted = true;
      plan();
    },
    async stop() {
      isStarted = false;
      cancel?.();
      await current;
    },
  };
}
