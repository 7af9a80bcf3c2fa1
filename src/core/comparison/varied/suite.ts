// The test files of one language, rewritten so that they can be varied: their places and their
// jobs.
import { packageText } from "../../package-files.ts";
import { fillTemplate } from "../../text/templates.ts";
import type { Syntax } from "../../patch/syntax-port.ts";
import { isTestPath } from "../../red-flags/test-and-protected-paths.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../../tree.ts";
import { type ProbeJob } from "../../../languages/scripts.ts";
import { withFiles } from "../../../languages/supervisor.ts";
import { type SyntaxTree } from "../../../languages/syntax.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { supportAt } from "../../../languages/table.ts";
import {
  variedFolder,
  type TestPlace,
  type Variation,
  type VariedPlan,
} from "../../../languages/varied-tests.ts";
import { logMark, type Input } from "./results.ts";

export type Place = TestPlace & { readonly path: Path; readonly file: SyntaxTree };

export interface RewrittenTests {
  readonly variation: Variation;
  readonly changes: readonly Change[];
  /** By their numbers, from 1. */
  readonly places: ReadonlyMap<number, Place>;
  /** The one that they run in, if not the sandbox's. */
  readonly timeZone?: string | undefined;
}

const fixtures = /(?:^|\/)_*(?:fixtures?|snapshots?|testdata|data|expected|mocks)_*\//u;

/** @param paths the test files that run, and the helpers of all tests. */
export function rewriteTests(
  tree: Tree,
  paths: readonly Path[],
  variation: Variation,
  syntax: Syntax,
): RewrittenTests {
  const places = new Map<number, Place>();
  const changes = paths.flatMap((path): readonly Change[] => {
    const [language, text, entry] = [syntax.languageOf(path), textAt(tree, path), tree.get(path)];
    const isOwn = supportAt(path)?.variation === variation && isTestPath(path, tree);
    const file = isOwn && !fixtures.test(path) && language && text && syntax.parse(language, text);
    if (!file || !entry || file.errors.length > 0 || /\.d\.[cm]?ts$/u.test(path)) return [];
    const first = places.size;
    const add = (place: TestPlace) => places.set(places.size + 1, { ...place, path, file }).size;
    const content = variation.rewrite(file, add);
    return places.size > first ? [{ path, entry: { ...entry, content } }] : [];
  });
  return { variation, changes, places };
}

const runner = packageText("src/core/comparison/varied/templates/run-tests.sh");

/** @param limitMs after which the tests are ended, so that their log is still printed. */
export function variedJob(
  { variation, changes, timeZone }: RewrittenTests,
  tests: ProbeJob,
  plan: VariedPlan,
  limitMs: number,
): ProbeJob {
  const present = changes.filter(({ path }) => tests.tree.has(path));
  const tree = withFiles(withChanges(tests.tree, present), {
    ".quorum-plan.json": JSON.stringify(plan),
  });
  const { programs, runtime, preparation } = variation;
  const command = fillTemplate(runner, {
    folder: variedFolder,
    preparation: timeZone ? `export TZ=${timeZone}; ${preparation}` : preparation,
    runtime: `.quorum-programs/${programs}/${runtime}`,
    seconds: String(Math.ceil(limitMs / 1000)),
    command: shellWord(tests.command),
    planned: String(Object.keys(plan.variants ?? {}).length),
    logMark,
  });
  return { tree, command, programs: [programs] };
}

/** A test with other arguments in one of its calls. Without an input, it is the test as it is. */
export interface Variant {
  readonly test: string;
  readonly input: Input | null;
}

export const codeOf = ({ file, start, end }: Place): string => file.text.slice(start, end);
export const contains = (outer: Place, inner: Place): boolean =>
  outer.path === inner.path && outer.start <= inner.start && inner.end <= outer.end;
