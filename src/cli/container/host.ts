// What a command that runs in a container knows about the host that started it.
import { tmpdir } from "node:os";

export interface Host {
  /** A folder of the host for what the person fetches afterwards. */
  readonly results: string | null;
  /** Where the operands would be as files. They stay as typed, because they are names too. */
  readonly operands: Readonly<Record<string, string>>;
  readonly isInstalled: boolean;
  readonly terminals: readonly ("stdin" | "stdout" | "stderr")[];
  readonly rows: number | null;
}

/** Only the relay sets it. */
export const hostVariable = "QUORUM_CONTAINER_HOST";

/** Null outside such a container. */
export const host: Host | null = JSON.parse(process.env[hostVariable] ?? "null");

/** A restart may empty `/tmp`, but not `/var/tmp`. */
export const lastingTmpdir = (): string =>
  process.platform === "linux" && !process.env["TMPDIR"] ? "/var/tmp" : tmpdir();

/** Where results outlive the command. */
export const resultsFolder = (): string => host?.results ?? lastingTmpdir();

/** The command's streams are pipes, which here stand for the host's terminal. */
export function adoptTerminal({ terminals, rows }: Host): void {
  for (const name of terminals) Object.assign(process[name], { isTTY: true, rows });
  // A command in the background that reads its terminal is stopped, so the host waits for this.
  if (terminals.includes("stdin")) process.stdin.once("resume", () => process.send?.("reads"));
}
