// A process that times the disk's own write and fsync until its standard input ends.
import { closeSync, fsyncSync, openSync, writeSync } from "node:fs";

/** As large as a delivery. */
const record = Buffer.alloc(11_000, "x");
const pauseMs = 20;

if (import.meta.main) {
  const file = openSync(process.argv[2] ?? "", "a");
  const syncsMs: number[] = [];
  // Blocking calls, so that no wait for a thread or for the event loop counts as the disk's.
  const probe = (): void => {
    const began = performance.now();
    writeSync(file, record);
    fsyncSync(file);
    syncsMs.push(performance.now() - began);
  };
  probe();
  const timer = setInterval(probe, pauseMs);
  process.stdin.resume().on("end", () => {
    clearInterval(timer);
    closeSync(file);
    process.stdout.write(JSON.stringify(syncsMs));
  });
}
