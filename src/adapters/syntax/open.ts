// The Syntax port over web-tree-sitter and oxc: short texts are parsed here, long ones in a thread.
import {
  MessageChannel,
  receiveMessageOnPort,
  Worker,
  type MessagePort,
} from "node:worker_threads";
import { LRUCache } from "lru-cache";
import { packageFile } from "../../core/package-files.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { languageOf, languages, supportOf, type Language } from "../../languages/table.ts";
import {
  openParser,
  readInThisThread,
  safeCharsMax,
  type ParseRequest,
  type SyntaxReading,
  type SyntaxReadings,
} from "./parser.ts";

const textBytesMax = 1024 * 1024;
const recentMax = 64;
const recentCharsMax = 32 * 1024 * 1024;

/** Loads the grammars once; the port is synchronous and keeps the last 64 results. */
export async function openSyntax(): Promise<Syntax> {
  for (const language of languages) await openParser(language);
  const threads = new ParserThreads();
  let sound = true;
  function read<How extends keyof SyntaxReadings>(asked: ParseRequest<How>) {
    if (!sound || asked.text.length > safeCharsMax) return threads.read(asked);
    const here = readInThisThread(asked);
    ({ sound } = here);
    return here.read;
  }
  function keepingRecent<How extends keyof SyntaxReadings>(how: How) {
    const recent = new LRUCache<string, Pick<SyntaxReading<How>, "read">>({
      max: recentMax,
      maxSize: recentCharsMax,
      sizeCalculation: (_, key) => key.length,
    });
    return (language: Language, text: string): SyntaxReadings[How] | null => {
      if (isTooLarge(text)) return null;
      const key = `${language}\n${text}`;
      const entry = recent.get(key) ?? { read: read({ how, language, text }) };
      recent.set(key, entry);
      return entry.read;
    };
  }
  const parseAsItIs = keepingRecent("parse");
  const parse: Syntax["parse"] = (language, text) => {
    const parsed = parseAsItIs(language, text);
    const known = parsed?.errors[0] && supportOf(language).inKnownSyntax?.(text);
    if (!parsed || !known) return parsed;
    return { ...parsed, errors: (parseAsItIs(language, known) ?? parsed).errors };
  };
  return {
    languageOf,
    parse,
    skim: keepingRecent("skim"),
    names: (language, text) => (isTooLarge(text) ? null : read({ how: "names", language, text })),
  };
}

/** UTF-16 length first: a text of that many units has at least as many UTF-8 bytes. */
const isTooLarge = (text: string): boolean =>
  text.length > textBytesMax || Buffer.byteLength(text) > textBytesMax;

// Parses synchronously in a worker thread, and replaces a worker that fails.

/** How long a thread may take to start and load its first grammar on a busy machine. */
const startMsMax = 10_000;
/**
 * How long one text may take: the parse budget, which is checked only at intervals, and a grammar's
 * loading.
 */
const answerMsMax = 3000;
/** A longer text may take longer in proportion. */
const longChars = 256 * 1024;

/**
 * A tree lives only while its text is read, so a larger young generation would only waste memory.
 */
const youngMbMax = 24;

/** The thread raises the flag when its answer is ready. */
export interface WorkerData {
  readonly flag: SharedArrayBuffer;
}

/** Parses in a thread that is started when it is needed first; keeps no process alive. */
export class ParserThreads {
  #thread: Thread | null = null;

  /** @returns null when there is no tree, or the thread did not answer in time. */
  read<How extends keyof SyntaxReadings>(asked: ParseRequest<How>): SyntaxReadings[How] | null {
    this.#thread ??= new Thread();
    const answer = this.#thread.read(asked);
    if (!answer?.sound) {
      this.#thread.end();
      this.#thread = null;
    }
    return answer?.read ?? null;
  }
}

class Thread {
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #signal: Int32Array;
  #started = false;

  constructor() {
    const { port1, port2 } = new MessageChannel();
    const flag = new SharedArrayBuffer(4);
    this.#signal = new Int32Array(flag);
    this.#port = port1;
    this.#worker = new Worker(packageFile("src/adapters/syntax/thread.ts"), {
      workerData: { port: port2, flag },
      transferList: [port2],
      resourceLimits: { maxYoungGenerationSizeMb: youngMbMax },
    });
    // A thread that ended is noticed by the next text, which gets no answer from it.
    this.#worker.on("error", () => {});
    this.#worker.unref();
    this.#port.unref();
  }

  /**
   * Starts the thread with an empty text, so that a hostile first text cannot use the start's time.
   */
  read<How extends keyof SyntaxReadings>(asked: ParseRequest<How>): SyntaxReading<How> | null {
    this.#started ||= this.#ask({ ...asked, text: "" }, startMsMax) !== null;
    return this.#started
      ? this.#ask(asked, answerMsMax * Math.max(1, asked.text.length / longChars))
      : null;
  }

  #ask<How extends keyof SyntaxReadings>(
    asked: ParseRequest<How>,
    limitMs: number,
  ): SyntaxReading<How> | null {
    Atomics.store(this.#signal, 0, 0);
    this.#port.postMessage(asked, []);
    // A busy machine may starve the thread, so the wait goes on while the process makes progress
    // and has used little processor time.
    const begun = process.cpuUsage();
    for (let usedMs = 0; Atomics.wait(this.#signal, 0, 0, limitMs) === "timed-out";) {
      const nowMs = process.cpuUsage(begun).user / 1000;
      if (nowMs > limitMs / 2 || nowMs < usedMs + limitMs / 100) return null;
      usedMs = nowMs;
    }
    return receiveMessageOnPort(this.#port)?.message ?? null;
  }

  end(): void {
    this.#port.close();
    void this.#worker.terminate();
  }
}
