// The probe that `--probe` names: a file, or standard input.
import { existsSync, realpathSync } from "node:fs";
import { extname, join, resolve } from "node:path";
import { readLimited } from "../adapters/read-limited.ts";
import type { GivenProbe } from "../core/comparison/given-probe.ts";
import { withChanges, type Tree } from "../core/tree.ts";
import { fencesIn } from "../languages/scripts.ts";
import { decodeTypedText } from "./typed-text.ts";
import { callersFolder } from "./terminal.ts";
import { Misuse, textOf, type OptionValues } from "./verb.ts";

const probeBytesMax = 64 * 1024;

interface ProbeFile extends GivenProbe {
  /** Absolute and without links; null for standard input. */
  readonly path: string | null;
}

function readFile(name: string) {
  try {
    const path = resolve(callersFolder(), name);
    // A pipe, as from `<(…)`, has no real path.
    return {
      bytes: readLimited(path, probeBytesMax),
      path: path.startsWith("/dev/") ? null : realpathSync(path),
    };
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Misuse(`The probe ${name} cannot be read (${because}).`);
  }
}

/** Stops just beyond the limit. */
async function readInput(): Promise<Buffer> {
  let bytes = Buffer.alloc(0);
  for await (const more of process.stdin) {
    bytes = Buffer.concat([bytes, Buffer.from(more)]);
    if (bytes.length > probeBytesMax) break;
  }
  return bytes;
}

/** Throws Misuse. @param script stands for standard input. */
export async function probeOf(
  values: OptionValues,
  script?: string,
): Promise<ProbeFile | undefined> {
  const name = textOf(values, "probe");
  if (name === null) return undefined;
  const { bytes, path } =
    name === "-"
      ? { bytes: script ? Buffer.from(script) : await readInput(), path: null }
      : readFile(name);
  if (bytes.length > probeBytesMax) throw new Misuse("The probe is larger than 64 KiB.");
  const text = decodeTypedText(bytes)?.replace(/\r\n?/gu, "\n");
  if (text === undefined) throw new Misuse("The probe is not UTF-8 text. Save it as UTF-8.");
  if (text.trim() === "") throw new Misuse("The probe is empty.");
  // It may be pasted from a chat.
  const [fenced] = /^\s*```/u.test(text) ? fencesIn(text) : [];
  return { path, extension: extname(name).toLowerCase(), script: fenced?.code ?? text };
}

/** A probe that is saved in the checkout is no part of the change. */
export function withoutProbe(
  sides: { readonly base: Tree; readonly head: Tree },
  folder: string,
  probe: ProbeFile | undefined,
): Tree {
  const top = existsSync(folder) ? realpathSync(folder) : folder;
  const own = [...sides.head.keys()].filter((path) => join(top, path) === probe?.path);
  return withChanges(
    sides.head,
    own.map((path) => ({ path, entry: sides.base.get(path) ?? null })),
  );
}
