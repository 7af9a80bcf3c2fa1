// What people write on simulated issues, and the lists in which the real feed reads it.
import type { Api } from "../../../src/adapters/github/api/request.ts";
import type { GraphqlClient } from "../../../src/adapters/github/repository/pull-record.ts";
import type { AccessLevel } from "../../../src/core/command/table.ts";
import { assert, ok } from "../../../src/core/kernel.ts";
import { pullRecord } from "../descriptions.ts";
import type { Hub } from "../hub.ts";
import { minute, place, startMs, type Scene, type Trigger } from "./scene.ts";

/** What every simulated issue says. */
export const wording = { title: "Say right", body: "Every file should say right." };

export interface Person {
  readonly id: number;
  readonly login: string;
  readonly level: AccessLevel;
}

export const people = {
  maintainer: { id: 1, login: "maintainer", level: "write" },
  triager: { id: 2, login: "triager", level: "triage" },
  stranger: { id: 3, login: "stranger", level: "read" },
} as const satisfies Record<string, Person>;

interface Said {
  readonly id: number;
  readonly issue: number;
  readonly by: Person;
  readonly at: number;
}

export interface Command extends Said {
  /** What follows `/quorum`. */
  readonly words: string;
  readonly reactions: Set<string>;
  /** Each text that was sent as its reply, which a later answer may have replaced. */
  readonly answers: string[];
}

export interface Issues {
  /** Oldest first. */
  readonly commands: readonly Command[];
  label(issue: number, by: Person, name: string): Trigger;
  command(issue: number, by: Person, words: string): Trigger;
  closed(issue: number): Trigger;
  /** @param read sends one request. */
  client(read: <T>(answer: () => T) => Promise<T>): {
    readonly api: Api;
    readonly graph: GraphqlClient;
  };
}

/** In every ninth world, #1 blocks #7 for the first 20 minutes. */
export const blockedUntil = (seed: number): number => (seed % 9 === 4 ? startMs + 20 * minute : 0);

const iso = (at: number): string => `${new Date(at).toISOString().slice(0, 19)}Z`;
const userOf = ({ id, login }: Person) => ({ id, login, type: "User" });

export function openIssues({ time, weather, github, bug, seed }: Scene): Issues {
  const commands: (Command & { readonly shown: object })[] = [];
  const labels: (Said & { readonly name: string })[] = [];
  const closings: Said[] = [];
  const said = (issue: number, by: Person): Said => {
    return { id: 1 + commands.length + labels.length + closings.length, issue, by, at: time.now() };
  };
  const issueAt = (number: number) => {
    const times = [...commands, ...labels].flatMap((one) => (one.issue === number ? one.at : []));
    return {
      id: number,
      number,
      ...wording,
      user: userOf(people.maintainer),
      state: closings.some(({ issue }) => issue === number) ? "closed" : "open",
      labels: labels.flatMap(({ issue, name }) => (issue === number ? { name } : [])),
      updated_at: iso(Math.max(0, ...times)),
    };
  };
  const listed = <T extends Said>(all: readonly T[]): T[] =>
    all.filter(({ at }) => at + weather.lagMs <= time.now()).reverse();
  const events = () =>
    listed([...labels, ...closings].toSorted((a, b) => a.id - b.id)).map((one) => {
      const what =
        "name" in one ? { event: "labeled", label: { name: one.name } } : { event: "closed" };
      const about = { actor: userOf(one.by), issue: issueAt(one.issue) };
      return { id: one.id, created_at: iso(one.at), ...what, ...about };
    });
  const routes: Routes = {
    "/issues/comments": (asked) => pageOf(listed(commands), asked).map(({ shown }) => shown),
    ...pullRoutes(github, bug === "no permission check"),
    "/issues/{issue_number}/dependencies/blocked_by": (asked) =>
      asked["issue_number"] === 7 && time.now() < blockedUntil(seed)
        ? [{ ...issueAt(1), repository_url: `/${place.repository.owner}/${place.repository.name}` }]
        : [],
    "/contents/{path}": () => [],
    "/pulls/comments": () => [],
    "/issues/events": (asked) => pageOf(events(), asked),
    "/issues/{issue_number}": (asked) => issueAt(Number(asked["issue_number"])),
    "/issues/{issue_number}/events": (asked) =>
      events().filter(({ issue }) => issue.number === asked["issue_number"]),
  };
  return {
    commands,
    label(issue, by, name) {
      labels.push({ ...said(issue, by), name });
      const about = { issue: issueAt(issue), label: { name }, sender: userOf(by) };
      return { name: "issues", payload: { action: "labeled", ...about } };
    },
    command(issue, by, words) {
      const one = { ...said(issue, by), words, reactions: new Set<string>(), answers: [] };
      const shown = shownComment(one);
      commands.push({ ...one, shown });
      const about = { issue: issueAt(issue), comment: shown, sender: userOf(by) };
      return { name: "issue_comment", payload: { action: "created", ...about } };
    },
    closed(issue) {
      closings.push(said(issue, people.maintainer));
      const about = { issue: issueAt(issue), sender: userOf(people.maintainer) };
      return { name: "issues", payload: { action: "closed", ...about } };
    },
    client: (read) => clientOf(routes, read),
  };
}

const shownComment = ({ id, issue, by, at, words }: Command) => ({
  id,
  body: `/quorum ${words}`,
  user: userOf(by),
  issue_url: `/issues/${issue}`,
  created_at: iso(at),
  updated_at: iso(at),
});

type Routes = Readonly<Record<string, (parameters: Readonly<Record<string, unknown>>) => unknown>>;

const pageOf = <T>(all: readonly T[], { page, per_page: size }: Record<string, unknown>): T[] =>
  all.slice((Number(page) - 1) * Number(size), Number(page) * Number(size));

export const pullRoutes = (hub: Hub, mayAllWrite = false): Routes => ({
  "/pulls": () => hub.pulls.flatMap((one) => (one.versions ? pullRecord(hub, one) : [])),
  "/issues": (asked) => {
    const pulls = hub.pulls.flatMap((one) => (one.versions ? pullRecord(hub, one) : []));
    const newest = pulls.toSorted((a, b) => b.updated_at.localeCompare(a.updated_at));
    return pageOf(newest, asked).map((one) => ({ ...one, pull_request: {} }));
  },
  "/pulls/{pull_number}": (asked) =>
    hub.pulls.flatMap((one) =>
      one.number === asked["pull_number"] ? pullRecord(hub, one) : [],
    )[0],
  "/collaborators/{username}/permission"({ username }) {
    const user = Object.values(people).find(({ login }) => login === username);
    const permission = mayAllWrite || user?.level === "write" ? "write" : "read";
    return { permission, role_name: user?.level, user };
  },
});

export function clientOf(routes: Routes, read: Parameters<Issues["client"]>[0]) {
  const want: Api["want"] = ({ route, parameters = {}, shape }) => {
    const answer = routes[route.replace("GET /repos/{owner}/{repo}", "")];
    assert(answer !== undefined, `the simulation serves ${route}`);
    return read(() => shape.parse(answer(parameters)));
  };
  const api: Api = {
    repository: place.repository,
    want,
    call: async (call) => ok(await want(call)),
    list: want,
    isPermitted: () => Promise.resolve(true),
    listIfPermitted: want,
    fetch: () => Promise.reject(new Error("The feed downloads nothing")),
    wait: () => Promise.reject(new Error("The feed does not wait")),
    isShortOfWrites: () => false,
    token: () => Promise.resolve(""),
  };
  const graph: GraphqlClient = {
    read: ({ shape }) => read(() => ok(shape.parse({ issue: { lastEditedAt: null } }))),
    mutate: () => Promise.reject(new Error("The feed changes nothing")),
  };
  return { api, graph };
}
