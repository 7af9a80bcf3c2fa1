// The commands that an agent runs in its workspace, and what it is told about each.
import { clipped } from "../../core/clip.ts";
import type { SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { ran, type RunSandbox } from "../verification/sandbox.ts";
import type { Draft } from "./draft.ts";

export interface Workspace {
  readonly name: string;
  readonly draft: Draft;
  readonly sandbox: RunSandbox;
  readonly limitSeconds: number;
}

/**
 * Runs a command and adds its changes to the draft. Throws OutsideError where no sandbox runs it.
 * @param hasRun whether the agent ran a command before, and may count on the files that it left.
 */
export async function runCommand(
  { name, draft, sandbox, limitSeconds }: Workspace,
  command: string,
  { charsMax, hasRun }: { readonly charsMax: number; readonly hasRun: boolean },
): Promise<{ readonly text: string; readonly hasFailed: boolean }> {
  const result = await sandbox.shell(name, draft.tree(), command);
  // The agent's own files can be what does not fit, and only it can remove them.
  if (result.kind === "unavailable" && result.lasting && draft.edits().length > 0) {
    return { text: `[Not run: ${result.because}]`, hasFailed: true };
  }
  const outcome = ran(result);
  const { changes = [], leftOut = [], isNew = false } = outcome.files ?? {};
  const undone = changes.length > 0 ? draft.adopt(changes) : [];
  const notes = [
    endingOf(outcome, limitSeconds),
    isNew && hasRun ? "The workspace was made again: your edits stay, ignored files are gone." : "",
    listed("Changed", changes, ({ path, entry }) => (entry ? path : `${path} (deleted)`)),
    listed("Undone", undone, (cause) => cause),
    listed("Not kept", leftOut, ({ path, cause }) => `${path} (${cause})`),
  ].flatMap((note) => (note === "" ? [] : `[${note}]`));
  const text = [cutOutput(outcome.output, charsMax), ...notes].join("\n").trim();
  const hasFailed = outcome.kind === "limit" || outcome.code !== 0;
  return { text: text || "[No output.]", hasFailed };
}

function endingOf(outcome: Exclude<SandboxOutcome, { kind: "unavailable" }>, seconds: number) {
  if (outcome.kind === "finished") return outcome.code === 0 ? "" : `Exit code ${outcome.code}.`;
  const causes = {
    wall: `it did not end within ${seconds} seconds`,
    output: "its output did not end",
    memory: "it used too much memory",
  };
  return `Stopped: ${causes[outcome.which]}.`;
}

const listedMax = 12;

function listed<T>(heading: string, all: readonly T[], textOf: (one: T) => string): string {
  if (all.length === 0) return "";
  const shown = all.slice(0, listedMax).map((one) => clipped(textOf(one), 200));
  const rest = all.length > listedMax ? `, and ${all.length - listedMax} more` : "";
  return `${heading}: ${shown.join(", ")}${rest}`;
}

/** The start and the end, without colour codes, and a note on how to read the rest. */
function cutOutput(output: string, charsMax: number): string {
  const plain = output.replace(/\u001b\[[\d;?]*[A-Za-z]/gu, "").replaceAll("\0", "␀");
  if (plain.length <= charsMax) return plain.trimEnd();
  const half = Math.floor(charsMax / 2);
  const [head, tail] = [plain.slice(0, half), plain.slice(-half)];
  const lineAt = (place: number): number => plain.slice(0, place).split("\n").length;
  const note = `[Lines ${lineAt(half)}-${lineAt(plain.length - half)} are cut. ${readOn}]`;
  return `${head}\n${note}\n${tail.trimEnd()}`.toWellFormed();
}

const readOn = "Send the output to a file in /tmp, and read parts of that.";
