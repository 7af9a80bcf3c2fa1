// Which points of earlier issues later code has changed: what their calls give now, and what an
// agent says about them.
import { isQuoted } from "../../../core/brief/issue.ts";
import { matchesSteady } from "../../../core/comparison/script-output.ts";
import type { Overruling } from "../../../core/election/examination.ts";
import type { Tree } from "../../../core/tree.ts";
import { hasResult, type Prober } from "../../../engine/agents/examining/probe-tool.ts";
import { readNames } from "../../../engine/agents/solving/outdated-tests.ts";
import { allEnded } from "../../../engine/verification/sandbox.ts";
import type { Point } from "../model.ts";

/**
 * By the point's id, the new result of its call.
 * @param baseOf the code on which the call must still give the old result.
 * @param scriptsMax each is a job in the sandbox, and usually has all calls of its issue.
 */
export async function findChangedResults(
  points: readonly Point[],
  { tree, baseOf }: { readonly tree: Tree; baseOf(point: Point): Tree | Promise<Tree> },
  prober: Prober,
  scriptsMax: number,
): Promise<ReadonlyMap<string, string>> {
  const scripts = new Set(points.flatMap(({ call }) => (prober.canRun && call?.script) || []));
  const wanted = [...scripts].slice(0, scriptsMax);
  const changed = points.map(async (point) => {
    const { id, call } = point;
    if (!call || !wanted.includes(call.script)) return [];
    const holdsOn = async (code: Tree) =>
      matchesSteady((await prober.run(call, code, "once")).result, call.result);
    if ((await holdsOn(tree)) || !(await holdsOn(await baseOf(point)))) return [];
    const now = await prober.run(call, tree);
    // A call whose code has moved shows nothing.
    return hasResult(now) ? [[id, now.result] as const] : [];
  });
  return new Map((await allEnded(changed)).flat());
}

/** An agent's word does not reverse a guess whose call gives the same result as before. */
export async function withoutFalseReversals(
  overruled: readonly Overruling[],
  points: readonly Point[],
  tree: Tree,
  prober: Prober,
): Promise<readonly Overruling[]> {
  const checked = overruled.map(async (one) => {
    const call = points.find(({ id }) => id === one.id)?.call;
    if (!one.isReversed || !call || !prober.canRun) return [one];
    return matchesSteady((await prober.run(call, tree, "once")).result, call.result) ? [] : [one];
  });
  return (await allEnded(checked)).flat();
}

const overrulesLine = /^[-*` ]{0,4}overrules:(.*)\n?/gimu;
const confirmsLine = /^[-*` ]{0,4}confirms:(.*)\n?/gimu;
const holdsLine = /^[-*` ]{0,4}still holds:(.*)\n?/gimu;

/**
 * Takes the lines `overrules:`, `confirms:` and `still holds:` out of an answer.
 * @param wordsFor the text that must have the quote which overrules a point.
 */
export function readVerdicts(
  answer: string,
  points: readonly Point[],
  wordsFor: (point: Point) => string,
) {
  const overruling = readNames(answer, overrulesLine);
  const confirming = readNames(overruling.rest, confirmsLine);
  const { names: holding, rest } = readNames(confirming.rest, holdsLine);
  const [quotes, unfounded]: [Record<string, string>, string[]] = [{}, []];
  const reversed: Record<string, boolean> = {};
  for (const line of [...confirming.names, ...overruling.names]) {
    const [, id = "", words = ""] = /^\W*(\d+\.\d+)[\s:,–—-]*(.*)/u.exec(line) ?? [];
    const quote = /^["“](.*)["”]/u.exec(words)?.[1] ?? words;
    const point = points.find((one) => one.id === id);
    if (point && isQuoted(quote, wordsFor(point)))
      [quotes[id], reversed[id]] = [quote, overruling.names.includes(line)];
    else unfounded.push(line);
  }
  const held = holding.flatMap((line) => line.match(/\d+\.\d+/gu) ?? []);
  return { quotes, unfounded, held, reversed, rest };
}
