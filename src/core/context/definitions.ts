// Where the names that code uses are defined, as far as names and imports tell.
import { supportAt } from "../../languages/table.ts";
import { filesDefining } from "./code-index.ts";
import {
  isVisibleFrom,
  lastPart,
  nearestFirst,
  rateImports,
  skimFileAt,
  type SkimmedFile,
  type Sources,
  type SymbolInFile,
} from "./file.ts";

/** A name with more definitions than this, none of them imported, may mean anything. */
const unsureMax = 3;
const lookedAtMax = 6;
const perNameMax = 2;

/**
 * Definitions of a name used at `from`: of the same file, else of the nearest file that it imports,
 * else of its folder, else any when there are at most three; of other files only what they export.
 * At most two; tests define nothing.
 */
export function definitionsOf(
  name: string,
  from: SkimmedFile,
  sources: Sources,
): readonly SymbolInFile[] {
  const own = symbolsEndingIn(from, name);
  if (own.length > 0) return own.slice(0, perNameMax);
  const paths = filesDefining(sources.index, name).filter(
    (path) =>
      path !== from.path && !sources.isTest(path) && supportAt(path) === supportAt(from.path),
  );
  const known = rateImports(from);
  const rated = paths.map((path) => ({ path, much: known(path) }));
  const most = Math.max(0, ...rated.map(({ much }) => much));
  const likely = rated.filter(({ much }) => much === most).map(({ path }) => path);
  const sure = most > 0;
  if (!sure && likely.length > unsureMax) return [];
  const near = nearestFirst(likely, from.path).slice(0, lookedAtMax);
  const found = near.map((path) => {
    const seen = skimFileAt(path, sources);
    return seen === null
      ? []
      : symbolsEndingIn(seen, name).filter((one) => isVisibleFrom(from, one));
  });
  const first = found.find((places) => places.length > 0) ?? [];
  return (sure ? first : found.flat()).slice(0, perNameMax);
}

/** Symbols of a file by their last part, top-level ones first. */
function symbolsEndingIn(seen: SkimmedFile, name: string): readonly SymbolInFile[] {
  const found = seen.skim.symbols.filter((s) => lastPart(s.name) === name);
  return found
    .sort((a, b) => a.name.length - b.name.length || a.start - b.start)
    .map((symbol) => ({ seen, symbol }));
}
