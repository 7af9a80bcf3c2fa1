// `timing`: `quorum run --timing` in a process of its own, on recorded answers with a fixed delay.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseModelSettings } from "../../src/adapters/models/settings.ts";
import { environment } from "../../src/cli/secrets.ts";
import {
  Misuse,
  numberOf,
  Refusal,
  textOf,
  type OptionValues,
  type Verb,
} from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";
import { many } from "../../src/core/report/numbers.ts";
import { reuseIn } from "./prefixes.ts";
import { readRecording } from "./recording.ts";
import { recording, replaying, serve, type Source } from "./server.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- timing --repo PATH --issue FILE.md --record FILE\n" +
    "npm run quorum -- timing --repo PATH --issue FILE.md --replay FILE [--delay 5]\n\n" +
    "Recording calls your model server, and costs as much as a run. Replaying calls none.",
  options: {
    repo: { type: "string", value: "PATH", help: "the git repository, as for `run`" },
    issue: { type: "string", value: "FILE.md", help: "the issue, as for `run`" },
    test: { type: "string", value: "CMD", help: "the test command, as for `run`" },
    record: { type: "string", value: "FILE", help: "a new file for the prompts and answers" },
    replay: { type: "string", value: "FILE", help: "a file that --record wrote" },
    delay: { type: "string", value: "SECONDS", help: "how long a replayed answer takes; 5" },
  },
  async run(values) {
    const [record, replay] = [textOf(values, "record"), textOf(values, "replay")];
    if (!values["repo"] || !values["issue"] || (record === null) === (replay === null))
      throw new Misuse("Give --repo, --issue, and either --record FILE or --replay FILE.");
    const delayMs = numberOf(values, "delay", { min: 0, max: 300 }, 5) * 1000;
    const folder = mkdtempSync(join(tmpdir(), "quorum-timing-"));
    try {
      const answers = replay === null ? recorded(record ?? "") : replayed(replay, delayMs, folder);
      return await timed(values, answers, folder);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

interface Answers {
  readonly source: Source;
  /** Variables of the run. */
  readonly env: Readonly<Record<string, string>>;
  /** Aborted with a Refusal when the run cannot be answered. */
  readonly signal?: AbortSignal;
}

function recorded(file: string): Answers {
  const settings = parseModelSettings(environment());
  if (!settings.ok) throw new Refusal(settings.error.join("\n"));
  using(file, "created", () => writeFileSync(file, "", { flag: "wx", mode: 0o600 }));
  const { models } = settings.value;
  return {
    source(body, messages) {
      const asked: unknown = JSON.parse(body).model;
      const { access } = models.find(({ name }) => name === asked) ?? models[0];
      const source = recording(access, (call) => appendFileSync(file, `${JSON.stringify(call)}\n`));
      return source(body, messages);
    },
    // A server on loopback is otherwise taken to be free, and no budget would hold.
    env: {
      QUORUM_PRICE_IN: models.map(({ tiers }) => tiers[0].input).join(),
      QUORUM_PRICE_OUT: models.map(({ tiers }) => tiers[0].output).join(),
      QUORUM_MODEL: models.map(({ name }) => name).join(),
    },
  };
}

function replayed(file: string, delayMs: number, folder: string): Answers {
  const calls = using(file, "read as a recording", () => readRecording(readFileSync(file, "utf8")));
  const stop = new AbortController();
  const source = replaying(calls, delayMs, ([first]) => {
    const task = JSON.stringify(first?.content.slice(0, 80));
    stop.abort(new Refusal(`${file} has no answer to ${task}. Record this issue again.`));
  });
  // Waiting for a rate limit would count as the model's time.
  const limits = {
    QUORUM_MODEL_TOKENS_PER_MINUTE: "1000000000",
    QUORUM_MODEL_REQUESTS_PER_MINUTE: "1000000",
  };
  return { source, signal: stop.signal, env: { ...limits, XDG_STATE_HOME: folder } };
}

function using<T>(file: string, how: string, job: () => T): T {
  try {
    return job();
  } catch (error) {
    const because = error instanceof Error ? error.message.slice(0, 200) : String(error);
    throw new Refusal(`${file} cannot be ${how} (${because}). Nothing was started.`);
  }
}

async function timed(values: OptionValues, answers: Answers, folder: string): Promise<number> {
  const server = await serve(answers.source);
  try {
    const given = ["repo", "issue", "test"].flatMap((name) => {
      const value = textOf(values, name);
      return value === null ? [] : `--${name}=${value}`;
    });
    const run = ["run", ...given, "--model=openai", `--keep=${join(folder, "run")}`, "--timing"];
    const address = { OPENAI_BASE_URL: server.baseUrl, OPENAI_API_KEY: server.apiKey };
    const env = { ...address, QUORUM_MODEL_API: "chat", ...answers.env };
    const program = [...process.execArgv, packageFile("bin/quorum.js")];
    const child = spawn(process.execPath, [...program, ...run], {
      env: { QUORUM_SEED: "timing", ...process.env, ...env },
      stdio: ["ignore", "inherit", "inherit"],
    });
    answers.signal?.addEventListener("abort", () => child.kill());
    const [code] = await once(child, "exit");
    answers.signal?.throwIfAborted();
    const { chars, repeated } = reuseIn(server.prompts);
    const share = `${((100 * repeated) / chars).toFixed(1)}% of the input`;
    const calls = many(server.prompts.length, "call");
    if (chars > 0) console.log(`Prompts: in ${calls}, ${share} is a prefix of an earlier prompt`);
    return code === 0 ? 0 : 1;
  } finally {
    server.close();
  }
}
