// What people do to the forge beside its API: settings, pushes, and clicks as somebody.
import { randomBytes } from "node:crypto";
import {
  addApp,
  addRepository,
  addUser,
  renewApp,
  type AppDraft,
  type RepositoryDraft,
} from "./accounts.ts";
import { attach } from "./attachments.ts";
import {
  commitFiles,
  commitFolder,
  copyHistory,
  dropBranch,
  type CommitOrder,
  type Files,
} from "./content.ts";
import type { Delivery, Outbox } from "./deliveries.ts";
import type { Scene } from "./events.ts";
import { openForkPull, pushToFork } from "./forks.ts";
import { addInstallation } from "./installations.ts";
import {
  addComment,
  addLabels,
  closeIssue,
  editComment,
  editIssue,
  openIssue,
  removeLabel,
  reopenIssue,
  type IssueEdit,
} from "./issues.ts";
import { lifecycleOf } from "./lifecycle-admin.ts";
import { mergePull } from "./merging.ts";
import { deleteIssue, transferIssue } from "./moving.ts";
import { policyOf } from "./policy-admin.ts";
import type { Method } from "./policy.ts";
import {
  addReview,
  dismissReview,
  editPull,
  openPull,
  type PullDraft,
  type ReviewEvent,
} from "./pulls.ts";
import { addReaction } from "./reactions.ts";
import { notFound } from "./refusal.ts";
import { ciOf, threadsOf } from "./review-admin.ts";
import type { ApiRecord } from "./server.ts";
import {
  repositoryByName,
  userByLogin,
  type App,
  type Issue,
  type Level,
  type Permissions,
  type Pull,
  type Repository,
  type User,
} from "./store.ts";
import { makeWorkflowToken } from "./workflow-token.ts";
import { inTurn, type World } from "./world.ts";

interface AdminParts {
  readonly world: World;
  readonly outbox: Outbox;
  readonly root: string;
  readonly log: readonly ApiRecord[];
  settled(): Promise<void>;
  /** Keeps what is known now, where the forge is kept. */
  kept(): Promise<void>;
}

export type Admin = ReturnType<typeof makeAdmin>;

/** Repositories are named `owner/name`; `as` is the login of who acts. Unknown names throw 404. */
export function makeAdmin(parts: AdminParts) {
  const { world, outbox } = parts;
  const repositoryOf = (name: string): Repository => known(findRepository(world, name));
  const userOf = (login: string): User => known(userByLogin(world.store, login));
  const appOf = (slug: string): App =>
    known([...world.store.apps.values()].find((app) => app.slug === slug) ?? null);

  /** Does something in a repository as somebody, after what is already in progress there. */
  const act: Act = async (name, as, job) => {
    const repository = repositoryOf(name);
    const actor = { user: as === null ? repository.owner : userOf(as), app: null };
    const done = await inTurn(repository, async () => await job({ world, repository, actor }));
    await parts.kept();
    return done;
  };

  return {
    createUser: async (login: string, type: "User" | "Organization" = "User"): Promise<number> =>
      addUser(world, login, type).id,
    /** A token that acts as this user, for tests of people. */
    async createUserToken(login: string): Promise<string> {
      const text = `ghp_${randomBytes(18).toString("hex")}`;
      world.store.userTokens.set(text, userOf(login));
      return text;
    },
    /** A job's `GITHUB_TOKEN`; see makeWorkflowToken(). */
    createWorkflowToken: async (name: string, permissions: Permissions): Promise<string> =>
      makeWorkflowToken(world, repositoryOf(name), permissions).text,
    /** What GitHub does with a workflow's token when its job ends. */
    revokeToken: async (token: string): Promise<void> => void world.store.tokens.delete(token),
    createRepository: async (draft: RepositoryDraft): Promise<number> =>
      (await addRepository(world, parts.root, draft)).id,
    async createApp(draft: AppDraft): Promise<{ appId: number; privateKeyPem: string }> {
      const { app, privateKeyPem } = addApp(world, outbox, draft);
      return { appId: app.id, privateKeyPem };
    },
    /** Replaces a known app's webhook URL and key. @returns what createApp did. */
    async renewApp(
      slug: string,
      hook: Pick<AppDraft, "webhookUrl" | "webhookSecret">,
    ): Promise<{ appId: number; privateKeyPem: string }> {
      const app = appOf(slug);
      return { appId: app.id, privateKeyPem: renewApp(app, hook) };
    },
    install: async (slug: string, repositories: readonly string[]): Promise<number> =>
      addInstallation(parts, appOf(slug), repositories.map(repositoryOf)).id,
    ...lifecycleOf(parts, { act, repositoryOf, userOf }),
    async setPermission(name: string, login: string, level: Level): Promise<void> {
      repositoryOf(name).levels.set(userOf(login).id, level);
    },
    async addCollaborator(name: string, login: string, level: Level): Promise<void> {
      repositoryOf(name).levels.set(userOf(login).id, level);
    },
    ...contentOf(act),
    ...issuesOf(act),
    ...pullsOf(act),
    ...policyOf(act, pullOf),
    ...threadsOf(act, pullOf),
    ...ciOf(act),
    /** Every delivery, newest first. */
    deliveries: (): readonly Delivery[] => outbox.log(),
    /** Sends a delivery again under its old GUID. Throws 404 for an unknown one. */
    async redeliver(id: string): Promise<void> {
      const found = known(outbox.log().find((one) => one.id === id) ?? null);
      outbox.redeliver(found.app, id);
    },
    /** Every request to the API, oldest first. */
    requests: (): readonly ApiRecord[] => parts.log,
    /** Resolves when every delivery was sent and every CI job has ended. */
    settled: () => parts.settled(),
  };
}

type Act = <T>(
  name: string,
  as: string | null,
  job: (scene: Scene) => Promise<T> | T,
) => Promise<T>;

function contentOf(act: Act) {
  return {
    /**
     * Commits a folder or a set of files onto the default branch, as its owner.
     * @param source a folder's path, or paths with their texts. @returns the hash.
     */
    pushDirectory: (name: string, source: string | Files, message: string): Promise<string> =>
      act(name, null, (scene) => {
        const order = { branch: scene.repository.defaultBranch, message };
        return typeof source === "string"
          ? commitFolder(scene, order, source)
          : commitFiles(scene, order, source);
      }),
    /** Copies a history of a git repository on this machine; nothing changes there. */
    pushFromGit: (name: string, path: string, ref: string): Promise<string> =>
      act(name, null, (scene) => copyHistory(scene, path, ref)),
    pushCommit: (name: string, as: string, order: CommitOrder, files: Files): Promise<string> =>
      act(name, as, (scene) => commitFiles(scene, order, files)),
    deleteBranch: (name: string, as: string, branch: string): Promise<void> =>
      act(name, as, (scene) => dropBranch(scene, branch)),
  };
}

function issuesOf(act: Act) {
  return {
    createIssue: (
      name: string,
      as: string,
      draft: {
        readonly title: string;
        readonly body?: string | null;
        readonly labels?: readonly string[];
        readonly isFromTemplate?: boolean;
      },
    ): Promise<number> =>
      act(name, as, async (scene) => {
        return (await openIssue(scene, { body: null, labels: [], ...draft })).number;
      }),
    editIssue: (name: string, as: string, number: number, edit: IssueEdit): Promise<void> =>
      act(name, as, (scene) => editIssue(scene, issueOf(scene, number), edit)),
    closeIssue: (name: string, as: string, number: number): Promise<void> =>
      act(name, as, (scene) => closeIssue(scene, issueOf(scene, number), "completed")),
    reopenIssue: (name: string, as: string, number: number): Promise<void> =>
      act(name, as, (scene) => reopenIssue(scene, issueOf(scene, number))),
    deleteIssue: (name: string, as: string, number: number): Promise<void> =>
      act(name, as, (scene) => deleteIssue(scene, issueOf(scene, number))),
    /** @returns the issue's number where it is now. */
    transferIssue: (name: string, as: string, number: number, to: string): Promise<number> =>
      act(name, as, (scene) =>
        transferIssue(scene, issueOf(scene, number), known(findRepository(scene.world, to))),
      ),
    labelIssue: (name: string, as: string, number: number, ...labels: string[]): Promise<void> =>
      act(name, as, (scene) => addLabels(scene, issueOf(scene, number), labels)),
    unlabelIssue: (name: string, as: string, number: number, label: string): Promise<boolean> =>
      act(name, as, (scene) => removeLabel(scene, issueOf(scene, number), label)),
    /** @returns the comment's id. */
    comment: (name: string, as: string, number: number, body: string): Promise<number> =>
      act(name, as, (scene) => addComment(scene, issueOf(scene, number), body).id),
    react: (name: string, as: string, comment: number, content: string) =>
      act(name, as, (scene) => void addReaction(scene, comment, content)),
    /** What was written on an issue, oldest first. */
    comments: (name: string, number: number): Promise<readonly string[]> =>
      act(name, null, ({ repository }) =>
        [...repository.comments.values()]
          .filter((one) => one.issue.number === number)
          .map((one) => one.body),
      ),
    /** Uploads a file, as dropping it on an issue does. @returns its address. */
    attach: (name: string, fileName: string, bytes: Uint8Array): Promise<string> =>
      act(name, null, ({ world, repository }) => attach(world, repository, fileName, bytes)),
    detach: (name: string, address: string): Promise<void> =>
      act(
        name,
        null,
        (scene) => void scene.repository.attachments?.delete(new URL(address).pathname),
      ),
    editComment: (name: string, as: string, comment: number, body: string): Promise<void> =>
      act(name, as, (scene) =>
        editComment(scene, known(scene.repository.comments.get(comment) ?? null), body),
      ),
  };
}

function pullsOf(act: Act) {
  return {
    openPull: (
      name: string,
      as: string,
      draft: Pick<PullDraft, "title" | "head" | "base"> & Partial<PullDraft>,
    ): Promise<number> =>
      act(name, as, async (scene) => {
        const pull = await openPull(scene, { body: null, draft: false, ...draft });
        return pull.issue.number;
      }),
    openForkPull: (name: string, as: string, title: string, files: Files): Promise<number> =>
      act(name, as, (scene) => openForkPull(scene, title, files)),
    pushToFork: (name: string, as: string, number: number, files: Files): Promise<string> =>
      act(name, as, (scene) => pushToFork(scene, pullOf(scene, number), files)),
    /** @returns the review's id. */
    review: (
      name: string,
      as: string,
      number: number,
      event: ReviewEvent,
      body = "",
    ): Promise<number> =>
      act(name, as, (scene) => addReview(scene, pullOf(scene, number), event, body).id),
    dismissReview: (name: string, as: string, number: number, review: number): Promise<void> =>
      act(name, as, (scene) => {
        const pull = pullOf(scene, number);
        dismissReview(scene, pull, known(pull.reviews.find((one) => one.id === review) ?? null));
      }),
    editPull: (name: string, as: string, number: number, edit: Parameters<typeof editPull>[2]) =>
      act(name, as, (scene) => editPull(scene, pullOf(scene, number), edit)),
    closePull: (name: string, as: string, number: number): Promise<void> =>
      act(name, as, (scene) => closeIssue(scene, pullOf(scene, number).issue, null)),
    mergePull: (
      name: string,
      as: string,
      number: number,
      method: Method = "merge",
    ): Promise<string> =>
      act(name, as, (scene) =>
        mergePull(scene, pullOf(scene, number), { method, sha: null, title: null, message: null }),
      ),
  };
}

function known<T>(found: T | null): T {
  if (found === null) throw notFound();
  return found;
}

const issueOf = (scene: Scene, number: number): Issue =>
  known(scene.repository.issues.get(number) ?? null);

const pullOf = (scene: Scene, number: number): Pull => known(issueOf(scene, number).pull);

/** `owner/name`, or null. */
export function findRepository(world: World, name: string): Repository | null {
  const [owner = "", rest = ""] = name.split("/");
  return repositoryByName(world.store, owner, rest);
}
