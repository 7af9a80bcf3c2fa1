// `forget`: deletes whole runs by installation, repository and age, and leaves their last hashes.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { compactFiles, eraserOf } from "../../adapters/sqlite/forget.ts";
import { openJournal } from "../../adapters/sqlite/journal.ts";
import { many } from "../../core/report/numbers.ts";
import {
  dayMs,
  hasEndedBefore,
  isInScope,
  openFamilies,
  type Eraser,
  type EraseScope,
} from "../../engine/journal/forgetting.ts";
import { causeOf } from "../../engine/log.ts";
import { hasContent, spoolFiles } from "../../service/webhook-spool.ts";
import { appSettings, connectTo } from "../stored-runs.ts";
import { flag, Misuse, option, Refusal, textOf, type OptionValues, type Verb } from "../verb.ts";

interface ForgetRequest {
  readonly scope: EraseScope;
  readonly days: number | undefined;
  readonly isDry: boolean;
}

export const verb: Verb = {
  usage:
    "npm run quorum -- forget [--installation ID] [--repository ID] [--older-than DAYS] " +
    "[--dry-run]\n\n" +
    "Deletes what matches every option from the app's data, in QUORUM_DATABASE_URL or\n" +
    "QUORUM_DATA. Without PostgreSQL, stop the app first. Nothing on GitHub is changed.",
  options: {
    installation: option(
      "ID",
      "GitHub's id of the installation, which ends the address of its settings page",
    ),
    repository: option("ID", "GitHub's id of the repository: 1007 for the run 1007/1-k3fa"),
    "older-than": option(
      "DAYS",
      "only runs that ended more than this many days ago; without it, open runs too",
    ),
    "dry-run": flag("list the runs, and delete nothing"),
  },
  async run(values) {
    const request = requestOf(values);
    const { databaseUrl, data } = appSettings();
    await (databaseUrl ? forgetInDatabase(databaseUrl, request) : forgetInFolder(data, request));
    return 0;
  },
};

function requestOf(values: OptionValues): ForgetRequest {
  const number = (name: string, meaning: string): number | undefined => {
    const text = textOf(values, name);
    if (text === null) return undefined;
    if (!/^[1-9]\d{0,14}$/.test(text)) throw new Misuse(`Give --${name} ${meaning}.`);
    return Number(text);
  };
  const installation = number("installation", "ID, the number of an installation");
  const repository = number("repository", "ID, the number before the slash in the id of a run");
  const days = number("older-than", "DAYS, a whole number above 0");
  if ((installation ?? repository ?? days) === undefined) {
    throw new Misuse("Give --repository ID, --installation ID or --older-than DAYS.");
  }
  const scope = { ...(installation && { installation }), ...(repository && { repository }) };
  return { scope, days, isDry: values["dry-run"] === true };
}

async function forgetInDatabase(url: string, request: ForgetRequest): Promise<void> {
  const postgres = await import("../../adapters/postgres/forget.ts");
  const db = await connectTo(url);
  await forgetRuns(postgres.eraserOf(db), request, `the database ${db.name}`).finally(() =>
    db.close(),
  );
}

async function forgetInFolder(data: string, request: ForgetRequest): Promise<void> {
  if (!["journal.db", "inbox.db"].every((name) => existsSync(join(data, name)))) {
    throw new Refusal(`${data} holds no data of the app. Set QUORUM_DATA to its folder.`);
  }
  if (spoolFiles(data).some(hasContent)) {
    throw new Refusal(
      "The app runs, or was killed before it had stored its last webhooks. " +
        "Stop it, or start it with QUORUM_PAUSED=all and stop it again.",
    );
  }
  const journal = openJournal(join(data, "journal.db"));
  try {
    await forgetRuns(eraserOf(journal, data), request, data);
    try {
      if (!request.isDry) compactFiles(journal, data);
    } catch (error) {
      throw new Refusal(
        `The files could not be rewritten (${causeOf(error)}), so they keep their size and may ` +
          "hold fragments of the deleted data. Make room for a copy of them, and run this again.",
      );
    }
  } finally {
    journal.close();
  }
}

async function forgetRuns(eraser: Eraser, { scope, days, isDry }: ForgetRequest, store: string) {
  const now = Date.now();
  const before = days === undefined ? null : Math.max(0, now - days * dayMs);
  const families = (await openFamilies(eraser)())
    .filter((family) => isInScope(family, scope))
    .filter((family) => before === null || hasEndedBefore(family, before));
  const runs = families.flat();
  const deliveries = await eraser.eraseDeliveries(scope, before, isDry);
  // Only the runs say which repositories an installation has, so they are deleted last.
  const named = scope.installation === undefined ? [scope.repository ?? []].flat() : [];
  const all = [...named.map((id) => ({ id, name: "" })), ...runs.map((one) => one.repository)];
  const repositories = [...new Map(all.map((one) => [`${one.id} ${one.name}`, one])).values()];
  const eraseTexts = async (): Promise<void> => {
    if (before === null && !isDry) await eraser.eraseTexts(scope, repositories);
  };
  await eraseTexts();
  const lines = isDry ? runs.map(({ run, ended }) => `${run} ${ended ? "ended" : "open"}`) : [];
  for (const family of isDry ? [] : families) {
    const ids = family.map(({ run }) => run);
    for (const { run, hash } of await eraser.erase(ids, now)) lines.push(`${run} ${hash}`);
  }
  // An open run may have stored more meanwhile.
  if (runs.some(({ ended }) => !ended)) await eraseTexts();
  const what = `${many(runs.length, "run")} and ${many(deliveries, "stored webhook")}`;
  const whose = Object.entries(scope).map(([name, id]) => ` of ${name} ${id}`);
  const age = days === undefined ? "" : `, older than ${many(days, "day")},`;
  const subject = `${what}${whose.toReversed().join("")}${age}`;
  console.log(`${isDry ? "Would delete" : "Deleted"} ${subject} from ${store}.`);
  for (const line of lines) console.log(line);
}
