// A real Prometheus on loopback, with Quorum's alerts.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { z } from "zod";
import { top } from "../../tidy/source.ts";
import { until } from "../../until.ts";

const answer = z.object({
  status: z.literal("success"),
  data: z.object({ result: z.array(z.object({ value: z.tuple([z.number(), z.string()]) })) }),
});

/**
 * @param jobs the URL of the metrics, by the name of the job.
 * @returns a function that gives the values of a query, and rejects if Prometheus refuses it.
 */
export async function startPrometheus(jobs: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-prometheus-"));
  const config = {
    global: { scrape_interval: "1s", evaluation_interval: "1s" },
    rule_files: [join(top, "deploy/prometheus/alerts.yml")],
    scrape_configs: Object.entries(jobs).map(([job_name, url]) => ({
      job_name,
      static_configs: [{ targets: [new URL(url).host] }],
    })),
  };
  writeFileSync(join(folder, "prometheus.yml"), JSON.stringify(config));
  const child = spawn(
    "prometheus",
    [
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=data",
      "--web.listen-address=127.0.0.1:0",
    ],
    { cwd: folder, stdio: ["ignore", "ignore", "pipe"] },
  );
  const ended = once(child, "close");
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await ended;
    rmSync(folder, { recursive: true });
  });
  let said = "";
  child.stderr.on("data", (chunk: Buffer) => (said += chunk.toString()));
  const addressIn = () => /"Listening on" address=(127\.0\.0\.1:[1-9]\d*)/.exec(said)?.[1];
  await until("Prometheus is ready", () => {
    if (child.exitCode !== null) throw new Error(said);
    return said.includes("Server is ready") && addressIn() !== undefined;
  });
  return async (query: string): Promise<readonly number[]> => {
    const body = new URLSearchParams({ query });
    const response = await fetch(`http://${addressIn()}/api/v1/query`, { method: "POST", body });
    if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
    return answer.parse(await response.json()).data.result.map(({ value }) => Number(value[1]));
  };
}
