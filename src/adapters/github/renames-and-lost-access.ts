// Keeps runs in step with their repository: its name, its installation, access to it, and the
// name of the base branch. Webhooks only prompt a check; what counts is what GitHub shows then.
import { z } from "zod";
import { no, ok, type Result } from "../../core/kernel.ts";
import { accessKey } from "../../core/run/failed-action-retries.ts";
import { isOwnBranch, type RepositoryRef } from "../../core/run/names.ts";
import { makeSharedReads } from "../../engine/limits/queues.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import type { Clock, OutsideError, Repository } from "../../engine/ports.ts";
import type { AsApp } from "./api/app.ts";
import type { RepositoryAddresses } from "./api/clients.ts";
import { Denied, retryError } from "./api/errors.ts";
import type { Api } from "./api/request.ts";
import type { Runs } from "./runs-port.ts";
import type { RepositoryPlace } from "./webhook/payload.ts";

interface Parts {
  readonly asApp: Pick<AsApp, "locate">;
  readonly places: RepositoryAddresses;
  readonly runs: Runs;
  readonly clock: Clock;
  readonly log: Log;
  api(ref: RepositoryRef): Api;
}

export type Lifecycle = ReturnType<typeof makeLifecycle>;

/**
 * Repositories in one sweep. Each costs two requests of the app's own limit, which tokens need too.
 */
const sweptMax = 50;

export function makeLifecycle(parts: Parts) {
  const { places, runs, log } = parts;
  const share = makeSharedReads<Result<RepositoryPlace, Denied>>();
  const locate = (ref: RepositoryRef) => share(String(ref.id), () => locateOrBlock(parts, ref));

  const checkOne = async (ref: RepositoryRef): Promise<void> => {
    const found = await locate(ref);
    if (!found.ok) return;
    const live = runs.live(ref.id);
    for (const base of new Set(live.map((run) => run.base))) {
      if (base !== found.value.defaultBranch) await followRename(parts, ref, base);
    }
    for (const { issue, isStalled } of live) {
      if (isStalled) runs.wake({ repositoryId: ref.id, issue });
    }
  };

  const checkAll = async (refs: readonly RepositoryRef[]): Promise<void> => {
    for (const ref of refs) {
      await checkOne(ref).catch((error: unknown) => {
        log.warn({ repository: ref.id, because: causeOf(error) }, "repository not checked");
      });
    }
  };

  const liveRepositories = (): readonly RepositoryRef[] => {
    const refs = runs.live().map((run) => places.current(run.repository));
    return [...new Map(refs.map((one) => [one.id, one])).values()];
  };
  let lastSwept = 0;

  return {
    /** Checks the repositories that have live runs and match the filter. Never throws. */
    check: (wanted: (ref: RepositoryRef) => boolean) => checkAll(liveRepositories().filter(wanted)),
    /** Checks some of them, and others the next time. Never throws. */
    sweep() {
      const all = liveRepositories().toSorted((a, b) => a.id - b.id);
      const from = Math.max(
        0,
        all.findIndex(({ id }) => id > lastSwept),
      );
      const next = [...all.slice(from), ...all.slice(0, from)].slice(0, sweptMax);
      lastSwept = next.at(-1)?.id ?? 0;
      return checkAll(next);
    },
    /** Why a request to this address was refused; null when the repository is accessible there. */
    async explain(ref: RepositoryRef): Promise<OutsideError | null> {
      const found = await locate(ref);
      if (!found.ok) return found.error;
      const { installation, owner, name } = found.value.repository;
      if (installation === ref.installation && owner === ref.owner && name === ref.name)
        return null;
      return restartError(
        `The repository is now ${owner}/${name} in installation ${installation}.`,
      );
    },
    /** The same repository, whose missing base branch is first checked for a rename. */
    following: (ref: RepositoryRef, repository: Repository): Repository => ({
      ...repository,
      async head(branch) {
        const head = await repository.head(branch);
        const name = head === null ? await followRename(parts, ref, branch) : branch;
        if (name === branch) return head;
        throw restartError(`The branch ${branch} was renamed to ${name}.`);
      },
    }),
  };
}

/** The whole action starts over, because what it has read may be about the old name. */
const restartError = (what: string): OutsideError => retryError(what, 1000);

/** Without access, every run of the repository is blocked, so that none calls a model in vain. */
async function locateOrBlock(
  parts: Parts,
  ref: RepositoryRef,
): Promise<Result<RepositoryPlace, Denied>> {
  const { asApp, places, runs, clock, log } = parts;
  try {
    const found = await asApp.locate(places.current(ref));
    places.learn(found.repository);
    return ok(found);
  } catch (error) {
    if (!(error instanceof Denied)) throw error;
    const { message: because, outcome, retryAfterMs, lasting } = error;
    for (const { id } of runs.live(ref.id).filter((run) => run.isWorking)) {
      log.warn({ run: id, repository: `${ref.owner}/${ref.name}`, because }, "access lost");
      const failure = { key: accessKey, because, outcome, retryAfterMs, lasting };
      await runs.tell(id, { kind: "actionFailed", at: clock.now(), ...failure });
    }
    return no(error);
  }
}

/**
 * Tells the runs that are based on a branch if it was renamed. GitHub redirects the old name.
 * @returns the branch's name now.
 */
async function followRename(parts: Parts, ref: RepositoryRef, from: string): Promise<string> {
  if (from.startsWith("quorum/") || isOwnBranch(from)) return from;
  const found = await parts.api(ref).call({
    route: "GET /repos/{owner}/{repo}/branches/{branch}",
    doing: `checking whether the branch ${from} was renamed`,
    parameters: { branch: from },
    shape: z.object({ name: z.string() }),
    expected: [404],
  });
  if (!found.ok || found.value.name === from) return from;
  const to = found.value.name;
  for (const { id } of parts.runs.live(ref.id).filter((run) => run.base === from)) {
    await parts.runs.tell(id, { kind: "baseRenamed", at: parts.clock.now(), to });
  }
  return to;
}
