// Runs a repository's generators on a change, so that the committed files which they write are
// part of it. What a generator also changes on the untouched base is not the change's.
import { ownsPath } from "../../core/brief/brief.ts";
import { isDocument } from "../../core/context/documents.ts";
import { memoizeWeakly, no, ok, type Result } from "../../core/kernel.ts";
import { changedLines } from "../../core/patch/diff.ts";
import { copiedIn, isMarkedGenerated, type Generation } from "../../core/patch/generated-files.ts";
import { isProtectedPath, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { isCommittedOutput } from "../../core/red-flags/whole-files.ts";
import {
  isSameEntry,
  pathsReplaced,
  textAt,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../../core/tree.ts";
import { tailOf } from "../../core/verify/test-baseline.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { inSections, readSections, shellWord } from "../../languages/manifests.ts";

export interface Generator {
  readonly command: string;
  /** What has to run before it. */
  readonly setup: string | null;
  /** It is the repository's setup and build, or the brief or an author of the change names it. */
  readonly origin: "build" | "brief" | "author";
  /** A model composed it, so what it writes outside the tests is judged like an agent's edits. */
  readonly isImprovised: boolean;
}

export interface GeneratorJob extends Pick<Generator, "command" | "setup"> {
  readonly tree: Tree;
  /** Its outcome is the same for all answers, and is kept longer. */
  readonly isBase?: true;
  readonly wantsBuild?: string;
  readonly buildsOnDemand?: boolean;
  /** Counts the runs of the same job from 1. */
  readonly time?: number;
}

export interface GeneratorContext {
  readonly base: Tree;
  readonly generators: readonly Generator[];
  /** The files and folders that the brief names. */
  readonly planned: readonly string[];
  /** Beyond the files that are protected in every run. */
  isProtected(path: Path, generator: Generator): boolean;
  /** Runs a job in a fresh sandbox, which reports the files that it changed. */
  execute(job: GeneratorJob): Promise<Exclude<SandboxOutcome, { readonly kind: "unavailable" }>>;
}

export const regeneratedIn = (generation: Generation | undefined): readonly Path[] =>
  generation
    ? [...generation.regenerated.flatMap(({ paths }) => paths), ...(generation.locked ?? [])]
    : [];

/** The files whose origin Quorum has checked, so that no agent needs to read them. */
export const accountedFor = (generation: Generation | undefined): readonly Path[] => [
  ...regeneratedIn(generation),
  ...copiedIn(generation),
];

export const generatorsIn = (generation: Generation | undefined): readonly string[] =>
  generation?.regenerated.map(({ command }) => command) ?? [];

interface RegeneratedTree extends Generation {
  readonly tree: Tree;
  /** Generated files whose edit by hand a generator undid. */
  readonly undone: readonly Path[];
}

/** A generator that failed, with the end of its output. */
interface GeneratorFailure extends Generator {
  readonly output: string;
}

/** A command of a job has a limited length. */
const touchedMax = 300;
/** A timestamp or a tool's version is one removed and one added line, or two of each. */
const stampLinesMax = 4;
const stamp = /\d\d?:\d\d(?::\d\d)?(?:[.,]\d+)?|\d{4}-\d\d-\d\d|\d{10,}/gu;

/** What a generator does on the untouched base. */
interface GeneratorProbe {
  readonly generator: Generator;
  readonly failure: GeneratorFailure | null;
  /** The committed files that it writes, even if they stay the same. */
  readonly outputs: ReadonlySet<string>;
  /** What it makes of the files that it changes. */
  readonly drift: ReadonlyMap<string, Entry | null>;
  /** The names and checksums of what it writes up to its first `&&`, or as the whole build. */
  readonly firstWritten: string;
  /** What is left of its command, if that begins with the repository's build. */
  readonly afterBuild?: string;
}

const markedFilesIn = memoizeWeakly((tree: Tree): readonly Path[] =>
  [...tree.keys()].filter((path) => isMarkedGenerated(tree, path) && !isProtectedPath(path)),
);

/** In a fresh copy all files are equally old, so `make` would take every output as up to date. */
function touchCommand(old: readonly Path[], fresh: readonly Path[]): string {
  const words = (paths: readonly Path[]) =>
    paths.slice(0, touchedMax).map((path) => shellWord(`./${path}`));
  return [
    ...(old.length > 0 ? [`touch -c -t 200001010000 ${words(old).join(" ")}`] : []),
    ...(fresh.length > 0 ? [`touch -c ${words(fresh).join(" ")}`] : []),
    ":",
  ].join("; ");
}

/**
 * The tests need the repository's build anyway, so its files are copied from that one. The writers
 * of marked files go by differences, which only a run of their own can set.
 */
function stepOf({ command, setup, origin }: Generator, base: Tree, time = 1, own = command) {
  const build = origin === "build" ? command : setup;
  if (build === null || time > 1 || markedFilesIn(base).length > 0) return { command, setup };
  const cp = "cp -RP --preserve=mode --remove-destination";
  const home = origin === "build" ? "" : ` && ${cp} "$QUORUM_BUILT_HOME/." ~`;
  const copy = `${cp} "$QUORUM_BUILT/." .${home}`;
  // Bash takes two brackets in a row for arithmetic.
  const building = `if [ -n "$QUORUM_BUILT" ]; then ${copy}; else ( ${build}\n); fi`;
  return origin === "build"
    ? { command: building, setup: null, wantsBuild: build }
    : { before: building, command: own, setup: null, wantsBuild: build };
}

const listWritten =
  "find . -name .git -prune -o -name node_modules -prune " +
  "-o -type f -newer /tmp/quorum-start -print";

const isPlainChain = ({ command }: Generator): boolean => /^(?:[\w ./:=@-]|&&)+$/u.test(command);

const sumWritten = `${listWritten.replace("-print", "-exec cksum {} +")} | sort`;

/** Costs one job for each base. */
export async function probeGenerator(
  { base, execute }: Pick<GeneratorContext, "base" | "execute">,
  generator: Generator,
): Promise<GeneratorProbe> {
  const marked = markedFilesIn(base);
  // Some generators write a file only if it differs, so marked files get a harmless difference.
  const altered = marked.slice(0, touchedMax).flatMap((path): Change[] => {
    const [entry, text] = [base.get(path), textAt(base, path)];
    return entry && text !== null ? [{ path, entry: { ...entry, content: `${text}\n` } }] : [];
  });
  const noting = `&& (cd "$top" && ${sumWritten} >/tmp/quorum-first; :) &&`;
  const noted = generator.command.replace("&&", (all) => (isPlainChain(generator) ? noting : all));
  const { before = ":", ...step } = stepOf(generator, base, 1, noted);
  const command = inSections([
    `${before} || exit; ${touchCommand(marked, [])}; touch /tmp/quorum-start; sleep 0.05`,
    `top=$PWD; ${step.command}`,
    `${listWritten}; :`,
    `cat /tmp/quorum-first 2>/dev/null || ${sumWritten}`,
  ]);
  const tree = withChanges(base, altered);
  const outcome = await execute({ ...step, tree, command, isBase: true });
  const [start, ran, found, first] = readSections(outcome.output, 4) ?? [];
  const own = start?.code === 0 ? ran : start;
  const written = (found?.output.split("\n") ?? []).map((line) => line.slice("./".length));
  const changes = outcome.files?.changes ?? [];
  const drift = changes.filter(
    ({ path, entry }) => !isSameEntry(base.get(path), entry ?? undefined),
  );
  const committed: ReadonlyMap<string, Entry> = base;
  return {
    generator,
    firstWritten: first?.output ?? "",
    failure:
      own?.code === 0 ? null : { ...generator, output: tailOf(own?.output ?? outcome.output) },
    outputs: new Set(
      [...written, ...changes.map(({ path }) => path)].filter((path) => committed.has(path)),
    ),
    drift: new Map([
      ...drift.map(({ path, entry }) => [path, entry] as const),
      ...(outcome.files?.leftOut ?? []).map(({ path }) => [path, null] as const),
    ]),
  };
}

/**
 * A planned command is kept even if it fails on the base, as it may need the change. Any other
 * that fails there is left out. So is an improvised one whose files an author's command writes too,
 * which would find nothing left to write, and so could not vouch for them.
 */
async function probeAll(given: GeneratorContext): Promise<readonly GeneratorProbe[]> {
  const probes = await Promise.all(given.generators.map((one) => probeGenerator(given, one)));
  const usable = probes.filter(
    ({ generator, failure }) => generator.origin === "brief" || failure === null,
  );
  const named = usable.filter(({ generator }) => generator.origin === "author");
  const isReplaced = ({ generator, outputs }: GeneratorProbe): boolean =>
    generator.isImprovised &&
    outputs.size > 0 &&
    [...outputs].every((path) => named.some((one) => one.outputs.has(path)));
  const built = usable.find(({ generator }) => generator.origin === "build")?.firstWritten;
  return usable
    .filter((one) => !isReplaced(one))
    .map((one) => {
      if (!built || !isPlainChain(one.generator) || one.firstWritten !== built) return one;
      return { ...one, afterBuild: one.generator.command.split("&&").slice(1).join("&&") || ":" };
    });
}

const changedPaths = (before: Tree, after: Tree): readonly Path[] =>
  pathsReplaced(before, after)
    .filter((path) => !isSameEntry(before.get(path), after.get(path)))
    .sort();

/**
 * The written tree with what the generators make of it. A file counts as regenerated only if the
 * repository's own produce it without the author's version of it, or if it belongs to the tests.
 * @param isThorough runs even a build that wrote no committed file on the base.
 */
export async function regenerate(
  given: GeneratorContext,
  written: Tree,
  isThorough: boolean,
): Promise<Result<RegeneratedTree, GeneratorFailure>> {
  const { base } = given;
  const changed = changedPaths(base, written);
  // No generator writes a protected file, and each needs the lockfile that fits the manifests.
  const isMarked = (path: Path) =>
    !isProtectedPath(path) && (isCommittedOutput(base, path) || isMarkedGenerated(written, path));
  const probes = (await probeAll(given)).filter(
    ({ generator, outputs }) =>
      isThorough || generator.origin !== "build" || outputs.size > 0 || changed.some(isMarked),
  );
  const outputs = changed.filter(
    (path) => isMarked(path) || probes.some((one) => one.outputs.has(path)),
  );
  const runWith = (own: readonly Path[]) => {
    const changes = own.map((path) => ({ path, entry: written.get(path) ?? null }));
    const inputs = own.filter((path) => !isMarked(path));
    return runGenerators(given, probes, withChanges(base, changes), { inputs, changed });
  };
  const sources = changed.filter((path) => !outputs.includes(path));
  const first = await runWith(sources);
  const runAgain = async (more: readonly Path[]) =>
    more.length === 0 ? first : await runWith([...sources, ...more]);
  const madeIn = (run: typeof first, path: Path) => (run.ok ? run.value.made.get(path) : undefined);
  const doubtful = outputs.filter((path) => {
    const made = madeIn(first, path);
    if (made === undefined) return true;
    return !isMarked(path) && !isSameEntry(made ?? undefined, written.get(path));
  });
  const second = await runAgain(doubtful);
  // A file that comes out the same with and without the author's version holds nothing of it.
  const byHand = doubtful.filter((path) => {
    const [without, withOwn] = [madeIn(first, path), madeIn(second, path)];
    return !without || !withOwn || !isSameEntry(without, withOwn);
  });
  const last = byHand.length === doubtful.length ? second : await runAgain(byHand);
  if (!last.ok) return last;
  const { tree, writers, stale, drifting } = last.value;
  const own = new Set([...sources, ...byHand]);
  // A script that an author edited could write any file and then erase that edit, hiding the cause.
  const hidesCause = sources.some((path) => writers.has(path));
  const isRegenerated = (path: Path, { generator, outputs: usual }: GeneratorProbe) =>
    isTestPath(path, base) || (!generator.isImprovised && (!hidesCause || usual.has(path)));
  const differs = (path: Path) => !isSameEntry(base.get(path), tree.get(path));
  const paths = [...writers]
    .filter(([path, probe]) => !own.has(path) && differs(path) && isRegenerated(path, probe))
    .map(([path]) => path)
    .sort();
  const groups = Map.groupBy(paths, (path) => writers.get(path)?.generator.command ?? "");
  // Whoever continues the patch needs these for its tests, even if they made nothing of the code.
  for (const { generator } of probes.filter(writesTests))
    groups.set(generator.command, groups.get(generator.command) ?? []);
  return ok({
    tree,
    regenerated: [...groups].map(([command, group]) => ({ command, paths: group })),
    stale,
    drifting,
    undone: byHand.filter((path) => !differs(path)),
  });
}

const writesTests = ({ outputs }: GeneratorProbe) => [...outputs].some((path) => isTestPath(path));

/**
 * A tree with code and tests, after the generators that may derive tests from tests.
 * @param generated the files that they have made of the code alone.
 */
export async function regenerateTests(
  given: GeneratorContext,
  tree: Tree,
  generated: readonly Path[],
) {
  const probes = (await probeAll(given)).filter(writesTests);
  const changed = changedPaths(given.base, tree);
  // Without the documents that will be written again, the build of the code serves once more.
  const documents = generated.filter((path) => isDocument(path) && !isTestPath(path, tree));
  const from = (one: Tree) => documents.map((path) => ({ path, entry: one.get(path) ?? null }));
  const start = withChanges(tree, from(given.base));
  const pass = await runGenerators(given, probes, start, { inputs: changed, changed });
  return pass.ok ? withChanges(pass.value.tree, from(tree)) : tree;
}

/**
 * For a verification: the committed files of a tree that a generator would change, in the same way
 * in two runs. The tests themselves show whether their recorded results are out of date.
 */
export async function findStaleGenerated(
  given: GeneratorContext,
  tree: Tree,
): Promise<readonly Path[]> {
  const probes = await probeAll(given);
  const inputs = changedPaths(given.base, tree).filter((path) => !isMarkedGenerated(tree, path));
  const first = await runGenerators(given, probes, tree, { inputs });
  if (!first.ok) return [];
  const suspects = [...first.value.writers.keys()].filter(
    (path) => !isTestPath(path, tree) && probes.every(({ drift }) => !drift.has(path)),
  );
  if (suspects.length === 0) return [];
  const second = await runGenerators(given, probes, tree, { inputs, time: 2 });
  return suspects.filter(
    (path) => second.ok && isSameEntry(first.value.tree.get(path), second.value.tree.get(path)),
  );
}

interface PassTerms {
  readonly inputs: readonly Path[];
  /** All files that the author changed, also those that this pass is to write again. */
  readonly changed?: readonly Path[];
  readonly time?: number;
}

/**
 * `made` is everything that the generators changed, whether or not it is taken. `writers` has the
 * generator that wrote each file that is taken.
 */
async function runGenerators(
  given: GeneratorContext,
  probes: readonly GeneratorProbe[],
  start: Tree,
  { inputs, changed = [], time = 1 }: PassTerms,
) {
  const [made, writers] = [new Map<Path, Entry | null>(), new Map<Path, GeneratorProbe>()];
  const [stale, drifting] = [new Set<string>(), new Set<Path>()];
  let tree = start;
  for (const probe of probes) {
    const { generator } = probe;
    const times = touchCommand(markedFilesIn(given.base), inputs);
    // Only a try takes shortcuts. A verification runs the whole command.
    const isTry = changed.length > 0;
    const own = isTry ? probe.afterBuild : undefined;
    const { before = ":", ...step } = stepOf(generator, given.base, time, own);
    const command = `${before} || exit; ${times}; ( ${step.command}\n) </dev/null`;
    const buildsOnDemand = isTry && step.wantsBuild !== undefined;
    const outcome = await given.execute({ ...step, tree, command, time, buildsOnDemand });
    if (outcome.kind === "limit" || outcome.code !== 0) {
      const limit =
        outcome.kind === "limit" ? `\nIt was stopped at its ${outcome.which} limit.` : "";
      return no({ ...generator, output: tailOf(outcome.output) + limit });
    }
    const { changes = [], leftOut = [] } = outcome.files ?? {};
    const isBuildOutput = findBuildOutput(given.base, probe);
    const taken: Change[] = [];
    for (const change of changes) {
      const { path, entry } = change;
      made.set(path, entry);
      // A folder in the brief stands for its files only where the brief names the generator too.
      const isPlanned =
        generator.origin === "brief" ? ownsPath(given.planned, path) : given.planned.includes(path);
      if (!isPlanned && !tree.has(path) && isBuildOutput(path)) continue;
      const cause = causeOf(change, probe, given.base);
      // An author who ran the generator and kept this file wants it, although it was out of date.
      const isKept = cause === "both" && generator.origin === "author" && changed.includes(path);
      if (isProtectedPath(path) || given.isProtected(path, generator)) {
        if (cause === "change") stale.add(path);
      } else if (cause === "change" || isPlanned || isKept) {
        taken.push(change);
        writers.set(path, probe);
      } else if (cause === "both") drifting.add(path);
    }
    const committed: ReadonlyMap<string, Entry> = tree;
    for (const { path } of leftOut)
      if (committed.has(path) && !probe.drift.has(path)) stale.add(path);
    tree = withChanges(tree, taken);
  }
  return ok({ tree, made, writers, stale: [...stale], drifting: [...drifting] });
}

/** Whether a generator's change of a file comes from the base, from the solution, or from both. */
function causeOf({ path, entry }: Change, { drift }: GeneratorProbe, base: Tree) {
  const onBase = drift.get(path);
  if (onBase === undefined) return "change";
  if (isSameEntry(onBase ?? undefined, entry ?? undefined)) return "base";
  const stampLines = changedLines(base, [{ path, entry: onBase }]);
  if (onBase === null || stampLines === 0 || stampLines > stampLinesMax) return "both";
  // A bundle of one long line is no timestamp.
  if (/[^\n]{2000}/u.test(textAt(base, path) ?? "")) return "both";
  if (changedLines(base, [{ path, entry }]) > stampLines) return "change";
  // The difference is a timestamp, or the change of a line that was out of date already.
  const timeless = (one: Entry | null) => String(one?.content).replace(stamp, "");
  return timeless(entry) === timeless(onBase) ? "base" : "both";
}

/**
 * A build may leave files that are neither committed nor ignored. A new file is like them if it is
 * in the same uncommitted folder, or beside one of them with the same ending.
 */
function findBuildOutput(base: Tree, { drift }: GeneratorProbe): (path: string) => boolean {
  const committed: ReadonlyMap<string, Entry> = base;
  const left = [...drift.keys()].filter((path) => !committed.has(path));
  if (left.length === 0) return () => false;
  const foldersOf = (path: string) =>
    [...path.matchAll(/\//gu)].map(({ index }) => path.slice(0, index + 1));
  const folders = new Set([...base.keys()].flatMap(foldersOf));
  const kindOf = (path: string) =>
    foldersOf(path).find((folder) => !folders.has(folder)) ??
    path.replace(/[^/]*?(\.[^./]*)?$/u, "*$1");
  const kinds = new Set(left.map(kindOf));
  return (path) => kinds.has(kindOf(path));
}
