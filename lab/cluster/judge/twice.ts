// Nothing is done twice on GitHub, and nothing by two workers at the same time.
import { shardOf } from "../../../src/adapters/postgres/schema.ts";
import { bot, isStatus, pullsFor } from "../../month/threads.ts";
import type { Evidence } from "../evidence.ts";

/** The second of each group that has several. */
const repeated = <T>(all: readonly T[], keyOf: (one: T) => unknown): readonly T[] =>
  [...Map.groupBy(all, keyOf).values()].flatMap((same) => same.slice(1, 2));

/** Each issue is one unit: a branch and a pull request for that, and one each for the run. */
export function twice({ threads, repositories }: Evidence): readonly string[] {
  const inThreads = threads.flatMap((thread) => {
    const name = `${thread.repository}#${thread.number}`;
    const own = thread.posts.filter(({ by }) => by === bot);
    const comments = repeated(own, (one) => isStatus(one) || markerIn(one.body));
    const branches = repositories.get(thread.repository)?.branches ?? [];
    const counts = {
      branches: branches.filter((one) => one.startsWith(`quorum/${thread.number}-`)).length,
      "pull requests": pullsFor(threads, thread).length,
    };
    return [
      ...comments.map(({ body }) => `${name} has the comment ${markerIn(body)} twice`),
      ...Object.entries(counts).flatMap(([what, n]) => (n > 2 ? `${name} has ${n} ${what}` : [])),
    ];
  });
  const merges = [...repositories].flatMap(([name, { commits }]) =>
    repeated(commits, (subject) => subject).map((subject) => `${name} got "${subject}" twice`),
  );
  return [...inThreads, ...merges];
}

const markerIn = (body: string): string => /<!-- quorum:.*?-->/u.exec(body)?.[0] ?? body;

const callsAgainMax = 5;

/** For each time that a sample went back to an earlier turn, how many calls that cost. */
export function setbacks(calls: Evidence["calls"]) {
  return [...Map.groupBy(calls, ({ sample }) => sample)].flatMap(([sample, all]) => {
    const turns = all.toSorted((a, b) => a.from - b.from).map(({ turn }) => turn);
    return turns.flatMap((turn, i) => {
      const reached = turns[i - 1] ?? -1;
      return reached < turn ? [] : [{ sample, reached, calls: reached - turn + 1 }];
    });
  });
}

export const rebought = ({ calls }: Evidence): readonly string[] =>
  setbacks(calls)
    .filter((one) => one.calls > callsAgainMax)
    .map((one) => `${one.calls} calls of the sample ${one.sample} were made again`);

export function together({ calls, jobs, writes, owners, members, repositories }: Evidence) {
  const doubled = [...Map.groupBy([...calls, ...jobs], ({ key }) => key).values()].flatMap((same) =>
    same.flatMap((one, index) =>
      same
        .slice(index + 1)
        .filter((other) => other.from < one.to && one.from < other.to)
        .map((other) => `${one.by} and ${other.by} performed ${one.key} at the same time`),
    ),
  );
  const intruding = writes.flatMap(({ by, repository, what, at }) => {
    const shard = shardOf(repositories.get(repository)?.id ?? 0);
    const before = owners.findLast(({ to }) => to < at)?.members[shard];
    const after = owners.find(({ from }) => from > at)?.members[shard];
    const owner = (before && before === after && members.get(before)) || by;
    return owner === by ? [] : `${by} sent ${what} to ${repository}, which ${owner} held`;
  });
  return [...doubled, ...intruding];
}
