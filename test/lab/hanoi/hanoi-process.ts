// A process of its own that plays Hanoi and kills itself with SIGKILL at a chosen append.
import type { Store } from "../../../lab/hanoi/journal.ts";
import { runHanoi } from "../../../lab/hanoi/run.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";

const [, , file = "", disks = "8", dieAt = "0"] = process.argv;
const journal: Store & { close(): void } = openJournal(file);
let appends = 0;

const report = await runHanoi(
  { disks: Number(disks), p: 0.99, k: 3, seed: 5 },
  {
    ...journal,
    append(run, seen, events) {
      appends += 1;
      if (appends === Number(dieAt)) process.kill(process.pid, "SIGKILL");
      return journal.append(run, seen, events);
    },
  },
  null,
);
journal.close();
process.stdout.write(JSON.stringify({ ...report, appends }));
