// `dashboard`: serves the pages for one journal file on this machine, and follows the file.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { machineClock } from "../../adapters/clock.ts";
import { handlerOf } from "../../adapters/dashboard/http.ts";
import { loopbackSite } from "../../adapters/dashboard/operator-port.ts";
import { makePages, withErrorPage } from "../../adapters/dashboard/routes.ts";
import { openReader } from "../../adapters/sqlite/reader.ts";
import type { Archive } from "../../engine/journal/archive.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { openServer } from "../../service/http-server.ts";
import { openCheckout } from "../checkout/checkout.ts";
import { onSignals } from "../interrupt.ts";
import { commitLogsOf } from "../checkout/commit-logs.ts";
import { Misuse, numberOf, option, Refusal, textOf, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- dashboard --journal FILE [--repo PATH] [--port N]\n\n" +
    "The file is only read, so a run or the demo can still be writing it.",
  options: {
    journal: option("FILE", "the journal, `journal.db`, or its folder"),
    repo: option("PATH", "a checkout, in which to find reverts and fixes"),
    port: option("N", "the port on 127.0.0.1; any free one by default"),
  },
  async run(values) {
    const given = textOf(values, "journal");
    if (given === null) throw new Misuse("Which journal? Give --journal FILE.");
    const port = numberOf(values, "port", { min: 0, max: 65_535, whole: true }, 0);
    const file = existsSync(join(given, "journal.db")) ? join(given, "journal.db") : given;
    if (!existsSync(file)) throw new Refusal(`There is no file ${file}. Nothing was read.`);
    const repo = textOf(values, "repo");
    const commitLogs = repo === null ? () => null : commitLogsOf(openCheckout(repo));
    const archive = followJournal(file);
    const stopped = new AbortController();
    const told = once(stopped.signal, "abort");
    const stopListening = onSignals(["SIGINT", "SIGTERM", "SIGHUP"], () => stopped.abort());
    try {
      const token = randomBytes(24).toString("hex");
      const sources = { archive, health: null, github: null, clock: machineClock };
      const pages = makePages({ ...sources, commitLogs, stopped: stopped.signal });
      const say: Log["warn"] = (fields, text) =>
        console.error(`${text}: ${String(fields["because"])}`);
      const site = withErrorPage(loopbackSite(token, pages, machineClock.now), {
        warn: say,
        error: say,
      });
      const server = await openServer(handlerOf(site), "127.0.0.1", port).catch(
        (error: unknown) => {
          throw new Refusal(
            `Port ${port} cannot be used (${causeOf(error)}). Give another --port.`,
          );
        },
      );
      console.log(`The dashboard of ${file} is open until you press Ctrl-C:\n`);
      // Text is redacted on its way out, and bytes are not. The person needs this token.
      process.stdout.write(Buffer.from(`  ${server.url}/#token=${token}\n`));
      await told;
      await server.close();
      return 0;
    } finally {
      stopListening();
      archive.close();
    }
  },
};

/** The file's owner locks it, so it is copied again whenever it has changed. */
function followJournal(file: string): Archive & { close(): void } {
  const stamp = (): string =>
    [file, `${file}-wal`].map((one) => statSync(one, { throwIfNoEntry: false })?.mtimeMs).join();
  let [seen, reader] = [stamp(), openReader(file)];
  return {
    async heads() {
      const now = stamp();
      if (now !== seen) {
        const old = reader;
        [seen, reader] = [now, openReader(file)];
        old.close();
      }
      return await reader.archive.heads();
    },
    events: (run, after) => reader.archive.events(run, after),
    close: () => reader.close(),
  };
}
