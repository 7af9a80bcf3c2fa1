// A probe that a person or their coding agent wrote: its language, and whether it runs.
import type { Harness } from "../../languages/scripts.ts";
import { supportAt } from "../../languages/table.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { clipText } from "../text/clip.ts";
import { redactShapes } from "../text/redact.ts";
import { parseStoredPath, type Path, type Tree } from "../tree.ts";
import { harnessFor, isScene, isShellScript, shellHarness } from "./harness.ts";
import { maskStrings } from "./pasteable-calls.ts";
import { sceneHarness } from "./scene.ts";
import { isSlip, isWorkingResult, type readRows } from "./script-output.ts";

export interface GivenProbe {
  /** That of its file, such as `.py`; empty if there is none. */
  readonly extension: string;
  readonly script: string;
}

export interface ProbeFailure {
  readonly error: string;
  /** How a probe for this repository is written. */
  readonly example: string;
}

/** Each language has a form of `show` that the others lack. Masked strings are runs of quotes. */
const forms: readonly (readonly [RegExp, string])[] = [
  [/\bshow\(\s*(?:"+,\s*)?func\(\)/u, ".go"],
  [/\bshow\.source\(|\bshow\(\s*(?:"+,\s*)?lambda *:/u, ".py"],
  [/\bshow\(\s*(?:"+,\s*)?(?:move )?\|\|/u, ".rs"],
  [/\bshow\(\s*(?:"+,\s*)?(?:async *)?(?:\(\) *=>|function\b)/u, ".js"],
  [/\bshow(?:\("+\))? *(?:\{|do\b)/u, ".rb"],
];

/**
 * The extension names the language, or else the script's form, or else the change.
 * @param changed the source files, the likeliest subject of the probe first.
 */
export function harnessOfProbe(
  { extension, script }: GivenProbe,
  tree: Tree,
  changed: readonly Path[],
): Harness {
  if (isScene(script)) return sceneHarness;
  if (/^\.(?:ba)?sh$/u.test(extension) || isShellScript(script)) return shellHarness;
  const supportOf = (ending: string) => {
    const path = parseStoredPath(`probe${ending}`);
    return path && supportAt(path)?.harness;
  };
  const code = maskStrings(script);
  const ending = supportOf(extension) ? extension : forms.find(([form]) => form.test(code))?.[1];
  if (ending === undefined) return harnessFor(tree, changed) ?? shellHarness;
  const isOwn = (path: Path): boolean => supportAt(path)?.harness === supportOf(ending);
  // This is lazy, because the first file of the language usually serves.
  const others = tree.keys().filter((path) => !isTestPath(path, tree) && isOwn(path));
  return (
    harnessFor(tree, changed.filter(isOwn)) ??
    harnessFor(tree, others) ??
    harnessFor(tree, [`probe${ending}`]) ??
    shellHarness
  );
}

/**
 * A probe that works on one version shows a difference, and is not at fault.
 * @param runs one on each version.
 */
export function findProbeFailure(
  runs: readonly ReturnType<typeof readRows>[],
  { instructions }: Harness,
): ProbeFailure | null {
  if (runs.some(({ rows, ended }) => ended && rows.some(({ result }) => !isSlip(result)))) {
    return null;
  }
  const { rows = [], ended = true, noise = "" } = runs.at(-1) ?? {};
  const slips = rows.filter(({ result }) => isSlip(result)).slice(0, 3);
  const lines = [
    ...(!ended ? [`It stops after ${rows.length} of its rows.`] : []),
    ...(ended && rows.length === 0 ? ["It never calls show, so it has no rows."] : []),
    ...slips.map(({ input, result }) => `${clipText(input, 100)} ${clipText(result, 400)}`),
    noise,
  ];
  return { error: redactShapes(lines.filter(Boolean).join("\n")), example: instructions };
}

/** Whether a call returned, or a command exited with 0. */
export const succeeds = (result: string): boolean =>
  isWorkingResult(result) && !result.startsWith("exits with code ");

/** Whether a call that returned no longer does, or a command that succeeded now fails. */
export const stopsWorking = (before: string, after: string): boolean =>
  succeeds(before) && !succeeds(after);

export const probeDoesNotRun = "The probe does not run.";

export function probeFailureText(failure: ProbeFailure | undefined): string {
  if (!failure) return "";
  const indent = (text: string): string => text.replace(/^/gmu, "  ");
  return `The probe's error\n${indent(failure.error)}\n\nExample\n${indent(failure.example)}`;
}
