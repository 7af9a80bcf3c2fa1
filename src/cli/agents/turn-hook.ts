// The hook of a coding agent: notes where a turn starts, and at its end decides whether the agent
// must hear of a regression.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { openMemory, type HookMemory } from "./hook-memory.ts";
import { checkLimitMs } from "./hosts.ts";
import {
  baseOf,
  digestOfCode,
  findCheckout,
  saveStart,
  takeTurn,
  turnFrom,
  uncheckedText,
} from "./turn.ts";

/** A text for the agent, which then goes on, or for the person. Null is silence. */
export type Word = { readonly to: "agent" | "person"; readonly text: string } | null;

/** An agent whose every fix breaks something else is let go after this many. */
const returnsMax = 3;
const toldMax = 500;

/** A prompt in an open turn, or after an interrupted one, must not hide the edits made so far. */
export function startTurn(folder: string, session: string): void {
  const place = findCheckout(folder);
  if (place === null) return;
  const memory = openMemory(place.top);
  if (memory.turnOf(session)?.isOpen) return;
  const turn = turnFrom(place, session);
  memory.saveTurn(turn);
  saveStart(place, memory.startFileOf(session));
  // Whatever was found earlier is committed or gone, so the same finding would be a new one.
  if (turn.seen === "") memory.write({ told: [] });
}

/** Throws where git or the cache fails, so that nothing is handed back that is not remembered. */
export async function endTurn(
  folder: string,
  session: string,
  limitMs = checkLimitMs,
): Promise<Word> {
  const place = findCheckout(folder);
  if (place === null) return null;
  const memory = openMemory(place.top);
  const release = memory.lock();
  if (release === null) return null;
  try {
    // If the host did not report the start, the turn began when the last one ended.
    const [turn, next] = [takeTurn(place, session), turnFrom(place, session)];
    const base = baseOf(place, turn);
    const seen = base === place.head ? next.seen : digestOfCode(place, base);
    const returns = turn?.returns ?? 0;
    // The change was taken back, and its findings with it.
    if (seen === "" && turn?.seen) memory.write({ told: [] });
    const isNew = seen !== "" && seen !== turn?.seen;
    const start = memory.startFileOf(session);
    const result = isNew ? await checkTurn(place.top, base, start, limitMs) : null;
    const mayReturn = returns < returnsMax && !result?.isOlder;
    const word = result && (await wordOn(result, memory, { ...place, base }, mayReturn));
    if (word?.to === "agent") {
      memory.saveTurn({ ...(turn ?? next), seen, isOpen: true, returns: returns + 1 });
    } else if (result?.isCutOff && !turn?.wasCutOff) {
      // Its installs are kept, so one more try at the next stop may well end in time.
      memory.saveTurn({ ...(turn ?? { ...next, seen: "" }), isOpen: true, wasCutOff: true });
    } else {
      memory.saveTurn({ ...next, isOpen: false });
      rmSync(start, { force: true });
    }
    // That may be another session's work, so it is not handed back.
    const text = turn && word?.to !== "agent" ? uncheckedText(place, turn, next) : "";
    if (text === "") return word;
    return { to: "person", text: `${word?.text ?? ""} ${text}`.trim() };
  } finally {
    release();
  }
}

/**
 * A commit's test results are kept, so the first check is against that. Only a regression is then
 * held against the work that the turn began with.
 */
async function checkTurn(top: string, base: string, start: string, limitMs: number) {
  const { checkInChild } = await import("./child-check.ts");
  const [options, endMs] = [["--quick", "--base", base], Date.now() + limitMs];
  const whole = { ...(await checkInChild(top, options, limitMs)), isOlder: false };
  if (whole.verdict !== "regression" || !existsSync(start)) return whole;
  if (readFileSync(start, "utf8") === JSON.stringify({ head: base, files: {} })) return whole;
  const own = await checkInChild(
    top,
    [...options, "--turn", start],
    Math.max(1, endMs - Date.now()),
  );
  // Tests that were broken before the turn may leave this check without a verdict.
  if (own.verdict !== "regression") return { ...whole, isOlder: !own.isCutOff };
  const brokenTests = own.brokenTests.filter((name) => whole.brokenTests.includes(name));
  const hasFinding = whole.findings.some(({ kind }) => kind === "regression");
  return { ...own, brokenTests, findings: hasFinding ? own.findings : [], isOlder: false };
}

async function wordOn(
  result: Awaited<ReturnType<typeof checkTurn>>,
  memory: HookMemory,
  { top, base }: { top: string; base: string },
  mayReturn: boolean,
): Promise<Word> {
  const { told, notice } = memory.read();
  if (result.verdict === "passed") {
    // A regression that comes back after its fix is a new one.
    memory.write({ told: [], notice: "" });
    return null;
  }
  const { handBackText, noticeText, selectUntold } = await import("./hand-back.ts");
  const { untold, marks } = selectUntold(result, told, top);
  if (untold !== null && mayReturn) {
    memory.write({ told: [...new Set([...marks, ...told])].slice(0, toldMax), notice: "" });
    return { to: "agent", text: handBackText(untold, base) };
  }
  const text = noticeText(result);
  memory.write({ notice: text });
  return text === notice ? null : { to: "person", text };
}
