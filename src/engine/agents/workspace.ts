// The commands that an agent runs in its workspace, and what it is told about each.
import { clipped } from "../../core/text/clip.ts";
import { withoutCodes } from "../../core/text/terminal-codes.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { ran, type RunSandbox } from "../verification/sandbox.ts";
import type { Draft } from "./draft.ts";

export type Shell = Pick<RunSandbox, "shell" | "release">;

export interface Workspace {
  readonly name: string;
  readonly draft: Draft;
  readonly sandbox: Shell;
  readonly limitSeconds: number;
  /** The lines of the latest output that was cut, so that a slow command need not run again. */
  cut?: readonly string[];
}

/**
 * Runs a command and adds its changes to the draft. Throws OutsideError where no sandbox runs it.
 * @param hasRun whether the agent ran a command before, and may count on the files that it left.
 */
export async function runCommand(
  workspace: Workspace,
  command: string,
  { charsMax, hasRun }: { readonly charsMax: number; readonly hasRun: boolean },
): Promise<{ readonly text: string; readonly hasFailed: boolean }> {
  const { name, draft, sandbox, limitSeconds } = workspace;
  const from = /^\s*read-on (\d+)\s*$/u.exec(command)?.[1];
  if (from) return { text: readOn(workspace.cut, Number(from), charsMax), hasFailed: false };
  const result = await sandbox.shell(name, draft.tree(), command, draft.first);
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
  const output = withoutCodes(outcome.output).replaceAll("\0", "␀").trimEnd();
  if (output.length > charsMax) workspace.cut = output.split("\n");
  const text = [cutOutput(output, charsMax), ...notes].join("\n").trim();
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

const cutNote = (from: number, to: number): string =>
  `[Lines ${from}-${to} are cut. The command \`read-on ${from}\`, alone, shows them.]`;

function cutOutput(output: string, charsMax: number): string {
  if (output.length <= charsMax) return output;
  const half = Math.floor(charsMax / 2);
  const lineAt = (place: number): number => output.slice(0, place).split("\n").length;
  const note = cutNote(lineAt(half), lineAt(output.length - half));
  return `${output.slice(0, half)}\n${note}\n${output.slice(-half)}`.toWellFormed();
}

function readOn(lines: readonly string[] | undefined, from: number, charsMax: number): string {
  if (!lines) return "[That output is no longer kept. Run its command again.]";
  if (from < 1 || from > lines.length) return `[The output has ${lines.length} lines.]`;
  let [text, next] = [clipped(lines[from - 1] ?? "", charsMax), from + 1];
  for (; next <= lines.length && text.length + (lines[next - 1] ?? "").length < charsMax; next += 1)
    text += `\n${lines[next - 1]}`;
  return next > lines.length ? text : `${text}\n${cutNote(next, lines.length)}`;
}
