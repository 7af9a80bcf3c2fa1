// The names that users of a library can reach, and which of them a change takes away. Both sides
// list their names, and a probe then shows each loss. None of this compares the changed behaviour.
import { z } from "zod";
import { isWorkingResult } from "../../../core/comparison/script-output.ts";
import { firstOfEach } from "../../../core/kernel.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { jsonIn } from "../../../core/text/json.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { compareProbe } from "../../../engine/agents/examining/run-probes.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import { namesMark, type PublicModules, type PublicName } from "../../../languages/public-names.ts";
import { supportedLanguages } from "../../../languages/table.ts";
import type { CheckContext } from "./context.ts";
import type { SeenDifference } from "./observe.ts";

const goneMax = 40;

/**
 * `reachable` is what users of the base can reach, as far as the change may concern it: each export
 * by its exported and its defined name, and each member as `add` and as `Cart.add`. It is null for
 * an application, and for a library that does not load.
 */
export async function comparePublicNames(context: CheckContext) {
  const { base, head, changes } = context;
  const change = {
    base: base.tree,
    head: head.tree,
    paths: changes.product.map(({ path }) => path),
  };
  const reachable = new Set<string>();
  const gone: SeenDifference[] = [];
  for (const modules of supportedLanguages.flatMap((one) => one.publicModules?.(change) ?? [])) {
    const listed = await listNames(modules, base);
    const before = listed.filter((name) => modules.standingOf(name) !== "private");
    if (!before.some(({ keys }) => keys.length > 0)) continue;
    for (const spelling of spellingsOf(before)) reachable.add(spelling);
    const missing = findMissing(before, await listNames(modules, head), context);
    gone.push(...(await showLosses(missing, modules, context)));
  }
  return { reachable: reachable.size > 0 ? reachable : null, gone };
}

const listShape = z.object({
  module: z.string(),
  names: z.array(z.object({ keys: z.array(z.string()), definedAs: z.string().optional() })),
});

async function listNames(modules: PublicModules, { tree, sandbox }: CheckContext["base"]) {
  const { output } = requireRan(await sandbox.command(modules.job(tree)));
  return output.split("\n").flatMap((line): readonly PublicName[] => {
    if (!line.startsWith(namesMark)) return [];
    // The repository's code can print anything.
    const list = listShape.safeParse(jsonIn(line.slice(namesMark.length))).data;
    return list?.names.map((name) => ({ module: list.module, ...name })) ?? [];
  });
}

const idOf = (module: string, keys: readonly string[]): string => [module, ...keys].join(" ");
const withoutPrototype = (keys: readonly string[]) => keys.filter((key) => key !== "prototype");

function spellingsOf(names: readonly PublicName[]): readonly string[] {
  const defined = new Map(names.map((one) => [idOf(one.module, one.keys), one.definedAs]));
  return names.flatMap(({ module, keys, definedAs }) => {
    const path = withoutPrototype(keys);
    const owners = [path.at(-2), defined.get(idOf(module, path.slice(0, -1)))];
    const members = owners.map((owner) => owner && `${owner}.${path.at(-1)}`);
    return [path.at(-1), definedAs, ...members].flatMap((one) => one || []);
  });
}

/** The members of a missing owner are left out, and so is a module that offered nothing. */
function findMissing(
  before: readonly PublicName[],
  after: readonly PublicName[],
  { base, changes }: CheckContext,
): readonly PublicName[] {
  const kept = new Set(after.map(({ module, keys }) => idOf(module, keys)));
  // A member that became a field is there only on instances, which no list shows.
  const fields =
    /(?<=^\+.*\b(?:this|self)\.|^\+\s+(?:(?:public|readonly) )*)[\w$]+(?=[?!]? *[:=](?!=))/gmu;
  const assigned = new Set(diffOf(base.tree, changes.source).match(fields));
  return before.filter(({ module, keys }) => {
    if (kept.has(idOf(module, keys))) return false;
    if (keys.length === 0) return before.some((one) => one.module === module && one.keys[0]);
    const hasOwner = kept.has(idOf(module, withoutPrototype(keys.slice(0, -1))));
    return hasOwner && !(keys.length > 1 && assigned.has(keys.at(-1) ?? ""));
  });
}

const showsLoss = (result: string): boolean => /^(?:false|"undefined"$|throws )/iu.test(result);

/** Whether a module fails only for want of an install, which may be the sandbox's fault. */
function lacksPackage({ module }: PublicName, result: string): boolean {
  const wanted = /(?:Cannot find (?:module|package)|No module named) '(@?\w[\w-]*)/u.exec(
    result,
  )?.[1];
  return result.includes("PackageNotFoundError") || (!!wanted && !module.startsWith(wanted));
}

async function showLosses(
  missing: readonly PublicName[],
  modules: PublicModules,
  { base, head }: CheckContext,
): Promise<readonly SeenDifference[]> {
  const rows = missing
    .map((name) => ({ ...name, ...modules.callFor(name), standing: modules.standingOf(name) }))
    .toSorted((a, b) => Number(b.standing === "declared") - Number(a.standing === "declared"))
    .slice(0, goneMax);
  if (rows.length === 0) return [];
  const { harness } = modules;
  const setups = [...new Set(rows.map(({ setup }) => setup))].join("\n");
  const script = harness.scriptOf(
    setups,
    rows.map(({ call }) => call),
  );
  const { before, differences } = await compareProbe({ harness, script }, base, head);
  const losses = differences
    .filter((one) => isWorkingResult(one.before) && showsLoss(one.after))
    .flatMap((difference) => {
      const row = rows[before.rows.findIndex(({ input }) => input === difference.label)];
      return row && !lacksPackage(row, difference.after) ? { ...row, difference } : [];
    });
  // A package often exports again what one of its modules defines.
  const nameOf = ({ module, keys }: PublicName) => withoutPrototype(keys).join(".") || module;
  const distinct = firstOfEach(losses, nameOf);
  return [...Map.groupBy(distinct, ({ standing }) => standing)].flatMap(([standing, same]) => {
    const names = shortList(same.map(nameOf));
    const byRule: SeenDifference["byRule"] =
      standing === "declared"
        ? { kind: "regression", reason: `Users can no longer reach ${names}.` }
        : { kind: "difference", reason: `Gone, but perhaps never meant for users: ${names}.` };
    return same.map(({ difference, setup, call }) => ({
      ...difference,
      setup,
      call,
      byRule,
    }));
  });
}
