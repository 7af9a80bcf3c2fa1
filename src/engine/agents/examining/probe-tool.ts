// The probes of an examiner or a voter: the tool that runs one on every version, and the runs of
// the calls that its answer names. Each runs in a fresh sandbox, never in the agent's workspace.
import { isQuoted } from "../../../core/brief/issue.ts";
import type { Probe } from "../../../core/comparison/changed-and-slow-calls.ts";
import type { MarkedLines } from "../../../core/comparison/coverage.ts";
import {
  findProbeFailure,
  harnessOfProbe,
  probeDoesNotRun,
} from "../../../core/comparison/given-probe.ts";
import { harnessOrShellFor, isScene, shellHarness } from "../../../core/comparison/harness.ts";
import { callKey, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import { asScene, shownOf } from "../../../core/comparison/scene.ts";
import { inputOf, isSlip, notReached, unsteady } from "../../../core/comparison/script-output.ts";
import { rowsIn, sideBySideText } from "../../../core/comparison/side-by-side.ts";
import type { Call, Claim } from "../../../core/election/examination.ts";
import { assert } from "../../../core/kernel.ts";
import type { WrittenClaim, WrittenClaims } from "../../../core/prompts/examine.ts";
import { clipText } from "../../../core/text/clip.ts";
import { escapeInvisible } from "../../../core/text/sanitize.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { secretFingerprint } from "../../tree/digest.ts";
import { withoutPrepared } from "../../tree/trees.ts";
import type { ToolResult } from "../conversation.ts";
import { observeSteadily, runPatiently, type Side } from "./run-probes.ts";

/** A call, and the script that has a row for it. */
type Located = Omit<Call, "result">;

/**
 * How often a script runs. With `twice`, a result counts only as far as both runs agree, which
 * leaves out noise such as times. `once` saves a job, and its result keeps the noise.
 */
export type Runs = "once" | "twice";

interface NamedTree {
  readonly name: string;
  readonly tree: Tree;
  /** The agent's workspace holds it. */
  readonly isOwn?: boolean;
}

export type Prober = ReturnType<typeof openProber>;

const scriptCharsMax = 20_000;

/** A row of a probe that has run before, which an agent may cite by `input`. */
export interface KnownRow extends Pick<Call, "input" | "setup"> {
  readonly probe: Probe;
  readonly label: string;
  /** The whole of it. */
  readonly call: string;
}

interface RunProbe {
  readonly script: string;
  readonly inputs: readonly string[];
  /** Those of the agent's own version. */
  readonly results: readonly string[];
}

interface ProberTerms {
  readonly today: Tree;
  /** They choose the language of probes. */
  readonly paths: readonly Path[];
  readonly isCallable: boolean;
  /** The sandbox can start the application. */
  readonly hasScenes?: boolean;
  /** The one with that tree's dependencies. Null where nothing may be run. */
  readonly sandboxFor: ((tree: Tree) => Side["sandbox"]) | null;
  readonly known?: readonly KnownRow[];
  readonly onStep: ((step: string) => void) | undefined;
}

export function openProber(terms: ProberTerms) {
  const today = withoutPrepared(terms.today);
  const { paths, isCallable, sandboxFor, known = [], onStep, hasScenes = false } = terms;
  const memory = { probes: [] as RunProbe[] };
  const knownIn = (script: string) => known.filter(({ probe }) => probe.script === script);
  const harnessOf = (script: string) => harnessOfProbe({ extension: "", script }, today, paths);
  const probeOf = (script: string): Probe =>
    knownIn(script)[0]?.probe ?? { script, harness: harnessOf(script) };
  const marks = new Map<string, MarkedLines>();
  function sideOf(tree: Tree): Side {
    assert(sandboxFor !== null, "a call is run without a sandbox");
    return { tree, sandbox: sandboxFor(tree), marked: marks.get(secretFingerprint(tree)) };
  }
  /** By input. */
  async function resultsOf(script: string, tree: Tree, runs: Runs = "twice") {
    const rows =
      runs === "twice"
        ? await observeSteadily(probeOf(script), sideOf(tree), sideOf(today))
        : (await runPatiently(probeOf(script), sideOf(tree), sideOf(today))).rows;
    return new Map(rows.map((row) => [inputOf(row), row.result ?? unsteady]));
  }
  async function runOnAll(script: string, trees: readonly NamedTree[]): Promise<ToolResult> {
    if (script.length > scriptCharsMax) {
      return { text: `A probe has at most ${scriptCharsMax} characters.`, hasFailed: true };
    }
    onStep?.(isScene(script) ? "uses the page in a browser" : "runs a probe on every version");
    const probe = probeOf(script);
    const runOn = async ({ name, tree }: NamedTree) => ({
      name,
      ...(await runPatiently(probe, sideOf(tree), sideOf(today))),
    });
    const [base, ...runs] = await Promise.all([
      runOn({ name: "today", tree: today }),
      ...trees.map(runOn),
    ]);
    const failure = findProbeFailure([base, ...runs], harnessOf(script));
    if (failure) return { text: `${probeDoesNotRun}\n${failure.error}`, hasFailed: true };
    const [rows, own] = [rowsIn([base, ...runs]), runs.at(trees.findLastIndex((one) => one.isOwn))];
    const first = memory.probes.flatMap(({ inputs }) => inputs).length + 1;
    const results = rows.map(
      ({ input }) => own?.rows.find((one) => one.input === input)?.result ?? notReached,
    );
    memory.probes.push({ script, inputs: rows.map(inputOf), results });
    const { text, images } = shownOf(base.shots, own?.shots ?? []);
    const compared = sideBySideText(base, runs, first);
    return { text: text ? `${compared}\n${text}` : compared, images, hasFailed: false };
  }
  // A change of only markup or styles has no language of its own.
  const harness = harnessOrShellFor(today, paths) ?? (hasScenes ? shellHarness : null);
  return {
    /** Null where nothing can be called. */
    harness: sandboxFor && isCallable ? harness : null,
    hasScenes: hasScenes && isCallable,
    /** Today's code as probes run it, which is with its old packages. */
    today,
    canRun: sandboxFor !== null,
    known,
    memory,
    probeOf,
    sideOf,
    resultsOf,
    /** From now on, probes of this tree also show which of the marked lines they run. */
    mark: (tree: Tree, lines: MarkedLines): void => void marks.set(secretFingerprint(tree), lines),
    probe: runOnAll,
    scene: (script: string, trees: readonly NamedTree[]) => runOnAll(asScene(script), trees),
    async run(call: Located, tree: Tree, runs: Runs = "twice"): Promise<Call> {
      const results = await resultsOf(call.script, tree, runs);
      const cited = knownIn(call.script).find(({ input }) => input === call.input);
      const names = [call.input, ...(cited ? [cited.label, cited.call] : [])];
      return { ...call, result: names.flatMap((one) => results.get(one) ?? [])[0] ?? notReached };
    },
  };
}

/** The row whose number a text begins with, as in `#12`, with the result that the agent saw. */
export function numberedRow({ probes }: Prober["memory"], text: string): Call | undefined {
  const row = probes.flatMap(({ script, inputs, results }) =>
    inputs.map((input, i) => ({ script, input, result: results[i] ?? notReached })),
  )[Number(/^#(\d+)\b/u.exec(text)?.[1]) - 1];
  return row && { ...row, setup: setupFor(row.input, row.script) };
}

/** The finding that a call such as `F2` names. `L2` names the same one. */
const numberedFinding = (numbered: readonly Claim[], call: string): Claim | undefined =>
  numbered[Number(/^[FL](\d+)$/u.exec(call)?.[1]) - 1];

/**
 * Finds each claim's call in the agent's probes or among known calls. The others become one script
 * in the unit's language, and one in bash, for each setup.
 */
export function locateCalls(
  { harness, memory, known: cited }: Prober,
  { setup: shared, claims }: WrittenClaims,
  known: readonly Claim[] = [],
): (claim: WrittenClaim) => Located | null {
  const isCommand = (line: string): boolean => harness === shellHarness || line.startsWith("$ ");
  const isNumber = (line: string): boolean => /^[#FL]\d+$/u.test(line);
  const bare = (line: string): string => line.replace(/^\$ /u, "");
  const rows = [
    ...known.flatMap(({ call }) => call ?? []),
    ...cited.map(({ probe: { script }, input, setup: own }) => ({ script, input, setup: own })),
    ...memory.probes.flatMap(({ script, inputs }) =>
      inputs.map((input) => ({ script, input, setup: null })),
    ),
  ];
  const rowOf = (call: string) =>
    numberedRow(memory, call) ??
    numberedFinding(known, call)?.call ??
    rows.findLast(({ input }) => input === bare(call)) ??
    rows.findLast(({ input }) => [call, bare(call)].includes(escapeInvisible(input))) ??
    rows.findLast(({ input }) => !isCommand(call) && callKey(input) === callKey(call));
  const unknown = claims.filter(({ call }) => call && !rowOf(call) && !isNumber(call));
  const bySetup = Map.groupBy(unknown, (one) => (one.setup ?? shared).join("\n"));
  return ({ call, setup = shared }) => {
    if (harness === null || call === "") return null;
    const own = [...new Set(bySetup.get(setup.join("\n"))?.map((one) => one.call))];
    const alike = (lines: readonly string[]) =>
      lines.filter((line) => isCommand(line) === isCommand(call)).map(bare);
    const language = isCommand(call) ? shellHarness : harness;
    const row = rowOf(call);
    if (row) return { ...row, setup: row.setup ?? setupFor(row.input, row.script) };
    if (isNumber(call)) return null;
    const lines = alike(setup).join("\n");
    const script = language.scriptOf(lines, alike(own));
    // Reports show each statement once, however many calls rely on it.
    const statements = isCommand(call) ? [lines] : lines.split(/\n(?=(?:import|const|class) )/u);
    return { input: bare(call), script, setup: statements.filter(Boolean) };
  };
}

/** The harness removes the file and line with which bash begins these messages. */
const bashSyntaxError =
  /^exits with code 2, prints "(?:syntax error(?: near|:) unexpected|unexpected EOF while)/u;

/** Whether a call came to a result of the code, and not of a mistake in the call. */
export const hasResult = ({ result }: Call): boolean =>
  result !== notReached && result !== unsteady && !isSlip(result) && !bashSyntaxError.test(result);

/** Why a claim cannot be shown, for its author. */
export const unconfirmedText = ({ says, call }: Claim): string =>
  call
    ? `${says}\n  ${call.input} gives ${clipText(call.result, 400)}`
    : `${says}\n  It has no call.`;

/** A written claim with its call's result on a tree. A quote must be the issue's. */
export async function runClaim(
  written: WrittenClaim,
  call: Located | null,
  tree: Tree,
  terms: {
    readonly prober: Prober;
    readonly demands: string;
    readonly numbered?: readonly Claim[];
  },
): Promise<Claim> {
  const { prober, demands, numbered = [] } = terms;
  // Only a fault inherits the quote of the finding that it names: a quote excuses anything else.
  const named = written.kind === "fault" ? numberedFinding(numbered, written.call) : undefined;
  const quote = written.quote || (named?.quote ?? "");
  return {
    says: written.says,
    quote: isQuoted(quote, demands) ? quote : "",
    call: call && (await prober.run(call, tree)),
  };
}

/** Where calls can run, a claim needs one that does. */
export const isShown = ({ call }: Claim, { harness }: Prober): boolean =>
  call ? hasResult(call) : harness === null;
