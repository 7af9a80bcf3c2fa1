// The demo's run, played once in a larger repository, and its journal cut at each phase.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openSandbox } from "../../src/adapters/sandbox/sandbox.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { splitIssue } from "../../src/cli/issue-file.ts";
import { bundledBook, chooseModel } from "../../src/cli/model.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import type { Run } from "../../src/core/run/state.ts";
import { githubPace } from "../../src/service/runs.ts";
import { readFolder } from "../demo/folder.ts";
import { workOnForge } from "../demo/forge-host.ts";

const sample = packageFile("sample");

export type Template = Awaited<ReturnType<typeof playTemplate>>;

/** @param treeBytes the sample is filled up to this size with variants of its sources. */
export async function playTemplate(folder: string, treeBytes: number, stop: AbortSignal) {
  const sandbox = await openSandbox({});
  if (!sandbox.ok) throw new Refusal(`No sandbox: ${sandbox.error.because}`);
  try {
    const { model, models } = await chooseModel({}, "1", bundledBook, stop);
    const result = await workOnForge({
      folder,
      stop,
      model,
      models,
      sandbox: sandbox.value,
      say: () => {},
      name: "plaintable",
      seed: "demo-1",
      test: null,
      spacingMs: 0,
      issue: splitIssue(readFileSync(join(sample, "issue.md"), "utf8")),
      async fill({ admin }, repository) {
        await admin.pushDirectory(repository, filesOf(treeBytes), "The library as it is");
      },
    });
    await result.close();
    const journal = openJournal(join(folder, "journal.db"));
    const events = [...journal.read(result.run.started.run)].flat();
    journal.close();
    return { store: result.forge.world.store, started: result.run.started, cuts: cutsOf(events) };
  } finally {
    await sandbox.value.close();
  }
}

function filesOf(bytes: number): Record<string, string> {
  const own = [...readFolder(join(sample, "library"))].map(
    ([path, { content }]) => [path, String(content)] as const,
  );
  const sources = own.filter(([path]) => path.startsWith("src/"));
  const sizeOf = (files: typeof own) => files.reduce((sum, [, text]) => sum + text.length, 0);
  const copies = Math.max(0, Math.round((bytes - sizeOf(own)) / sizeOf(sources)));
  const others = Array.from({ length: copies }, (_, n) =>
    sources.map(([path, text]) => [
      `other/${n}/${path}`,
      text.replaceAll(/(?<=function )\w+/gu, `$&${n}`),
    ]),
  );
  return Object.fromEntries([...own, ...others.flat()]);
}

function cutsOf(events: readonly Event[]) {
  const asks = (run: Run): boolean => {
    const kinds = allDueActions(run).map(({ action }) => action.kind);
    return kinds.includes("sample") && kinds.every((kind) => ["sample", "publish"].includes(kind));
  };
  return {
    review: cut(events, "auto", (run, isLast) => isLast && run.phase.kind === "review"),
    approval: cut(events, "plan", (run) => run.phase.kind === "approval"),
    briefing: cut(events, "auto", (run) => run.phase.kind === "briefing" && asks(run)),
    // How many units are merged by the last such moment depends on timing.
    units: cut(events, "auto", (run) => run.phase.kind === "units" && asks(run)),
  };
}

/** The events up to the last state that is wanted and its status comment, at GitHub's pace. */
function cut(
  events: readonly Event[],
  mode: "plan" | "auto",
  isWanted: (run: Run, isLast: boolean) => boolean,
): readonly Event[] {
  const own = events.map((one) =>
    one.kind === "started" ? { ...one, mode, pace: githubPace, follows: true as const } : one,
  );
  let run: Run | null = null;
  let found: readonly Event[] | undefined;
  for (const [index, event] of own.entries()) {
    run = evolve(run, event);
    if (!isWanted(run, index === own.length - 1)) continue;
    const [{ at }, { revision }] = [run, run.status];
    found = [...own.slice(0, index + 1), { kind: "published", at, revision, comment: 1 }];
  }
  if (found) return found;
  throw new Refusal(`The demo's run missed a phase, and ended as ${run?.phase.kind}.`);
}
