// The worker thread that parses long texts, so that a parser crash affects nothing else.
import { workerData, type MessagePort } from "node:worker_threads";
import type { WorkerData } from "./open.ts";
import { openParser, readInThisThread, type ParseRequest, type SyntaxReading } from "./parser.ts";

const { port, flag }: WorkerData & { readonly port: MessagePort } = workerData;
const signal = new Int32Array(flag);

function answer(read: SyntaxReading<ParseRequest["how"]>): void {
  port.postMessage(read);
  Atomics.store(signal, 0, 1);
  Atomics.notify(signal, 0);
}

port.on("message", (asked: ParseRequest) => {
  openParser(asked.language).then(
    () => answer(readInThisThread(asked)),
    () => answer({ read: null, sound: false }),
  );
});
