// What a job shows on GitHub besides its log: annotations and the summary.
import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";
import { redact } from "../engine/secrets.ts";
import type { Ending } from "../adapters/github/action/job.ts";
import type { Environment } from "../service/settings.ts";

export const endings: Readonly<Record<Exclude<Ending, "app">, string>> = {
  idle: "Nothing more can be done now. The next label, command or end of CI starts a job.",
  continued: "The work of this job is saved, and it has started the next job to continue.",
  cancelled:
    "This job was cancelled. Its work is saved, and the next job continues it. " +
    "To stop a run, comment `/quorum stop` on its issue.",
  busy: "Another job is working on this repository, and reads new labels and commands itself.",
  replaced: "Another job or the GitHub App has taken over the journal, and continues the work.",
};

export interface Output {
  /** Ends the log with a notice, or with an error for each line. @returns the exit code. */
  end(kind: "notice" | "error", lines: readonly string[]): number;
}

/**
 * The log quotes people and models, so the runner takes no workflow command from it until `end`.
 * Source: GitHub docs, "Workflow commands for GitHub Actions".
 */
export function openOutput(env: Environment): Output {
  const resume = randomUUID();
  console.log(`::stop-commands::${resume}`);
  return {
    end(kind, lines) {
      const texts = lines.map(redact);
      console.log(`::${resume}::`);
      for (const text of texts) console.log(`::${kind}::${escaped(text)}`);
      console.log(`::stop-commands::${randomUUID()}`);
      const summary = env["GITHUB_STEP_SUMMARY"];
      if (summary) appendFileSync(summary, `${texts.join("\n\n")}\n`);
      return kind === "error" ? 1 : 0;
    },
  };
}

const escaped = (text: string): string => text.replace(/[%\r\n]/g, encodeURIComponent);
