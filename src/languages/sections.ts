// Several commands in one sandbox job, with the output and exit code of each kept apart.
import { digest } from "../core/digest.ts";

export interface Section {
  readonly output: string;
  readonly code: number;
}

const marker = digest("section");
const end = String.raw`printf '\n${marker} %s\n' "$code"`;

/** Runs every command, each in a shell of its own, and fails at the end if one of them did. */
export const inSections = (commands: readonly string[]): string =>
  [
    `code=0 all=0; ${end}`,
    ...commands.map((one) => `(${one}\n) </dev/null; code=$? all=$((all | code)); ${end}`),
    "exit $all",
  ].join("\n");

/** One section for each of `count` commands; null if the job did not run exactly those. */
export function readSections(output: string, count: number): readonly Section[] | null {
  const parts = output.split(new RegExp(`\n${marker} (\\d+)\n`, "u")).slice(2, -1);
  if (parts.length !== 2 * count) return null;
  return Array.from({ length: count }, (_, i) => ({
    output: parts[2 * i] ?? "",
    code: Number(parts[2 * i + 1]),
  }));
}
