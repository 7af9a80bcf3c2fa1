// The jobs of GitHub Actions: their logs, and running failed ones again.
import { z } from "zod";
import { OutsideError, type Jobs } from "../../../engine/ports.ts";
import { redactLog } from "../../../engine/secrets.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { isOwnWorkflow, listWorkflowRuns, wasHeld } from "./ci-and-own-checks.ts";

/** A log is read this far, and only its end is kept. */
const readBytesMax = 32 * 1024 * 1024;
const keptBytesMax = 1024 * 1024;

const stepShape = z.object({
  number: z.number(),
  name: z.string(),
  conclusion: z.string().nullable(),
});

export function makeWorkflowJobs(api: Api): Jobs {
  return {
    // A log only helps, so nothing but a rate limit is worth waiting for.
    log: (job) =>
      readLog(api, job).catch((error: unknown) => {
        if (error instanceof OutsideError && error.retryAfterMs === null) return null;
        throw error;
      }),
    async steps(job) {
      const found = await api.call({
        route: "GET /repos/{owner}/{repo}/actions/jobs/{job_id}",
        phase: "actions",
        doing: "reading the steps of a job",
        parameters: { job_id: job },
        shape: z.object({ steps: z.array(stepShape).default([]) }),
        expected: [403, 404],
      });
      const steps = found.ok ? found.value.steps : [];
      return new Map(
        steps.map(({ number, name, conclusion }) => [`${number} ${name}`, conclusion]),
      );
    },
    mayRerun: () => api.isPermitted("rerun"),
    workflowRuns: async (head) =>
      (await listWorkflowRuns(api, head))
        .filter((run) => !isOwnWorkflow(run))
        .map((run) => ({
          id: run.id,
          suite: run.check_suite_id ?? null,
          attempt: run.run_attempt ?? 1,
          ...(wasHeld(run) && { wasHeld: true }),
          isOver: run.status === "completed",
        })),
    async rerun(run) {
      const done = await api.call({
        route: "POST /repos/{owner}/{repo}/actions/runs/{run_id}/rerun-failed-jobs",
        phase: "rerun",
        doing: "re-running failed jobs",
        parameters: { run_id: run },
        shape: answers.anything,
        expected: [403, 404, 409, 422],
      });
      return done.ok;
    },
  };
}

/**
 * GitHub redirects to another origin, to which `fetch` sends no Authorization header.
 * Sources: GitHub docs, "Download job logs for a workflow run"; the Fetch Standard.
 */
async function readLog(api: Api, job: number): Promise<string | null> {
  if (!(await api.isPermitted("actions"))) return null;
  const stream = await api.call({
    route: "GET /repos/{owner}/{repo}/actions/jobs/{job_id}/logs",
    phase: "actions",
    doing: "reading the log of a job",
    parameters: { job_id: job },
    shape: z.instanceof(ReadableStream<Uint8Array>),
    raw: true,
    expected: [403, 404, 410],
  });
  return stream.ok ? await readLogTail(stream.value).catch(() => null) : null;
}

async function readLogTail(stream: ReadableStream<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = [];
  let [read, kept] = [0, 0];
  for await (const chunk of stream) {
    chunks.push(chunk);
    [read, kept] = [read + chunk.length, kept + chunk.length];
    while (kept - (chunks[0]?.length ?? 0) >= keptBytesMax) kept -= chunks.shift()?.length ?? 0;
    if (read >= readBytesMax) break;
  }
  const text = Buffer.concat(chunks).subarray(-keptBytesMax).toString("utf8");
  // A line that was cut may hold a part of a secret.
  const from = read > keptBytesMax ? text.indexOf("\n") + 1 : 0;
  const isCut = read >= readBytesMax;
  const whole = text.slice(from, isCut ? text.lastIndexOf("\n") : undefined);
  return redactLog(isCut ? `${whole}\n[the rest of the log is too long to read]` : whole);
}
