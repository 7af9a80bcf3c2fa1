// Terminal output: log lines from a chosen level, and the message for an unexpected error.
import { visible } from "../core/report/markdown.ts";
import { errorMessage } from "../core/report/terminal/unexpected-error.ts";
import type { Log } from "../engine/log.ts";
import { asInvoked } from "./invocation.ts";
import { causeOf } from "./unexpected-error.ts";

/**
 * refused: the run did not end well, or the machine, the repository or a setting refuses · misuse:
 * the command was called wrongly · bug: Quorum itself is wrong (EX_SOFTWARE of sysexits.h).
 */
export const exitCode = { refused: 1, misuse: 2, bug: 70 } as const;

export interface Terminal {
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
      const cause = causeOf(error);
      const message = errorMessage(cause, { command: argv.join(" "), folder });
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
