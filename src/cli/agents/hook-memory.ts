// What the hook keeps between its calls, and the lock that lets only one of them check.
import { hash } from "node:crypto";
import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { makeFolder } from "../../adapters/make-folder.ts";
import { readOrEmpty } from "../../adapters/read-limited.ts";
import { cacheFolder } from "../../adapters/sandbox/install/cache-folder.ts";
import { jsonIn } from "../../core/text/json.ts";
import { hookLimitMs } from "./hosts.ts";

const turnShape = z.object({
  session: z.string(),
  /** HEAD when the turn began, and the time of that. */
  head: z.string().regex(/^[\da-f]+$/u),
  sinceMs: z.number(),
  /** The digest of the code that needs no check, because the turn began with it or it had one. */
  seen: z.string(),
  /** False once the agent has stopped. */
  isOpen: z.boolean(),
  /** How often the agent was sent back in this turn. */
  returns: z.number(),
  /** A check of this turn did not end in time. */
  wasCutOff: z.boolean().optional(),
  /** By their folders, the states of the other checkouts when it began. */
  elsewhere: z.record(z.string(), z.string()).optional(),
  /** By their paths, the states of the edited files that git was told not to look at. */
  hidden: z.record(z.string(), z.string()).optional(),
});

const memoryShape = z.object({
  /** The latest of each session, newest first. */
  turns: z.array(turnShape).default([]),
  /** The marks of the findings that an agent was given. */
  told: z.array(z.string()).default([]),
  /** The last thing that the person was told. */
  notice: z.string().default(""),
});

export type Turn = z.infer<typeof turnShape>;
type Memory = z.infer<typeof memoryShape>;

const sessionsMax = 20;

/** What the hook remembers of a checkout, in Quorum's cache. Writing throws. */
export function openMemory(top: string) {
  const file = join(cacheFolder(process.env, null), "turns", hash("sha256", top).slice(0, 32));
  makeFolder(dirname(file), 0o711);
  const read = (): Memory =>
    memoryShape.safeParse(jsonIn(readOrEmpty(`${file}.json`))).data ?? memoryShape.parse({});
  const write = (changes: Partial<Memory>): void => {
    const draft = `${file}.${process.pid}`;
    writeFileSync(draft, JSON.stringify({ ...read(), ...changes }), { mode: 0o600 });
    renameSync(draft, `${file}.json`);
  };
  const startFileOf = (session: string) => `${file}.${hash("sha256", session).slice(0, 16)}.start`;
  return {
    read,
    write,
    turnOf: (session: string) => read().turns.find((one) => one.session === session),
    saveTurn(turn: Turn): void {
      const others = read().turns.filter(({ session }) => session !== turn.session);
      write({ turns: [turn, ...others].slice(0, sessionsMax) });
      for (const old of others.slice(sessionsMax - 1))
        rmSync(startFileOf(old.session), { force: true });
    },
    startFileOf,
    lock: () => takeLock(`${file}.lock`),
  };
}

export type HookMemory = ReturnType<typeof openMemory>;

/** @returns the function that releases it, or null while another hook holds it. */
function takeLock(file: string): (() => void) | null {
  const release = () => rmSync(file, { force: true });
  if (isAbandoned(file)) release();
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return release;
  } catch (error) {
    if (codeOf(error) === "EEXIST") return null;
    throw error;
  }
}

/** Hosts kill a hook when the person interrupts. The age covers a process id that is used again. */
function isAbandoned(lock: string): boolean {
  try {
    if (Date.now() - statSync(lock).mtimeMs > hookLimitMs) return true;
    return !process.kill(Number(readFileSync(lock, "utf8")), 0);
  } catch (error) {
    return codeOf(error) === "ESRCH";
  }
}

const codeOf = (error: unknown): unknown => error instanceof Error && Reflect.get(error, "code");
