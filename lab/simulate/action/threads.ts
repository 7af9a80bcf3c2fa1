// Quorum's comments and reactions on simulated issues, as one job reads and writes them.
import type { Threads } from "../../../src/adapters/github/repository/command-threads.ts";
import { versionsOf } from "../descriptions.ts";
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
  const { flag } = scene;
  return {
    ...threadsOn(scene, machine.read, issues.commands),
    async react({ kind, id }, reaction) {
      const command = issues.commands.find((one) => kind === "comment" && one.id === id);
      const saved = command ? archive.on(command.issue).flatMap((run) => run.commands ?? []) : [];
      if (reaction === "+1" && !saved.some(({ key }) => key === `comment:${id}`)) {
        flag("a reaction was written before its cause was saved");
      }
      await write(async () => void command?.reactions.add(reaction));
    },
  };
}

/** The part that only reads. */
export function threadsOn(
  { github, time }: Pick<Scene, "github" | "time">,
  read: Machine["read"],
  commands: Issues["commands"] = [],
): Threads {
  return {
    read: (issue) =>
      read(() =>
        [
          ...github.comments.map((one) => ({ ...one, isOwn: true, by: null, at: one.createdAt })),
          ...commands.map((one) => ({ ...one, body: "", isOwn: false, by: one.by.id })),
        ]
          .filter((one) => one.issue === issue && one.at + github.lagMs <= time.now())
          .toSorted((a, b) => a.at - b.at),
      ),
    react: () => Promise.resolve(),
    writeInThread: () => Promise.reject(new Error("Nobody writes in review threads here")),
    branchOf: () => read(() => null),
    closing: () => read(() => []),
    descriptions: (pull) => read(() => versionsOf(github, pull, time.now())),
    linkedPulls: () => read(() => []),
    ownPulls: () => read(() => []),
  };
}
