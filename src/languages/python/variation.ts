// The jobs that record and vary calls in Python. Their programs are in `programs`.
import { isSameEntry, parseStoredPath, textAt, type Tree, withChanges } from "../../core/tree.ts";
import { withFiles } from "../supervisor.ts";
import { type Compared, type Variation, variedMark } from "../variation.ts";
import { moduleOf, pythonProgram } from "./scripts.ts";

const recordedMark = "@@quorum-python-calls ";

export const variation = {
  record: (tests, change) => ({
    ...tests,
    tree: withFiles(tests.tree, { ".quorum-change.json": JSON.stringify(describe(change)) }),
    programs: [...(tests.programs ?? []), "python"],
    command:
      `${pythonProgram("suite")} install; (${tests.command}\n); code=$?; ` +
      `${pythonProgram("suite")} report '${recordedMark}'; exit $code`,
  }),
  vary(tree, change, recorded, limitMs) {
    const samples = recorded.map((output) => {
      const line = output.split("\n").findLast((one) => one.startsWith(recordedMark));
      return line?.slice(recordedMark.length) ?? "";
    });
    if (!samples.some(Boolean)) return null;
    const added = [...change.head.keys()].filter((path) => !change.base.has(path));
    return {
      tree: withFiles(withBase(tree, change.base), {
        ".quorum-change.json": JSON.stringify({ ...describe(change), added, limitMs }),
        ".quorum-recorded": JSON.stringify(samples),
      }),
      command: `${pythonProgram("vary")} '${variedMark}'`,
      library: "hypothesis",
      programs: ["python"],
    };
  },
} satisfies Variation;

/** The changed sources, and both texts of every changed Python file, tests included. */
function describe({ base, head, lines }: Compared) {
  const sources = [...lines].filter(([path]) => path.endsWith(".py"));
  const texts = [...head]
    .filter(([path, entry]) => path.endsWith(".py") && !isSameEntry(entry, base.get(path)))
    .map(([path]) => [path, [base, head].map((side) => textAt(side, path) ?? "")] as const);
  return {
    sources: Object.fromEntries(sources),
    roots: [...new Set(sources.map(([path]) => moduleOf(path, head).root))],
    texts: Object.fromEntries(texts),
  };
}

/** Only the files that differ are sent. The program links the others. */
function withBase(tree: Tree, base: Tree): Tree {
  const copies = [...base].flatMap(([own, entry]) => {
    const differs = entry.mode.startsWith("100") && !isSameEntry(entry, tree.get(own));
    const path = differs ? parseStoredPath(`.quorum-base/${own}`) : null;
    return path === null ? [] : [{ path, entry }];
  });
  return withChanges(tree, copies);
}
