// The sample's held-back tests. They judge behaviour alone, however the work was split or tested.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathsOf } from "../../src/core/brief/brief.ts";
import { assert } from "../../src/core/kernel.ts";
import { packageFile } from "../../src/core/package-files.ts";
import type { Run } from "../../src/core/run/state.ts";
import { parsePath, withChanges, type Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";

/** Names of failing tests by the source file that they are about. */
type Failures = ReadonlyMap<string, readonly string[]>;

/**
 * Runs the held-back tests, which are in no repository, prompt or check, on a library's tree.
 * @param only the source files to look at; all by default.
 * @param folder in it, `join.test.js` tests what the issue asks of `src/join.js`.
 */
export async function heldBackFailures(
  tree: Tree,
  sandbox: Sandbox,
  only?: readonly string[],
  folder = packageFile("sample/heldback"),
): Promise<Failures> {
  const runs = readdirSync(folder).map(async (name): Promise<[string, readonly string[]]> => {
    const source = `src/${name.replace(".test", "")}`;
    if (only && !only.includes(source)) return [source, []];
    const path = parsePath(`heldback/${name}`);
    assert(path !== null, `${name} is not a path`);
    const content = readFileSync(join(folder, name), "utf8");
    const outcome = await sandbox.run({
      tree: withChanges(tree, [{ path, entry: { mode: "100644", content } }]),
      command: `node --test-reporter=tap ${path}`,
      limitMs: 60_000,
    });
    if (outcome.kind !== "finished") return [source, [`${name} did not finish`]];
    if (outcome.code === 0 && /^ok \d+ - /mu.test(outcome.output)) return [source, []];
    return [source, outcome.output.match(/(?<=^not ok \d+ - ).+/gmu) ?? [`${name} did not load`]];
  });
  return new Map((await Promise.all(runs)).filter(([, failed]) => failed.length > 0));
}

/**
 * The merged units that answer for failures: the last of those that name the file, or of all where
 * none does. While one of them is not merged, the work is unfinished and not wrong.
 */
export function wrongUnits({ plan, units }: Run, failures: Failures) {
  const all = plan.units.map((unit, i) => ({ unit, phase: units[i]?.phase.kind }));
  const wrong = new Map<string, readonly string[]>();
  for (const [source, failed] of failures) {
    const naming = all.filter(({ unit }) => pathsOf(unit).includes(source));
    const owners = naming.length > 0 ? naming : all;
    const id = owners.at(-1)?.unit.id;
    if (id === undefined || owners.some(({ phase }) => phase !== "merged")) continue;
    wrong.set(id, [...(wrong.get(id) ?? []), ...failed]);
  }
  return [...wrong].map(([unit, failed]) => ({ unit, failed }));
}
