// Which build serves a changed tree. Trees share one if they differ only in files that it does not
// read, so most corrections and most steps of a series need none of their own.
import { basename, dirname, extname } from "node:path";
import { isDocument } from "../../../core/context/documents.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { remember } from "../install/installer.ts";
import { isWholeBuild, type Request, type Snapshot, type Store } from "./store.ts";

/** Not empty, because a tool need not read an empty file to copy it. */
const blank = "\n";

export type Versions = ReturnType<typeof openVersions>;

/** @returns a function that gives a snapshot and what the job changes in it, or null. */
export function openVersions(store: Store) {
  /** The bases whose build fails without the test files that a job leaves out. */
  const needAllTests = new Map<string, true>();
  /** The bases whose build came to read a file that it seemed to leave alone. */
  const needAllCode = new Map<string, true>();

  async function find(request: Request, ofBase: Snapshot, code: Change[], mayBuild: boolean) {
    const choices = testsToBuild(request, ofBase, needAllTests.has(ofBase.folder));
    for (const [i, tests] of choices.entries()) {
      const built = [...code, ...tests];
      const changes = request.changes.filter((one) => !built.includes(one));
      const own = { ...request, base: withChanges(request.base, built), changes };
      const snapshot = built.length === 0 ? ofBase : await store(own, mayBuild);
      if (isWholeBuild(snapshot)) {
        if (changes.some((one) => mayNeed(snapshot, one, request))) return null;
        if (i > 0) remember(needAllTests, ofBase.folder, true);
        return { request: own, snapshot };
      }
      if (!mayBuild) break;
    }
    return null;
  }

  return async (request: Request, ofBase: Snapshot, mayBuild: boolean) => {
    const all = request.changes.filter(({ path }) => !isTestPath(path, request.base));
    // A verification shows that the build works on the very code that it judges.
    const isExact = !request.job.buildsOnDemand || needAllCode.has(ofBase.folder);
    const code = isExact ? all : codeToBuild(all, ofBase, request);
    const leavesOut = all.some((one) => !code.includes(one));
    // A build that holds no line of the change will serve its corrections too.
    const isBlank = code.every(({ entry }) => (entry?.content ?? blank) === blank);
    const isLasting = leavesOut && isBlank && !request.job.isDispensable;
    const found = await find(request, ofBase, code, mayBuild || isLasting);
    if (found || !leavesOut || !(mayBuild || isLasting)) return found;
    const whole = await find(request, ofBase, all, mayBuild);
    if (whole || isLasting) remember(needAllCode, ofBase.folder, true);
    return whole;
  };
}

/** The job has its own copy of a document that the build writes, but a generator has not. */
const hasOwnCopy = ({ rewritten }: Snapshot, path: Path, { job }: Request): boolean =>
  !job.wantsBuild && isDocument(path) && rewritten.includes(path);

/**
 * A changed file that the build reads may import any other of its kind. The remaining new files are
 * there and blank, for a build that lists their names.
 */
function codeToBuild(code: readonly Change[], ofBase: Snapshot, request: Request): Change[] {
  const { used } = ofBase;
  const others = code.filter(({ path }) => !hasOwnCopy(ofBase, path, request));
  const kindOf = (path: string): string => `${dirname(path)}/${extname(path)}`;
  const [read, byKind] = [new Set(used), Map.groupBy(request.base.keys(), kindOf)];
  // A new file is taken to be read if all like it in its folder are.
  const isRead = (path: Path): boolean =>
    used === null ||
    read.has(path) ||
    (!request.base.has(path) && byKind.get(kindOf(path))?.every((one) => read.has(one)) === true);
  const endings = new Set(others.flatMap(({ path }) => (isRead(path) ? extname(path) : [])));
  return others.flatMap((change): Change[] => {
    const { path, entry } = change;
    if (endings.has(extname(path)) || !entry?.mode.startsWith("100")) return [change];
    return request.base.has(path) ? [] : [{ path, entry: { ...entry, content: blank } }];
  });
}

/**
 * The changes of tests to build with, in the order in which to try them. A build that uses tests
 * may fail for the lack of those that the job leaves out.
 */
function testsToBuild({ job, base, changes }: Request, ofBase: Snapshot, needsAll: boolean) {
  // That the tests pass a type check in the build is left to the verification.
  const used = job.buildsOnDemand && !ofBase.emitsTests ? [] : usedTestsOf(ofBase, base);
  // A new file may be the first test that the build finds, which only the verification must show.
  const mayTakeNew = used.length > 0 || !job.buildsOnDemand;
  const isUsed = (path: Path): boolean =>
    base.has(path) ? used.includes(path) : mayTakeNew && mayFindNewTest(ofBase, path, base);
  const read = changes.filter(
    ({ path }) => isTestPath(path, base) && (ofBase.used === null || isUsed(path)),
  );
  if (!job.buildsOnDemand) return [read];
  const withAll = read.filter(({ entry }) => entry);
  return needsAll || withAll.length === read.length ? [withAll] : [read, withAll];
}

const usedTestsOf = ({ used }: Snapshot, base: Tree): readonly string[] =>
  (used ?? []).filter((path) => isTestPath(path, base));

/** A change may make the build use a file that the base's build did not. */
function mayNeed(version: Snapshot, { path, entry }: Change, request: Request): boolean {
  const { job, base } = request;
  const isUsed = version.used?.includes(path) === true;
  if (!isTestPath(path, base)) return isUsed && !hasOwnCopy(version, path, request);
  if (job.buildsOnDemand) return isUsed && entry !== null && version.emitsTests;
  return base.has(path) ? isUsed : mayFindNewTest(version, path, base);
}

/** Not if the build leaves its whole top folder alone, or the tests of the same kind beside it. */
function mayFindNewTest(version: Snapshot, path: Path, base: Tree): boolean {
  const { used } = version;
  if (used === null) return true;
  const top = path.slice(0, path.indexOf("/") + 1);
  const isInTop = (one: string): boolean => one.startsWith(top);
  if (!used.some(isInTop) && [...base.keys()].some(isInTop)) return false;
  const kindOf = (one: string): string => `${dirname(one)}/${basename(one).replace(/^[^.]*/u, "")}`;
  const isAlike = (one: string): boolean => kindOf(one) === kindOf(path);
  return usedTestsOf(version, base).some(isAlike) || !suiteFilesIn(base).some(isAlike);
}
