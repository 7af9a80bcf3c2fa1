// The Syntax port over web-tree-sitter and oxc: short texts are parsed here, long ones in a thread.
import {
  MessageChannel,
  receiveMessageOnPort,
  Worker,
  type MessagePort,
} from "node:worker_threads";
import { packageFile } from "../../core/package-files.ts";
import type { ParsedText, Skim, Syntax } from "../../core/patch/edit.ts";
import { languageOf, languages, type Language } from "../../languages/table.ts";
import { openParser, readHere, safeCharsMax, type Read, type Reads } from "./parser.ts";
import { Recent } from "./recent.ts";

const textBytesMax = 512 * 1024;
const recentMax = 64;

/** Loads the grammars once; the port is synchronous and keeps the last 64 results. */
export async function openSyntax(): Promise<Syntax> {
  for (const language of languages) await openParser(language);
  const parses = new Recent<ParsedText | null>(recentMax);
  const skims = new Recent<Skim | null>(recentMax);
  const threads = new Threads();
  let sound = true;
  function read<How extends keyof Reads>(
    how: How,
    language: Language,
    text: string,
  ): Reads[How] | null {
    if (!sound || text.length > safeCharsMax) return threads.read(how, language, text);
    const here = readHere(how, language, text);
    ({ sound } = here);
    return here.read;
  }
  return {
    languageOf,
    parse: (language, text) =>
      tooLarge(text)
        ? null
        : parses.get(`${language}\n${text}`, () => read("parse", language, text)),
    skim: (language, text) =>
      tooLarge(text) ? null : skims.get(`${language}\n${text}`, () => read("skim", language, text)),
    names: (language, text) => (tooLarge(text) ? null : read("names", language, text)),
  };
}

/** UTF-16 length first: a text of that many units has at least as many UTF-8 bytes. */
const tooLarge = (text: string): boolean =>
  text.length > textBytesMax || Buffer.byteLength(text) > textBytesMax;

// § Parses synchronously in a worker thread, and replaces a worker that fails.

/** In which a thread starts and loads its first grammar on a busy machine. */
const startMsMax = 10_000;
/** For any text: the parse budget, which is looked at only now and then, and loading a grammar. */
const answerMsMax = 3000;

/** Trees live for one text: more room for them only makes the process larger. */
const youngMbMax = 24;

/** What the thread is asked. */
export interface Asked<How extends keyof Reads = keyof Reads> {
  readonly how: How;
  readonly language: Language;
  readonly text: string;
}

/** What the thread is given: where it raises a flag when an answer is there. */
export interface WorkerData {
  readonly flag: SharedArrayBuffer;
}

/** Parses in a thread that is started when it is needed first; keeps no process alive. */
export class Threads {
  #thread: Thread | null = null;

  /** @returns null when there is no tree, or the thread did not answer in time. */
  read<How extends keyof Reads>(how: How, language: Language, text: string): Reads[How] | null {
    this.#thread ??= new Thread();
    const answer = this.#thread.read({ how, language, text });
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

  /** The first text has no more time than any other: it may be made to take all that it gets. */
  read<How extends keyof Reads>(asked: Asked<How>): Read<How> | null {
    this.#started ||= this.#ask({ ...asked, text: "" }, startMsMax) !== null;
    return this.#started ? this.#ask(asked, answerMsMax) : null;
  }

  #ask<How extends keyof Reads>(asked: Asked<How>, limitMs: number): Read<How> | null {
    Atomics.store(this.#signal, 0, 0);
    this.#port.postMessage(asked, []);
    // On a busy machine the thread gets its time in pieces: it is waited for while it works.
    const begun = process.cpuUsage();
    for (let usedMs = 0; Atomics.wait(this.#signal, 0, 0, limitMs) === "timed-out";) {
      const nowMs = process.cpuUsage(begun).user / 1000;
      if (nowMs > limitMs / 2 || nowMs < usedMs + limitMs / 100) return null;
      usedMs = nowMs;
    }
    const received: { readonly message: Read<How> } | undefined = receiveMessageOnPort(this.#port);
    return received?.message ?? null;
  }

  end(): void {
    this.#port.close();
    void this.#worker.terminate();
  }
}
