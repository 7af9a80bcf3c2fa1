// What a job shows to people: a log with one plain line for each step of a run and for each
// problem, and at its end the annotations and the summary.
import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";
import type { JobEnding } from "../adapters/github/action/job.ts";
import { statusLine } from "../core/report/headline.ts";
import { flat } from "../core/report/markdown.ts";
import { eventLine } from "../core/report/terminal/live.ts";
import type { Run } from "../core/run/state.ts";
import type { Log, Watcher } from "../engine/log.ts";
import { redact } from "../engine/secrets.ts";
import { openLog } from "../service/log.ts";
import type { Environment } from "../service/settings.ts";

export type JobLog = ReturnType<typeof openJobLog>;

/** At `debug` and `trace` it is the App's JSON log, which also has each write to GitHub. */
export function openJobLog(level: string) {
  const runs = new Map<string, Run>();
  const said = new Set<string>();
  const isDetailed = level === "debug" || level === "trace";
  return {
    log: isDetailed ? openLog(level, null) : plainLog,
    watch(...[event, run]: Parameters<Watcher>) {
      runs.set(run.started.run, run);
      const words = eventLine(event, run);
      const line = `#${run.started.issue.number} ${words}`;
      if (words !== null && !said.has(line)) console.log(redact(line));
      said.add(line);
    },
    /** Where each run stands that changed in this job. */
    standings: () =>
      [...runs.values()].map((run) => `#${run.started.issue.number}: ${statusLine(run)}`),
  };
}

const plainLogger =
  (prefix: string): Log["info"] =>
  ({ issue, because, result, progress }, message) => {
    if (message === "GitHub write") return;
    const parts = [message, because ?? result ?? progress].filter(
      (part) => typeof part === "string",
    );
    const place = typeof issue === "number" ? `#${issue} ` : "";
    console.log(prefix + place + flat(redact(parts.join(": ")), 1000));
  };

const plainLog: Log = {
  debug: () => undefined,
  info: plainLogger(""),
  warn: plainLogger("warning: "),
  error: plainLogger("error: "),
};

export const jobEndingTexts: Readonly<Record<Exclude<JobEnding, "app">, string>> = {
  idle: "Nothing more can be done now. The next label, command or end of CI starts a job.",
  continued: "The work of this job is saved, and it has started the next job to continue.",
  cancelled:
    "This job was cancelled. Its work is saved, and the next job continues it. " +
    "To stop a run, comment `/quorum stop` on its issue.",
  busy: "Another job is working on this repository, and reads new labels and commands itself.",
  replaced: "Another job or the GitHub App has taken over the journal, and continues the work.",
};

export interface Annotation {
  readonly level: "notice" | "warning" | "error";
  readonly message: string;
  readonly title?: string;
  readonly file?: string;
  readonly line?: number;
}

export type JobOutput = ReturnType<typeof openOutput>;

/**
 * The log quotes people and models, so the runner takes no workflow command from it until its end.
 * Source: GitHub docs, "Workflow commands for GitHub Actions".
 */
export function openOutput(env: Environment) {
  const resume = randomUUID();
  console.log(`::stop-commands::${resume}`);
  /** Ends the log with these annotations. @param summary Markdown for the job's page. */
  const report = (annotations: readonly Annotation[], summary: string): void => {
    console.log(`::${resume}::`);
    for (const one of annotations) console.log(commandOf(one));
    console.log(`::stop-commands::${randomUUID()}`);
    const file = env["GITHUB_STEP_SUMMARY"];
    if (file) appendFileSync(file, `${redact(summary)}\n`);
  };
  return {
    report,
    /** Ends the log with a notice, or with an error for each line. @returns the exit code. */
    end(level: "notice" | "error", lines: readonly string[]): number {
      const annotations = lines.map((message) => ({ level, message }));
      report(annotations, lines.join("\n\n"));
      return level === "error" ? 1 : 0;
    },
  };
}

function commandOf({ level, message, ...properties }: Annotation): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `${name}=${escapeIn(String(value), /[%\r\n:,]/g)}`,
  );
  return `::${`${level} ${pairs.join(",")}`.trim()}::${escapeIn(message, /[%\r\n]/g)}`;
}

const escapeIn = (text: string, special: RegExp): string =>
  redact(text).replace(special, encodeURIComponent);
