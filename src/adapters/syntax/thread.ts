// The worker thread that parses long texts, so that a parser crash affects nothing else.
import { workerData, type MessagePort } from "node:worker_threads";
import type { ParseRequest, WorkerData } from "./open.ts";
import { openParser, readInThisThread, type SyntaxReading, type SyntaxReadings } from "./parser.ts";

const { port, flag }: WorkerData & { readonly port: MessagePort } = workerData;
const signal = new Int32Array(flag);

function answer(read: SyntaxReading<keyof SyntaxReadings>): void {
  port.postMessage(read);
  Atomics.store(signal, 0, 1);
  Atomics.notify(signal, 0);
}

port.on("message", ({ how, language, text }: ParseRequest) => {
  openParser(language).then(
    () => answer(readInThisThread(how, language, text)),
    () => answer({ read: null, sound: false }),
  );
});
