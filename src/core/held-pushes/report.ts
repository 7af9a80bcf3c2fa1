// What people read about code that waits for their approval before it is pushed.
import { diffBlocks, pathList, unpushedPlace } from "../report/diffs.ts";
import { lineBullet, meaningOf } from "../report/doubts.ts";
import { code, fitLines } from "../report/markdown.ts";
import { heldBackResults, isTestedEnough } from "../run/delivery.ts";
import { liveChildren, type Run } from "../run/state.ts";
import { ciWithSecretsOf, heldPushOf, heldPushOfUnit, type HeldPush } from "./run.ts";

/** Those of the run's units, and of its draft. */
export function heldPushesOf(run: Run): readonly HeldPush[] {
  const all = [
    ...run.active.map((i) => heldPushOfUnit(run, i)),
    ...heldBackResults(run)
      .filter((one) => isTestedEnough(run, one))
      .map((one) => heldPushOf(run, one, one.unit)),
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

/** What a unit's status says of it. */
export const heldPushWords = ({ flags, ciFiles }: HeldPush): string =>
  flags[0]
    ? `has a red flag (${flags.join(", ")}), and CI would run it beside secrets`
    : `changes ${ciFiles.slice(0, 3).join(", ")}, which CI would run beside secrets`;

/** The blocks of the status comment. @param bytesMax for the diffs of each push. */
export function heldPushBlocks(run: Run, bytesMax: number): readonly string[] {
  return heldPushesOf(run).flatMap((held) => {
    const flags = held.flags.flatMap((id) => [
      meaningOf(id) ?? `- ${code(id)}`,
      ...held.lines.filter((line) => line.id === id).map((line) => lineBullet(line, code)),
    ]);
    const danger = held.ciFiles[0]
      ? `It changes ${pathList(held.ciFiles)}, which can reach the secrets of your CI.`
      : `CI would run it beside the secrets of ${pathList(ciWithSecretsOf(run))}.`;
    const ask =
      run.phase.kind === "failed" ? "" : ` To allow that, comment ${commandFor(held.name)}.`;
    return [
      `**Flagged code is not pushed.** ${danger}${ask}`,
      ...(flags[0] ? [fitLines(flags, 2500).join("\n")] : []),
      ...changeBlocks(run, held, bytesMax),
    ];
  });
}

function changeBlocks({ shown }: Run, { name }: HeldPush, bytesMax: number): readonly string[] {
  const { files, url } = shown?.unpushed?.get(name) ?? {};
  if (!files) return ["Read its diff first. The status comment shows it, unless that is paused."];
  if (!files[0]) return ["**Its diff cannot be shown,** because its edits no longer apply."];
  const secret = files.filter(({ diff }) => diff === null).map(({ path }) => path);
  return [
    ...(secret[0] ? [`${pathList(secret)} is not shown, because it may hold a secret.`] : []),
    ...diffBlocks(files, bytesMax, unpushedPlace(url)),
  ];
}
