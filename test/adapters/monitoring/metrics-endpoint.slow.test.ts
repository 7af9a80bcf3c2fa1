// The metrics of `quorum start` as a process, while a run works on the forge.
import { afterEach, expect, it } from "vitest";
import { quorum } from "../../cli/quorum.ts";
import { listening, name, stage, started, statusOf, tearDown } from "../../cli/verbs/app.ts";
import { withoutSandbox } from "../../service/quick.ts";
import { until } from "../../until.ts";
import { completion, saying } from "../models/questions.ts";

afterEach(tearDown);

it("counts runs, model calls, cost, requests and webhooks for Prometheus", async () => {
  const { forge, issue, env, url } = await stage();
  let calls = 0;
  const usage = { prompt_tokens: 1000, completion_tokens: 10, total_tokens: 1010 };
  // Only the first call is answered, so that the figures stand still.
  const model = await listening((request, response) => {
    if ((calls += 1) > 1) return;
    response.setHeader("content-type", "application/json");
    request
      .resume()
      .on("end", () => response.end(JSON.stringify(completion(saying("No"), { usage }))));
  });
  const prices = { QUORUM_MODEL: "m", QUORUM_PRICE_IN: "1", QUORUM_PRICE_OUT: "100" };
  const OPENAI_BASE_URL = `http://127.0.0.1:${model.port}`;
  const app = started({
    ...env,
    ...withoutSandbox,
    ...prices,
    OPENAI_BASE_URL,
    QUORUM_METRICS_PORT: "0",
  });
  await app.listens;
  const address = /"metrics":"([^"]+)"/.exec(app.said())?.[1] ?? "";
  await forge.admin.labelIssue(name, "octo", issue, "quorum");
  let text = "";
  await until("a call is counted", async () =>
    (text = await (await fetch(address)).text()).includes('outcome="answered"} 1'),
  );
  expect(text.split("\n")).toEqual(
    expect.arrayContaining([
      'quorum_runs{phase="briefing"} 1',
      'quorum_model_calls_total{model="m",outcome="answered"} 1',
      'quorum_model_tokens_total{model="m",direction="input"} 1000',
      'quorum_model_tokens_total{model="m",direction="output"} 10',
      'quorum_model_cost_dollars_total{model="m"} 0.002',
      'quorum_inbox_webhooks{state="dead"} 0',
      expect.stringMatching(/^quorum_webhooks_total\{event="issues",outcome="new"\} [1-9]/),
      expect.stringMatching(/^quorum_github_requests_total\{method="GET",status="200"\} [1-9]/),
      expect.stringMatching(/^process_resident_memory_bytes \d/),
    ]),
  );
  expect(await statusOf(`${url}/metrics`)).toBe(404);
  expect(await app.stop()).toBe(0);
}, 180_000);

it("refuses to start when the port of the metrics is taken", async () => {
  const { env } = await stage();
  const { port } = await listening(() => undefined);
  const taken = { ...env, ...withoutSandbox, QUORUM_METRICS_PORT: String(port) };
  const ended = await quorum(["start"], taken);
  expect(ended.code).toBe(1);
  expect(ended.err).toContain(`- QUORUM_METRICS_PORT ${port} cannot be listened on`);
}, 180_000);
