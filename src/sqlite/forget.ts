// Deletes what the App's files hold of one repository, so that it cannot be recovered from them.
import { DatabaseSync } from "node:sqlite";
import { lockJournal } from "./journal.ts";

interface Forgotten {
  readonly runs: number;
  readonly deliveries: number;
}

/**
 * The ids of deliveries stay, so that a label which is still on an issue starts no second run.
 * Throws OutsideError while another process has the journal; then nothing is changed.
 */
export function forgetRepository(journalFile: string, inboxFile: string, id: number): Forgotten {
  const journal = lockJournal(journalFile);
  try {
    const ofRepository = `from run where id like '${id}/%'`;
    journal.exec(`begin; delete from event where run in (select number ${ofRepository})`);
    const runs = Number(journal.prepare(`delete ${ofRepository}`).run().changes);
    journal.exec("commit; vacuum");
    return { runs, deliveries: forgetDeliveries(inboxFile, id) };
  } finally {
    journal.close();
  }
}

function forgetDeliveries(file: string, id: number): number {
  const inbox = new DatabaseSync(file);
  try {
    const blank = inbox.prepare(
      "update inbox set state = 'done', payload = '', because = '' " +
        "where json_valid(payload) and payload ->> '$.repository.id' = ?",
    );
    const { changes } = blank.run(id);
    inbox.exec("vacuum");
    return Number(changes);
  } finally {
    inbox.close();
  }
}
