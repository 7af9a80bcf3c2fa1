// Terminal output: log lines from a chosen level, and the message for an unexpected error.
import { basename } from "node:path";
import { addAbortSignal } from "node:stream";
import { text } from "node:stream/consumers";
import { visible } from "../core/report/markdown.ts";
import { unexpectedErrorText, type ErrorCause } from "../core/report/terminal/unexpected-error.ts";
import type { Log } from "../engine/log.ts";
import { OutsideError } from "../engine/ports.ts";
import { host } from "./container/host.ts";

/**
 * refused: the run did not end well, or the machine, the repository or a setting refuses · misuse:
 * the command was called wrongly · bug: Quorum itself is wrong (EX_SOFTWARE of sysexits.h).
 */
export const exitCode = { refused: 1, misuse: 2, bug: 70 } as const;

export interface Terminal {
  /** Why the verb cannot work on this machine. It then only prints that in its result's form. */
  readonly obstacle?: Error;
  /**
   * Says where the verb keeps its data, for the message about an unexpected error.
   * @param next how to resume, if that is possible.
   */
  keeps(folder: string, next?: string): void;
  /** Tells the person what nobody expected. @returns the exit code. */
  unexpected(error: unknown): number;
}

/** @param argv what was typed, so that the person can be told to type it again. */
export function openTerminal(argv: readonly string[]): Terminal {
  let folder: string | null = null;
  let next = "";
  return {
    keeps(data, message = "") {
      folder = data;
      next = message;
    },
    unexpected(error) {
      const cause = classifyError(error);
      const message = unexpectedErrorText(cause, { command: argv.join(" "), folder });
      console.error(visible(asInvoked(message)));
      if (next !== "") console.error(visible(next));
      if (process.env["LOG_LEVEL"] === "debug") console.error(error);
      return cause.kind === "bug" ? exitCode.bug : exitCode.refused;
    },
  };
}

const levels = { info: 0, warn: 1, error: 2 } as const;

/** @param from the lowest level that is shown. */
export function terminalLog(from: keyof typeof levels): Log {
  const say =
    (level: keyof typeof levels) =>
    (fields: Record<string, unknown>, message: string): void => {
      if (levels[level] < levels[from]) return;
      console.error(visible(`${level}: ${message} ${JSON.stringify(fields)}`));
    };
  return { debug: () => {}, info: say("info"), warn: say("warn"), error: say("error") };
}

// Messages name a checkout's npm scripts; users of the installed command see `quorum …` instead.

export const isInstalled =
  host?.isInstalled ??
  // On Windows, npm installs a script that starts the file under its own name.
  (process.platform === "win32"
    ? process.env["npm_lifecycle_script"]?.includes("bin/quorum.js") !== true
    : basename(process.argv[1] ?? "") === "quorum");

/** For text that may quote the user's repository, whose own `npm start` must stay as it is. */
export const asInvoked = (text: string): string =>
  isInstalled ? text.replaceAll("npm run quorum -- ", "quorum ") : text;

/** For text that is only about Quorum: also rewrites the short scripts, such as `npm start`. */
export const helpAsInvoked = (text: string): string =>
  isInstalled
    ? asInvoked(text).replace(/npm (?:run )?(start|demo|eval)\b(?:( \[?)-- )?/g, "quorum $1$2")
    : text;

/** npm runs Quorum's script in Quorum's folder, wherever the person typed the command. */
export function callersFolder(): string {
  const { npm_lifecycle_event: script, INIT_CWD: folder } = process.env;
  return script === "quorum" && folder ? folder : process.cwd();
}

const inputLimitMs = 5000;

/** What a hook's caller has sent, less a byte order mark. Empty if that does not end in time. */
export async function readHookInput(): Promise<string> {
  if (process.stdin.isTTY) return "";
  return text(addAbortSignal(AbortSignal.timeout(inputLimitMs), process.stdin)).catch(() => "");
}

// Reads an error that nobody caught: what the machine refused, or a bug.

/** Error numbers of the machine (errno(3)); every other one is a bug until it has a name here. */
const refusals: Readonly<Record<string, "disk full" | "not permitted" | "no such path">> = {
  ENOSPC: "disk full",
  EDQUOT: "disk full",
  EFBIG: "disk full",
  EACCES: "not permitted",
  EPERM: "not permitted",
  EROFS: "not permitted",
  ENOENT: "no such path",
  ENOTDIR: "no such path",
  EISDIR: "no such path",
  ELOOP: "no such path",
  ENAMETOOLONG: "no such path",
};
/** SQLite's result codes, https://sqlite.org/rescode.html; the low byte is the primary one. */
const sqlite: Readonly<Record<number, "disk full" | "not permitted">> = {
  3: "not permitted",
  8: "not permitted",
  13: "disk full",
  14: "not permitted",
};
/** What programs such as git say of it (strerror(3)). */
const noSpace = /No space left on device|Disk quota exceeded/;
const depthMax = 5;

/** An OutsideError has its own advice, but a full disk behind it gets the message for that. */
function outsideErrorOf(error: OutsideError): ErrorCause {
  const inner = error.cause === undefined ? null : classifyError(error.cause);
  return inner?.kind === "disk full" ? inner : { kind: "outside error", said: error.message };
}

/** @param error anything that was thrown; its causes count, too. */
export function classifyError(error: unknown): ErrorCause {
  const said = error instanceof Error ? error.message : String(error);
  for (let at = error, depth = 0; at instanceof Error && depth < depthMax; depth += 1) {
    if (at instanceof OutsideError) return outsideErrorOf(at);
    const code = String(Reflect.get(at, "code"));
    const spawned = String(Reflect.get(at, "syscall")).startsWith("spawn");
    if (code === "ENOENT" && spawned) return { kind: "program missing", said };
    if (noSpace.test(at.message)) return { kind: "disk full", said };
    const kind = refusals[code] ?? sqlite[Number(Reflect.get(at, "errcode")) & 0xff];
    if (kind !== undefined) return { kind, said };
    at = at.cause;
  }
  return { kind: "bug", said };
}
