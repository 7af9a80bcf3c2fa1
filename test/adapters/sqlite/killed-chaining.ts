// A process that chains an older journal, and is killed halfway through the given run.
import { DatabaseSync } from "node:sqlite";
import { chainOlderEvents, chainSchema } from "../../../src/adapters/sqlite/hash-chain.ts";

const [, , file = "", run = ""] = process.argv;
const db = new DatabaseSync(file);
db.function("die", (name) => Number(name === run && process.kill(process.pid, "SIGKILL")));
db.exec(
  `${chainSchema} create temp trigger halfway after insert on link when new.version > 1000 ` +
    "begin select die(new.run); end",
);
chainOlderEvents(db, 1);
