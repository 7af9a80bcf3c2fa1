// Compiles the model with SPIN and gcc, and runs searches and random runs in a temporary folder.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";
import { parseTrail, type Trail } from "./trail.ts";

export type Property = "safety" | "liveness";

/** The units up to the final pull request, and that pull request up to its merge. */
type Model = "run" | "final";

export type Search =
  | { readonly kind: "holds"; readonly states: number }
  | { readonly kind: "violated"; readonly trail: Trail }
  | { readonly kind: "incomplete"; readonly because: string };

export interface Spin {
  readonly model: Model;
  /** @param off the number of the protection to do without; 0 for the intact model. */
  search(property: Property, off: number): Search;
  /** A trail to each kind of step in each kind of situation. Throws Refusal if there are none. */
  witnesses(): Iterable<Trail>;
  /** A random run of the intact model, up to its end. */
  random(seed: number): Trail;
  close(): void;
}

const memoryMegabytesMax = 2048;
/** Statements, not steps of the model. */
const randomStepsMax = 25_000;
/** Priorities weigh random runs, and do not restrict searches. */
const weighted = "-o6";

/** The programs that are needed and cannot be started. */
export const missingPrograms = (): readonly string[] =>
  [spawnSync("spin", ["-V"]).error && "spin", spawnSync("gcc", ["-v"]).error && "gcc"].filter(
    (name) => typeof name === "string",
  );

/** Throws Refusal when SPIN or gcc fails. */
export function openSpin(model: Model): Spin {
  const source = `${model}.pml`;
  const folder = mkdtempSync(join(tmpdir(), "quorum-protocol-"));
  const close = (): void => rmSync(folder, { recursive: true, force: true });

  function run(program: string, args: readonly string[], more: object = {}): string {
    const env = { PATH: process.env["PATH"], ...more };
    const ran = spawnSync(program, args, {
      cwd: folder,
      env,
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    });
    if (ran.status === 0) return ran.stdout;
    const said = ran.error?.message ?? `${ran.stdout}${ran.stderr}`.slice(-2000);
    throw new Refusal(
      `\`${program} ${args.join(" ")}\` failed (${ran.signal ?? ran.status}): ${said}`,
    );
  }

  const trailIn = (file: string, pan: string, property: Property, off: number): Trail =>
    parseTrail(run(pan, ["-N", property, "-w10", "-r", file, "-S"], { OFF: off }));

  function searchWith(pan: string, property: Property, off: number): Search {
    const fair = property === "liveness" ? ["-a", "-f"] : [];
    const output = run(pan, ["-n", "-w22", "-m100000", "-N", property, ...fair], { OFF: off });
    return readSearch(output, () => trailIn(`${source}.trail`, pan, property, off));
  }

  try {
    cpSync(packageFile("lab/protocol/model"), folder, { recursive: true });
    run("spin", [weighted, "-a", source]);
    const compile = ["-w", "-DNOREDUCE", `-DMEMLIM=${memoryMegabytesMax}`, "pan.c"];
    run("gcc", [...compile, "-O1", "-o", "deep"]);
    run("gcc", [...compile, "-O0", "-DBFS", "-DSAFETY", "-o", "broad"]);
  } catch (error) {
    close();
    throw error;
  }

  return {
    model,
    search(property, off) {
      // Breadth first finds the shortest counter-example, but takes too much memory for a proof.
      if (property === "safety" && off !== 0) return searchWith("./broad", property, off);
      return searchWith("./deep", property, off);
    },
    *witnesses() {
      const args = ["-n", "-w22", "-m100000", "-N", "safety", "-e", "-c0"];
      run("./deep", args, { OFF: 0, WITNESSES: 1 });
      const files = readdirSync(folder).filter((name) => /\.pml\d+\.trail$/.test(name));
      if (files.length === 0) throw new Refusal("SPIN wrote no witness trails.");
      const longest = withoutPrefixes(files, folder);
      // Starting each from Node would take longer than the replay.
      const script = 'for f; do ./deep -N safety -w10 -r "$f" -S || exit; echo next-trail; done';
      const output = run("sh", ["-c", script, "sh", ...longest], { OFF: 0 });
      for (const one of output.split("next-trail\n").slice(0, -1)) yield parseTrail(one);
    },
    random(seed) {
      const args = [weighted, "-DRANDOM", "-T", `-n${seed}`, `-u${randomStepsMax}`];
      const trail = parseTrail(run("spin", [...args, source]));
      const last = trail.findLastIndex(({ name }) => name === "record" || name === "vote");
      return trail.slice(0, last + 1);
    },
    close,
  };
}

/** The trail files with which no other one begins. */
function withoutPrefixes(files: readonly string[], folder: string): readonly string[] {
  const sorted = files
    .map((file) => ({ file, text: readFileSync(join(folder, file), "utf8") }))
    .toSorted((a, b) => (a.text < b.text ? -1 : 1));
  return sorted.flatMap(({ file, text }, i) => (sorted[i + 1]?.text.startsWith(text) ? [] : file));
}

/** A property holds only if pan says that it searched everything and found no error. */
export function readSearch(output: string, trail: () => Trail): Search {
  const [, errors] = /errors: (\d+)/.exec(output) ?? [];
  const [, states] = /^ *(\d[\d.e+]*) states, stored/m.exec(output) ?? [];
  const [limit] =
    /max search depth too small|reached -DMEMLIM bound|out of memory/.exec(output) ?? [];
  if (
    /assertion violated|acceptance cycle \(at/.test(output) &&
    /wrote \w+\.pml\.trail/.test(output)
  )
    return { kind: "violated", trail: trail() };
  if (limit) return { kind: "incomplete", because: limit };
  if (errors !== "0" || states === undefined || output.includes("Search not completed")) {
    const [, said = "no result"] = /^pan:\d+: (.+)/m.exec(output) ?? [];
    return { kind: "incomplete", because: said };
  }
  return { kind: "holds", states: Number(states) };
}
