// What people read about code that waits for their approval before it is pushed.
import { writeEdits } from "../patch/format.ts";
import { lineBullet, meaningOf } from "../report/doubts.ts";
import { code, fenced, fitLines, folded } from "../report/markdown.ts";
import { heldBackResults, isTestedEnough } from "../run/delivery.ts";
import { liveChildren, type Run } from "../run/state.ts";
import { ciWithSecretsOf, heldPushOf, heldPushOfUnit, type HeldPush } from "./run.ts";

/** Those of the run's units, and of its draft. */
function heldPushesOf(run: Run): readonly HeldPush[] {
  const all = [
    ...run.active.map((i) => heldPushOfUnit(run, i)),
    ...heldBackResults(run)
      .filter((one) => isTestedEnough(run, one))
      .map((one) => heldPushOf(run, one, run.units[one.unit ?? -1])),
  ];
  return [...new Map(all.flatMap((one) => (one ? [[one.name, one] as const] : []))).values()];
}

/** What `/quorum approve` can name now, also for the run's descendants. */
export const awaitedPushNames = (run: Run): readonly string[] => [
  ...heldPushesOf(run).map(({ name }) => name),
  ...liveChildren(run).flatMap(([, { view }]) => view?.needs?.pushes ?? []),
];

const commandFor = (name: string): string => `\`/quorum approve ${name}\``;

export const heldPushAsk = ({ started }: Run, { name }: HeldPush): string =>
  `Read the flagged code in the status comment of #${started.issue.number}. To have it pushed, ` +
  `comment ${commandFor(name)}.`;

/** Why an approval with these names approves no push; null if it does. */
export function pushApprovalProblem(run: Run, names: readonly string[]): string | null {
  const open = awaitedPushNames(run);
  if (names.length > 0 && names.every((name) => open.includes(name))) return null;
  const commands = open.slice(0, 5).map(commandFor).join(" or ");
  return open.length === 0
    ? "no code waits for approval before its push."
    : `flagged code is approved by its name. Read it, then comment ${commands}.`;
}

const [shownMax, editsCharsMax] = [2, 5000];

/** The blocks of the status comment. */
export function heldPushBlocks(run: Run): readonly string[] {
  const workflows = ciWithSecretsOf(run.started)
    .slice(0, 5)
    .map((one) => code(one));
  return heldPushesOf(run)
    .slice(0, shownMax)
    .flatMap((held) => {
      const flags = held.flags.flatMap((id) => [
        meaningOf(id) ?? `- ${code(id)}`,
        ...held.lines.filter((line) => line.id === id).map((line) => lineBullet(line, code)),
      ]);
      const ask =
        run.phase.kind === "failed" ? "" : ` To allow that, comment ${commandFor(held.name)}.`;
      return [
        "**Flagged code is not pushed.** " +
          `CI would run it beside the secrets of ${workflows.join(", ")}.${ask}`,
        fitLines(flags, 2500).join("\n"),
        folded("Its edits, the flagged files first", fenced(editsText(held), editsCharsMax)),
      ];
    });
}

/** A file is left out if a flagged line of it is not shown, because that may hold a secret. */
function editsText({ edits, lines }: HeldPush): string {
  const linesOf = (path: string) => lines.filter((line) => line.path === path);
  return edits
    .toSorted((a, b) => linesOf(b.path).length - linesOf(a.path).length)
    .map((edit) => {
      if (linesOf(edit.path).some(({ line, text }) => line && !text))
        return `@@ ${edit.path} is not shown, because it may hold a secret`;
      if (edit.kind !== "put") return writeEdits([edit]);
      return `@@ ${edit.path}\n${typeof edit.content === "string" ? edit.content : "(binary)"}`;
    })
    .join("\n");
}
