// What owners do to an installation, an organization or a repository as a whole.
import type { Outbox } from "./deliveries.ts";
import type { Scene } from "./events.ts";
import { accept, suspend, takeFrom, uninstall, unsuspend } from "./installations.ts";
import { rename, renameBranch, setArchived, transfer } from "./moving.ts";
import { notFound } from "./refusal.ts";
import type { Installation, Permissions, Repository, User } from "./store.ts";
import type { Advisory, World } from "./world.ts";

interface Stand {
  readonly world: World;
  readonly outbox: Outbox;
}

interface Finding {
  readonly act: (
    name: string,
    as: string | null,
    job: (scene: Scene) => Promise<void> | void,
  ) => Promise<void>;
  readonly repositoryOf: (name: string) => Repository;
  readonly userOf: (login: string) => User;
}

export function lifecycleOf(stand: Stand, { act, repositoryOf, userOf }: Finding) {
  const { store } = stand.world;
  const installed = (id: number): Installation => {
    const found = store.installations.get(id);
    if (found === undefined) throw notFound();
    return found;
  };
  const byOwner = (job: typeof suspend) => async (id: number) =>
    job(stand, installed(id), installed(id).account);
  return {
    suspend: byOwner(suspend),
    unsuspend: byOwner(unsuspend),
    uninstall: byOwner(uninstall),
    async setPermissions(id: number, permissions: Permissions): Promise<void> {
      accept(stand, installed(id), permissions, installed(id).account);
    },
    async takeFrom(id: number, name: string): Promise<void> {
      takeFrom(stand, installed(id), repositoryOf(name), installed(id).account);
    },
    /** Revokes every installation token. GitHub sends no webhook about it. */
    revokeTokens: async (): Promise<void> => store.tokens.clear(),
    /** Keeps apps out of an account, or lets them in with null. There is no webhook about it. */
    async restrict(login: string, restriction: Required<User>["restriction"]): Promise<void> {
      userOf(login).restriction = restriction;
    },
    publishAdvisory: (advisory: Advisory): void => void stand.world.advisories.push(advisory),
    renameRepository: (name: string, as: string, to: string) =>
      act(name, as, (scene) => rename(scene, to)),
    /** @param installation of the new owner, if one covers all of their repositories. */
    transferRepository: (name: string, to: string, installation?: number) =>
      act(name, null, (scene) => {
        const { repository } = scene;
        for (const one of store.installations.values()) {
          if (one.repositories.has(repository)) takeFrom(stand, one, repository, one.account);
        }
        if (installation !== undefined) installed(installation).repositories.add(repository);
        transfer(scene, userOf(to));
      }),
    setArchived: (name: string, archived: boolean) =>
      act(name, null, (scene) => setArchived(scene, archived)),
    disableIssues: (name: string) =>
      act(name, null, ({ repository }) => void (repository.hasIssues = false)),
    renameDefaultBranch: (name: string, to: string) =>
      act(name, null, (scene) => renameBranch(scene, scene.repository.defaultBranch, to)),
    renameBranch: (name: string, from: string, to: string) =>
      act(name, null, (scene) => renameBranch(scene, from, to)),
  };
}
