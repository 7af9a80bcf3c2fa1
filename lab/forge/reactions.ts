// Reactions to issues and comments. They cause no webhook and change no `updated_at`.
import type { JsonObject } from "./json.ts";
import type { Actor, Repository, User } from "./store.ts";
import { id, type World } from "./world.ts";

export const contents = ["+1", "-1", "laugh", "confused", "heart", "hooray", "rocket", "eyes"];

export interface Reaction {
  readonly id: number;
  readonly user: User;
  readonly content: string;
  readonly createdAt: number;
}

/** By the id of an issue or comment. A forge that resumes has forgotten them. */
const stored = new WeakMap<Repository, Map<number, readonly Reaction[]>>();

export const reactionsTo = (repository: Repository, subject: number): readonly Reaction[] =>
  stored.get(repository)?.get(subject) ?? [];

interface Scene {
  readonly world: World;
  readonly repository: Repository;
  readonly actor: Actor;
}

/** An account has one of each kind. Source: GitHub docs, "Create reaction for an issue". */
export function addReaction({ world, repository, actor }: Scene, subject: number, content: string) {
  const all = reactionsTo(repository, subject);
  const known = all.find((one) => one.user.id === actor.user.id && one.content === content);
  if (known) return { reaction: known, isNew: false };
  const reaction = { id: id(world), user: actor.user, content, createdAt: world.now() };
  const bySubject = stored.get(repository) ?? new Map<number, readonly Reaction[]>();
  stored.set(repository, bySubject.set(subject, [...all, reaction]));
  return { reaction, isNew: true };
}

/** "reaction-rollup". */
export function presentRollup(repository: Repository, subject: number, url: string): JsonObject {
  const all = reactionsTo(repository, subject);
  const counts = contents.map((one) => [one, all.filter(({ content }) => content === one).length]);
  return { url: `${url}/reactions`, total_count: all.length, ...Object.fromEntries(counts) };
}
