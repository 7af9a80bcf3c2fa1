// `forget`: deletes one repository's runs and webhooks from the App's data.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { many } from "../../core/report/numbers.ts";
import { readProcess } from "../../settings.ts";
import { holdsAny, spoolFiles } from "../../spool.ts";
import { forgetRepository } from "../../sqlite/forget.ts";
import { openTakeovers } from "../../sqlite/takeovers.ts";
import { textOf } from "../numbers.ts";
import { Misuse, Refusal, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- forget --repository ID\n\n" +
    "Stop the app first. The data is that of QUORUM_DATA. Nothing on GitHub is changed.",
  options: {
    repository: {
      type: "string",
      value: "ID",
      help: "GitHub's id of the repository: 1007 for the run 1007/1-k3fa",
    },
  },
  async run(values) {
    const id = textOf(values, "repository") ?? "";
    if (!/^[1-9]\d{0,14}$/.test(id)) {
      throw new Misuse("Give --repository ID, the number before the slash in the id of a run.");
    }
    const own = readProcess(process.env);
    if (!own.ok) throw new Refusal(own.error.join("\n"));
    const { data } = own.value;
    const [journal, inbox] = [join(data, "journal.db"), join(data, "inbox.db")];
    if (!existsSync(journal) || !existsSync(inbox)) {
      throw new Refusal(`${data} holds no data of the app. Set QUORUM_DATA to its folder.`);
    }
    if (spoolFiles(data).some(holdsAny)) {
      throw new Refusal(
        "The app runs, or was killed before it had stored its last webhooks. " +
          "Stop it, or start it with QUORUM_PAUSED=all and stop it again.",
      );
    }
    const { runs, deliveries } = forgetRepository(journal, inbox, Number(id));
    const takeovers = openTakeovers(join(data, "takeovers.db"));
    takeovers.forget(Number(id));
    takeovers.close();
    const deleted = `${many(runs, "run")} and ${many(deliveries, "stored webhook")}`;
    console.log(`Deleted ${deleted} of repository ${id} from ${data}.`);
    return 0;
  },
};
