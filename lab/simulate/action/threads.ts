// Quorum's comments and reactions on simulated issues, as one job reads and writes them.
import type { Threads } from "../../../src/adapters/github/repository/command-threads.ts";
import type { Archive } from "./archive.ts";
import type { Issues } from "./issues.ts";
import type { Machine } from "./machine.ts";
import type { Scene } from "./scene.ts";

interface Around {
  readonly scene: Scene;
  readonly issues: Issues;
  readonly archive: Archive;
  readonly machine: Machine;
}

/** People open no pull requests here. @param write sends one request that writes. */
export function simulatedThreads(
  { scene, issues, archive, machine }: Around,
  write: (request: () => Promise<void>) => Promise<void>,
): Threads {
  const { github, time, flag } = scene;
  return {
    read: (issue) =>
      machine.read(() =>
        [
          ...github.comments.map((one) => ({ ...one, isOwn: true, by: null, at: one.createdAt })),
          ...issues.commands.map((one) => ({ ...one, body: "", isOwn: false, by: one.by.id })),
        ]
          .filter((one) => one.issue === issue && one.at + github.lagMs <= time.now())
          .toSorted((a, b) => a.at - b.at),
      ),
    async react({ kind, id }, reaction) {
      const command = issues.commands.find((one) => kind === "comment" && one.id === id);
      const saved = command ? archive.on(command.issue).flatMap((run) => run.commands ?? []) : [];
      if (reaction === "+1" && !saved.some(({ key }) => key === `comment:${id}`)) {
        flag("a reaction was written before its cause was saved");
      }
      await write(async () => void command?.reactions.add(reaction));
    },
    writeInThread: () => Promise.reject(new Error("Nobody writes in review threads here")),
    branchOf: () => machine.read(() => null),
    closing: () => machine.read(() => []),
    descriptions: () => machine.read(() => []),
    ownPulls: () => machine.read(() => []),
  };
}
