// What a run's folder says about itself, so that only the same run is resumed there.
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { makeFolder } from "../adapters/make-folder.ts";
import { Refusal } from "./verb.ts";

const shape = z.object({
  version: z.literal(1),
  repo: z.string(),
  head: z.string(),
  title: z.string(),
  body: z.string(),
  /** The command that judges a change. */
  judge: z.string(),
  /** What `--project` said. */
  project: z.string().optional(),
  models: z.array(z.string()),
  /** As in QUORUM_SEED. */
  seed: z.string(),
});

/** The inputs that a run started with. They never change. */
export type Inputs = Readonly<Omit<z.output<typeof shape>, "version">>;

const fileIn = (folder: string): string => join(folder, "run.json");

/**
 * Makes the folder where it is new.
 * @returns the inputs of the run in it; null when it is empty. Throws Refusal for one that
 * holds something else, and for a path that is no folder and cannot become one.
 */
export function readInputs(folder: string): Inputs | null {
  // A crash or a full disk during writeInputs leaves only its temporary file.
  if (entriesOf(folder).every((name) => name === "run.json.new")) return null;
  try {
    return shape.parse(JSON.parse(readFileSync(fileIn(folder), "utf8")));
  } catch {
    throw new Refusal(
      `--keep ${folder} is not empty and holds no run to resume. Name a new folder; ` +
        "nothing was started.",
    );
  }
}

function entriesOf(folder: string): readonly string[] {
  try {
    if (!existsSync(folder)) makeFolder(folder);
    return readdirSync(folder);
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(
      `--keep ${folder} cannot be used (${because}). Name a writable folder; ` +
        "nothing was started.",
    );
  }
}

/** Whole or not at all. */
export function writeInputs(folder: string, inputs: Inputs): void {
  const file = fileIn(folder);
  writeFileSync(`${file}.new`, JSON.stringify({ version: 1, ...inputs }), { flush: true });
  renameSync(`${file}.new`, file);
}

/** Throws Refusal when the folder's run started with different inputs. */
export function requireSameInputs(folder: string, kept: Inputs, now: Partial<Inputs>): void {
  const wrong = difference(kept, { ...kept, ...now });
  if (wrong === null) return;
  throw new Refusal(
    `--keep ${folder} holds a run ${wrong} To resume it, use the original arguments; ` +
      "for a different run, name a new folder. Nothing was started.",
  );
}

function difference(kept: Inputs, now: Inputs): string | null {
  if (kept.repo !== now.repo) return `on ${kept.repo}, not on ${now.repo}.`;
  if (kept.title !== now.title || kept.body !== now.body)
    return `for another issue, or another text of it: “${kept.title}”.`;
  if (kept.head !== now.head)
    return `that began at ${kept.head.slice(0, 12)}; HEAD is ${now.head.slice(0, 12)} now.`;
  if (kept.project !== now.project)
    return kept.project ? `with --project ${kept.project}.` : "without --project.";
  if (kept.judge !== now.judge)
    return `that is tested with: ${kept.judge}; not with: ${now.judge}.`;
  if (kept.seed !== now.seed) return `with QUORUM_SEED=${kept.seed}, not ${now.seed}.`;
  // One server's model can take over from another's; an answer book fits only its own run.
  const [were, are] = [kept.models.join(", "), now.models.join(", ")];
  return (were === "book") === (are === "book")
    ? null
    : `whose answers come from ${were}, not from ${are}.`;
}
