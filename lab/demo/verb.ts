// `demo`: the bundled sample from its label to its pull request, everything on this machine.
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { machineClock } from "../../src/adapters/clock.ts";
import { openSandbox } from "../../src/adapters/sandbox/sandbox.ts";
import { runInterruptibly } from "../../src/cli/interrupt.ts";
import { splitIssue } from "../../src/cli/issue-file.ts";
import { graceMs, waitAtMost } from "../../src/cli/local-run.ts";
import { chooseModel, type ChosenModel } from "../../src/cli/model.ts";
import { openProgress } from "../../src/cli/progress.ts";
import { asInvoked } from "../../src/cli/terminal.ts";
import { Misuse, Refusal, textOf, type Verb } from "../../src/cli/verb.ts";
import { requireGit } from "../../src/cli/versions.ts";
import { packageFile } from "../../src/core/package-files.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { workAsAction } from "./action-demo.ts";
import { playApplication } from "./application-demo.ts";
import { conclusion, resultBranch, type Measured } from "./conclusion.ts";
import { featureLine } from "./feature-story.ts";
import { readFolder } from "./folder.ts";
import { workOnForge, type ForgeResult } from "./forge-host.ts";
import { heldBackFailures, wrongUnits } from "./heldback.ts";
import { openPlain } from "./no-sandbox.ts";
import { playSeeds } from "./seeds.ts";
import { contentWritesIn } from "./writes.ts";

const sample = packageFile("sample");
const seriesStory = join(sample, "series");
const spacingMs = 20;
const noModelInAction =
  "--action takes its answers from a book. To try the Action with a model, run " +
  "`npm run quorum -- forge`.";
const introduction =
  "Prepared answers stand in for a model, and a local server for GitHub.\n" +
  "The tests and calls really run.\n";
const twoStories = "--action and --series are two demos: give one or the other.";

export const verb: Verb = {
  usage:
    "npm run demo\n" +
    "npm run demo -- --series\n" +
    "npm run demo -- --application\n" +
    "npm run demo -- --model openai   (OPENAI_API_KEY, OPENAI_BASE_URL, QUORUM_MODEL)\n" +
    "npm run demo -- --action\n" +
    "npm run demo -- --seeds 50\n\n" +
    "QUORUM_SEED chooses what the answer book answers (default 1).",
  options: {
    action: { type: "boolean", help: "run as jobs of a workflow; one is killed, one cancelled" },
    series: {
      type: "boolean",
      help: "one feature: a corrected fault, tested commits, and the merge",
    },
    application: {
      type: "boolean",
      help: "one feature of a web application, with pictures; needs Chromium",
    },
    model: { type: "string", value: "NAME", help: "`book`, which is bundled, or `openai`" },
    answers: { type: "string", value: "FILE", help: "another answer book for the sample" },
    seeds: {
      type: "string",
      value: "N",
      help: "play N seeds from QUORUM_SEED, and count wrong merges",
    },
  },
  run: (values, terminal) =>
    runInterruptibly(async (interrupt) => {
      const isAction = values["action"] === true;
      if (isAction && values["model"] === "openai") throw new Misuse(noModelInAction);
      if (isAction && values["series"] === true) throw new Misuse(twoStories);
      const other = ["action", "series", "model", "answers", "seeds"].find((one) => values[one]);
      if (values["application"] && other) throw new Misuse(`--application takes no --${other}.`);
      requireGit();
      if (values["seeds"] !== undefined) return playSeeds(values, interrupt.signal);
      const began = performance.now();
      const seconds = (): number => (performance.now() - began) / 1000;
      const say = (line: string): void =>
        console.log(`${seconds().toFixed(1).padStart(5)}s ${line}`);
      if (values["application"] === true) {
        console.log(introduction);
        interrupt.next("The demo's files are removed.");
        await playApplication(say, interrupt.signal);
        throw interrupt.signal.reason;
      }
      const seed = process.env["QUORUM_SEED"]?.trim() || "1";
      const story = values["series"] === true ? seriesStory : sample;
      const answers = join(story, "answers.yaml");
      const chosen = await chooseModel(values, seed, answers, interrupt.signal);
      const isNarrated = story === seriesStory && chosen.bundled;
      const note = isNarrated ? () => {} : say;
      if (isNarrated) console.log(introduction);
      note(`answers come from ${chosen.summary}`);
      try {
        interrupt.signal.throwIfAborted();
        const folder = mkdtempSync(join(tmpdir(), "quorum-demo-"));
        terminal.keeps(folder);
        interrupt.next("Its files are removed: a demo cannot be resumed.");
        note(`${isAction ? "the forge is" : "forge, journal and inbox are"} in ${folder}`);
        let opened: Opened | null = null;
        try {
          opened = await openBest(chosen.bundled && !isAction, folder, say, note);
          const stop = interrupt.signal;
          const book = isAction ? resolve(textOf(values, "answers") ?? answers) : null;
          const terms = { folder, story, chosen, opened, seed, stop, say, book, isNarrated };
          const result = await play(terms);
          const code = await conclude(result, terms, seconds);
          await result.close();
          return code;
        } finally {
          if (opened) await waitAtMost(graceMs, opened.close());
          if (!opened || interrupt.signal.aborted) rmSync(folder, { recursive: true, force: true });
        }
      } finally {
        chosen.close();
      }
    }),
};

interface Play {
  readonly folder: string;
  /** The folder with the issue, its answers and its held-back tests. */
  readonly story: string;
  readonly chosen: ChosenModel;
  readonly opened: Opened;
  readonly seed: string;
  readonly stop: AbortSignal;
  /** The answer book of the Action's jobs; null runs the App. */
  readonly book: string | null;
  /** The bundled feature is told in plain sentences, and ends with its merge. */
  readonly isNarrated: boolean;
  say(line: string): void;
}

type Played = Pick<ForgeResult, "run" | "forge" | "repository" | "writes" | "close"> &
  Pick<Measured, "action">;

function play(terms: Play): Promise<Played> {
  const { folder, story, chosen, opened, seed, stop, say, book, isNarrated } = terms;
  const library = join(folder, "library");
  cpSync(join(sample, "library"), library, { recursive: true });
  const issue = splitIssue(readFileSync(join(story, "issue.md"), "utf8"));
  const work = { folder, issue, sandbox: opened.sandbox, stop, say, overrules: chosen.bundled };
  if (book !== null) return workAsAction({ ...work, library, book, env: { QUORUM_SEED: seed } });
  return workOnForge({
    ...work,
    ...(isNarrated
      ? { narrate: featureLine, merges: true }
      : { progress: openProgress(machineClock) }),
    name: "plaintable",
    fill: async (forge, repository) => {
      await forge.admin.pushDirectory(repository, library, "The library as it is");
    },
    model: chosen.model,
    models: chosen.models,
    seed: `demo-${seed}`,
    test: null,
    spacingMs,
  });
}

interface Opened {
  readonly sandbox: Sandbox;
  close(): Promise<void>;
}

/** Bubblewrap; without it only the bundled books' answers to the bundled sample may run. */
async function openBest(
  bundled: boolean,
  folder: string,
  say: (line: string) => void,
  note: (line: string) => void,
): Promise<Opened> {
  const opened = await openSandbox({});
  if (opened.ok) {
    note("sandbox: bubblewrap, self-test passed");
    return { sandbox: opened.value, close: () => opened.value.close() };
  }
  const { because, remedy } = opened.error;
  if (!bundled) throw new Refusal(`No sandbox: ${because} Nothing was executed. ${remedy}`);
  say(`no sandbox: ${because} ${remedy}`);
  say("the sample's own answers run WITHOUT isolation; nothing else ever does");
  const plain = openPlain({ folder });
  return { sandbox: plain, close: async () => {} };
}

async function conclude(result: Played, terms: Play, seconds: () => number): Promise<number> {
  const { run, forge, repository, writes, action } = result;
  const git = forge.repositoryDir(repository);
  const judged = await judge(run, terms, git);
  const creating = contentWritesIn(forge.admin.requests());
  const measured = { ...judged, writes, creating, action, seconds: seconds() };
  const { lines, good } = conclusion(run, measured, { folder: terms.folder, git });
  console.log(asInvoked(lines.join("\n")));
  return good ? 0 : 1;
}

/** The held-back tests and the library's own, on the run's result; none before a unit is done. */
async function judge(run: Run, { folder, story, opened: { sandbox } }: Play, git: string) {
  if (run.merged === 0) return { wrong: [], testsPassed: false };
  const into = join(folder, "line");
  const branch = resultBranch(run);
  execFileSync("git", ["clone", "-q", "--branch", branch, git, into], { stdio: "ignore" });
  const tree = readFolder(into);
  const [failures, tests] = await Promise.all([
    heldBackFailures(tree, sandbox, undefined, join(story, "heldback")),
    sandbox.run({ tree, command: "npm test", limitMs: 60_000 }),
  ]);
  return {
    wrong: wrongUnits(run, failures),
    testsPassed: tests.kind === "finished" && tests.code === 0,
  };
}
