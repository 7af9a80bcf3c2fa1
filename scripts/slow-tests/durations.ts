// How long each slow file takes: recorded by a reporter, and used to order, shard and choose files.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { BaseSequencer, type Reporter, type TestSpecification } from "vitest/node";
import { z } from "zod";

const top = join(import.meta.dirname, "../..");
const recordFile = join(top, "test/durations.json");
/** Most files take less, so a new one is seldom underestimated. */
const unknownSeconds = 20;

/** The seconds of every slow file, by its path from the project's top. */
export function readDurations(): ReadonlyMap<string, number> {
  const recorded = z
    .record(z.string(), z.number())
    .parse(JSON.parse(readFileSync(recordFile, "utf8")));
  const files = globSync("test/**/*.slow.test.ts", { cwd: top }).toSorted();
  return new Map(files.map((file) => [file, recorded[file] ?? unknownSeconds]));
}

/** Records the files that passed, with the time that they took to load. Others keep their time. */
export const recorder: Reporter = {
  onTestRunEnd(modules) {
    const seconds = new Map(readDurations());
    for (const module of modules) {
      if (module.state() !== "passed" || !seconds.has(module.relativeModuleId)) continue;
      const { collectDuration, duration } = module.diagnostic();
      seconds.set(module.relativeModuleId, Math.ceil((collectDuration + duration) / 1000));
    }
    writeFileSync(recordFile, `${JSON.stringify(Object.fromEntries(seconds), null, 2)}\n`);
  },
};

/** Gives each item, the longest first, to the shard that has the least so far. */
export function dealShards<T>(items: readonly T[], secondsOf: (item: T) => number, count: number) {
  const shards = Array.from({ length: count }, () => ({ items: new Array<T>(), seconds: 0 }));
  for (const item of items.toSorted((a, b) => secondsOf(b) - secondsOf(a))) {
    const least = shards.reduce((one, other) => (other.seconds < one.seconds ? other : one));
    least.items.push(item);
    least.seconds += secondsOf(item);
  }
  return shards.map((shard) => shard.items);
}

/** Starts the longest files first, so that no worker ends alone. */
export class LongestFirst extends BaseSequencer {
  readonly #durations = readDurations();
  readonly #secondsOf = ({ moduleId }: TestSpecification): number =>
    this.#durations.get(relative(top, moduleId)) ?? 1;

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => this.#secondsOf(b) - this.#secondsOf(a));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    // Every machine must deal the same files in the same order.
    const byPath = files.toSorted((a, b) => (a.moduleId < b.moduleId ? -1 : 1));
    return dealShards(byPath, this.#secondsOf, count)[index - 1] ?? [];
  }
}
