// `move`: brings the App's data from a SQLite folder into PostgreSQL, or back.
import { resolve } from "node:path";
import { makeFolder } from "../../adapters/make-folder.ts";
import { openDatabase, type Database } from "../../adapters/postgres/database.ts";
import { enterDatabase, leaveDatabase } from "../../adapters/postgres/move.ts";
import { enterFolder, holdsData, leaveFolder, openFolder } from "../../adapters/sqlite/folder.ts";
import { many } from "../../core/report/numbers.ts";
import { copyAll, type CopyCounts } from "../../engine/stored-data.ts";
import { dataFolder, isDatabaseUrl } from "../../service/settings.ts";
import { emptySpool, spoolFiles } from "../../service/webhook-spool.ts";
import { loadServiceEnvironment } from "../app-setup/variables.ts";
import { Misuse, option, Refusal, textOf, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- move --to postgres://quorum@db.example.com/quorum\n" +
    "npm run quorum -- move --to .quorum\n\n" +
    "Stop the app first. The source keeps its data, but the app no longer starts on it.",
  options: {
    to: option("PLACE", "a PostgreSQL URL, `postgres` for QUORUM_DATABASE_URL, or a folder"),
    from: option(
      "PLACE",
      "the same; default QUORUM_DATA, or for a move to a folder QUORUM_DATABASE_URL",
    ),
  },
  async run(values) {
    const { env } = loadServiceEnvironment();
    const given = textOf(values, "to");
    if (!given) throw new Misuse("Give --to with a PostgreSQL URL or a folder.");
    const isToDatabase = namesDatabase(given);
    const from = textOf(values, "from") ?? (isToDatabase ? dataFolder(env) : "postgres");
    if (namesDatabase(from) === isToDatabase) {
      throw new Misuse("One of --from and --to must be a folder, and the other a database.");
    }
    const [folder, place] = isToDatabase ? [resolve(from), given] : [resolve(given), from];
    const url = place === "postgres" ? (env["QUORUM_DATABASE_URL"]?.trim() ?? "") : place;
    if (!isDatabaseUrl(url)) {
      throw new Misuse(
        "Name the database as postgres://user@host/name, or in QUORUM_DATABASE_URL.",
      );
    }
    const db = await openDatabase(url, { isPatient: true });
    try {
      console.log(await (isToDatabase ? moveToDatabase(folder, db) : moveToFolder(db, folder)));
    } finally {
      await db.close();
    }
    return 0;
  },
};

/** Any URL counts, so that a mistyped one does not become a folder named after a password. */
const namesDatabase = (place: string): boolean => place === "postgres" || /:\/|@/.test(place);

async function moveToDatabase(folder: string, db: Database): Promise<string> {
  if (!holdsData(folder)) {
    throw new Refusal(`${folder} has no current data of the app. Name its folder with --from.`);
  }
  // Opening chains older journals, and the spool may hold webhooks from before a crash.
  const files = openFolder(folder);
  await emptySpool(spoolFiles(folder), (one) => files.inbox.put(one)).finally(files.close);
  const copied = await leaveFolder(folder, db.name, (source) =>
    enterDatabase(db, (target) => copyAll(source, target)),
  );
  return (
    `Moved ${copiedText(copied)} from ${folder} to the database ${db.name}.\n` +
    "Start the app with QUORUM_DATABASE_URL set to it."
  );
}

async function moveToFolder(db: Database, folder: string): Promise<string> {
  const copied = await leaveDatabase(db, folder, (source) => {
    makeFolder(folder, 0o700);
    return enterFolder(folder, (target) => copyAll(source, target));
  });
  return (
    `Moved ${copiedText(copied)} from the database ${db.name} to ${folder}.\n` +
    "Start the app with QUORUM_DATA set to that folder, and without QUORUM_DATABASE_URL."
  );
}

const copiedText = ({ run, inbox, day }: CopyCounts): string =>
  `${many(run, "run")}, ${many(inbox, "webhook")} and ${many(day, "daily total")}`;
