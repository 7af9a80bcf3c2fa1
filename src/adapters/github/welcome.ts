// Welcomes newly installed repositories with labels and a welcome issue, one at a time and with the
// writes that runs leave unused.
import { z } from "zod";
import { noRules } from "../../core/ci/branch-rules.ts";
import { otherSystems } from "../../core/ci/what-counts-as-ci.ts";
import { settingsPaths } from "../../core/config/file.ts";
import { guideNotes } from "../../core/context/agents-md-instructions.ts";
import { no, ok } from "../../core/kernel.ts";
import { welcomeMarkdown, welcomeTitle, type WelcomeFindings } from "../../core/report/welcome.ts";
import { runId, type RepositoryRef } from "../../core/run/names.ts";
import { testCandidates } from "../../core/verify/test-command-order.ts";
import { retryUntilLoaded } from "../../engine/journal/fold.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { ifLasting } from "../../engine/ports.ts";
import type { RepositoryShare, WelcomeStore } from "../../engine/stores.ts";
import { accountName } from "./accounts.ts";
import { retryError, shortMessage } from "./api/errors.ts";
import { grantsShape, missingGrants } from "./api/registration-check.ts";
import type { Api } from "./api/request.ts";
import { repositoryShape } from "./api/tokens.ts";
import type { BotIdentity } from "./repository/comments.ts";
import { readBase, type TriggerContext } from "./trigger/start.ts";
import { branchesOf, readRunRules } from "./trigger/terms.ts";
import { ciRoute } from "./trigger/workflow-filters.ts";
import { nextDeliveryTryAt } from "./webhook/dispatch.ts";
import {
  checkLabel,
  type Labels,
  type RepositoryPlace,
  type WebhookEvent,
} from "./webhook/payload.ts";

interface Parts {
  readonly store: WelcomeStore;
  readonly context: TriggerContext;
  readonly log: Log;
  readonly share: RepositoryShare;
  identity(): Promise<BotIdentity>;
  /** Whether a few writes to this repository would be in nobody's way now. */
  mayWrite(ref: RepositoryRef): boolean;
}

/** Whoever adds more at once does not want an issue in each. */
const issuesMax = 5;
const pauseMs = 5000;
/** After a crash, a read may not show the last write any sooner. */
const quietMs = 60_000;

const repositoriesShape = z.array(z.object({ id: z.number(), name: z.string() })).default([]);
const addedShape = z.object({
  action: z.enum(["created", "added"]),
  installation: grantsShape.extend({ id: z.number(), account: accountName }),
  repository_selection: z.string().optional(),
  repositories: repositoriesShape,
  repositories_added: repositoriesShape,
});

const waitingShape = z.object({
  ref: z.object({ installation: z.number(), id: z.number(), owner: z.string(), name: z.string() }),
  withIssue: z.boolean(),
  /** The permissions and events that the installation lacks. */
  lacks: z.array(z.string()),
  tries: z.number(),
  dueAt: z.number(),
});
type QueuedWelcome = z.output<typeof waitingShape>;

function repositoriesAddedBy({ name, payload }: WebhookEvent): readonly QueuedWelcome[] {
  const event = name.startsWith("installation") ? addedShape.safeParse(payload).data : undefined;
  if (event === undefined) return [];
  const { id: installation, account: owner } = event.installation;
  const all = [...event.repositories, ...event.repositories_added];
  // An installation on all repositories also gets each one that is created or forked later.
  const isChosen = event.action === "created" || event.repository_selection !== "all";
  const wish = {
    withIssue: isChosen && all.length <= issuesMax,
    lacks: missingGrants(event.installation),
  };
  return all.map((one) => ({ ref: { installation, owner, ...one }, ...wish, tries: 0, dueAt: 0 }));
}

export function makeWelcomes(parts: Parts) {
  const { store, context, log } = parts;
  const { clock } = context;
  const waiting = () => store.waiting().map((json) => waitingShape.parse(JSON.parse(json)));
  const put = (all: readonly QueuedWelcome[]): void =>
    store.put(all.map((one) => [one.ref.id, JSON.stringify(one)]));
  let current = Promise.resolve();
  let cancel: (() => void) | null = null;
  let isStarted = false;

  const attempt = async (one: QueuedWelcome): Promise<void> => {
    const { ref } = one;
    const [tries, repository] = [one.tries + 1, `${ref.owner}/${ref.name}`];
    put([{ ...one, tries, dueAt: clock.now() + quietMs }]);
    try {
      const result = await welcomeRepository(context, await parts.identity(), one);
      store.end(ref.id, result === "welcomed");
      log.info({ repository, result }, "repository added");
    } catch (error) {
      const dueAt = nextDeliveryTryAt(tries, error, clock.now());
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
        .then(() => parts.share.ifOwned(0, step))
        .catch((error: unknown) => {
          log.warn({ because: causeOf(error) }, "new repositories wait: their list cannot be used");
        });
    });
  };

  return {
    /** Queues the repositories that a webhook adds. Throws when they cannot be stored. */
    heard(event: WebhookEvent) {
      const added = repositoriesAddedBy(event);
      if (added.length === 0) return;
      // A repository that is queued already keeps its time, because a write to it may be under way.
      const known = new Map(waiting().map((one) => [one.ref.id, one.dueAt]));
      put(added.map((one) => ({ ...one, dueAt: known.get(one.ref.id) ?? 0 })));
      plan();
    },
    start() {
      isStarted = true;
      plan();
    },
    /** Resolves when no repository is being worked on. */
    async stop() {
      isStarted = false;
      cancel?.();
      await current;
    },
  };
}

const marker = "<!-- quorum:welcome -->";
const describedShape = repositoryShape.extend({ has_issues: z.boolean() });
const issueShape = z.object({
  body: z.string().nullish(),
  user: z.object({ login: z.string() }).nullable(),
});

/** Creates the labels and, if wished, the issue. Safe to repeat. Throws OutsideError. */
async function welcomeRepository(
  context: TriggerContext,
  { login }: BotIdentity,
  { ref, withIssue, lacks }: QueuedWelcome,
): Promise<"archived" | "issues are disabled" | "labels only" | "welcomed"> {
  const api = context.api(ref);
  const found = await api.want({
    route: "GET /repos/{owner}/{repo}",
    phase: "issues",
    doing: "reading a new repository",
    shape: describedShape,
  });
  if (found.archived === true) return "archived";
  if (!found.has_issues) return "issues are disabled";
  await createLabels(api, context.labels);
  if (!withIssue) return "labels only";
  const earlier = await api.list({
    route: "GET /repos/{owner}/{repo}/issues",
    phase: "issues",
    doing: "looking for the welcome issue",
    parameters: { state: "all", creator: login },
    shape: z.array(issueShape),
  });
  if (earlier.some((one) => one.user?.login === login && one.body?.includes(marker))) {
    return "welcomed";
  }
  const place = { repository: api.repository, defaultBranch: found.default_branch };
  const findings = await inspectRepository(context, place).catch(
    ifLasting(({ message }) => no(message)),
  );
  const text = welcomeMarkdown(findings, lacks, context.labels);
  await api.want({
    route: "POST /repos/{owner}/{repo}/issues",
    phase: "issues",
    doing: "opening the welcome issue",
    parameters: { title: welcomeTitle, body: `${text}\n\n${marker}` },
    shape: z.object({ number: z.number() }),
  });
  return "welcomed";
}

// What a run would find in a repository, from reads alone: no code is run and no model is called.

async function inspectRepository(
  context: TriggerContext,
  place: RepositoryPlace,
): Promise<WelcomeFindings> {
  const { repository: ref, defaultBranch: branch } = place;
  const repository = context.repository(ref);
  const base = await readBase(repository, branch);
  if (!base.ok) return base;
  const { head, tree, config, notes = [] } = base.value;
  const run = runId(ref, 1, "0000");
  return ok({
    branch,
    config,
    settingsPath:
      [...tree.keys()].find((path) => settingsPaths.some((one) => one === path)) ?? null,
    notes: [...notes, ...guideNotes(tree, config)],
    test: testCandidates(tree, config)[0] ?? null,
    hasSandbox: (await retryUntilLoaded(() => context.runs.terms(config))).sandboxed,
    ciRoute: ciRoute(tree, config, branchesOf(branch, { run, config })),
    otherCi: otherSystems(await context.recentChecks(ref, head), [...tree.keys()]),
    rules: (await readRunRules(repository, branch, { run, config })) ?? {
      base: noRules,
      own: noRules,
    },
  });
}

const labelStyles = {
  plan: { color: "5319e7", description: "Quorum posts a plan and waits for approval" },
  auto: { color: "0e8a16", description: "Quorum works on this without waiting for approval" },
  check: {
    color: "1d76db",
    description: "Quorum checks what this pull request changes for callers",
  },
} as const;

const labelShape = z.object({ name: z.string() });

/** Creates the missing labels; one that exists in any letter case stays. Throws OutsideError. */
export async function createLabels(api: Api, labels: Labels): Promise<void> {
  const list = async (): Promise<readonly string[]> => {
    const all = await api.list({
      route: "GET /repos/{owner}/{repo}/labels",
      phase: "issues",
      doing: "looking for Quorum's labels",
      shape: z.array(labelShape),
    });
    return all.map(({ name }) => name.toLowerCase());
  };
  const existing = await list();
  for (const mode of ["plan", "auto", "check"] as const) {
    const name = mode === "check" ? checkLabel : labels[mode];
    if (existing.includes(name.toLowerCase())) continue;
    const made = await api.call({
      route: "POST /repos/{owner}/{repo}/labels",
      phase: "issues",
      doing: `creating the label ${name}`,
      parameters: { name, ...labelStyles[mode] },
      shape: labelShape,
      expected: [422],
    });
    // GitHub answers alike to a label that exists already, and to one that it does not take.
    if (!made.ok && !(await list()).includes(name.toLowerCase()))
      throw retryError(`GitHub refused the label ${name} (${shortMessage(made.error.message)}).`);
  }
}
