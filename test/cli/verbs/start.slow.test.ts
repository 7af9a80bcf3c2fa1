// `npm start` as a process, against a local forge: refuses, answers, takes, drains, loses nothing.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { parseRunId } from "../../../src/core/run/names.ts";
import { privateRegistry, token } from "../../adapters/sandbox/install/registry.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { until } from "../../until.ts";
import { quorum } from "../quorum.ts";
import { name, stage, started, statusOf, tearDown } from "./app.ts";

afterAll(tearDown);

/** A machine that is busy with other things takes its time. */
const busyMs = 180_000;

describe("npm start", () => {
  it("refuses with one line for each setting that is missing or weak", async () => {
    const env = { WEBHOOK_SECRET: "development", PORT: "web", QUORUM_DAY_USD: "lots" };
    const ended = await quorum(["start"], env);
    expect(ended).toMatchObject({ code: 1, out: "" });
    expect(ended.err.split("\n").map((line) => line.split(/[;:]/)[0])).toEqual([
      "Quorum was not started",
      "- APP_ID is missing",
      "- PRIVATE_KEY_PATH is missing, and so is PRIVATE_KEY",
      "- WEBHOOK_SECRET is weak",
      "- OPENAI_API_KEY is missing",
      "- QUORUM_DAY_USD is not a number",
      "- PORT is no port number",
      "",
    ]);
    expect(ended.err).not.toContain("development");
  });

  it.concurrent(
    "takes a webhook, aborts its model calls on SIGTERM, and resumes at the next start",
    async () => {
      const { forge, issue, model, env, url, dir } = await stage();
      const app = started(env);
      await app.listens;
      expect(await Promise.all([statusOf(`${url}/healthz`), statusOf(`${url}/readyz`)])).toEqual([
        200, 200,
      ]);
      const [twin, neighbour] = await Promise.all([
        quorum(["start"], { ...env, PORT: "0" }),
        quorum(["start"], { ...env, QUORUM_DATA: join(dir, "other") }),
      ]);
      expect(twin).toMatchObject({ code: 1 });
      expect(twin.err).toMatch(/^Another process has the journal .+journal\.db open\./);
      expect(neighbour).toMatchObject({ code: 1 });
      expect(neighbour.err).toMatch(/^- PORT \d+ is taken on 127\.0\.0\.1 by another process;/m);

      await forge.admin.labelIssue(name, "octo", issue, "quorum");
      await until("a model call", () => model.calls.received > 0);
      app.child.kill("SIGTERM");
      await until("the port is closed", () =>
        statusOf(`${url}/readyz`).then(
          () => false,
          () => true,
        ),
      );
      expect(await app.ended).toBe(0);
      expect(app.said()).toContain('"msg":"stopped"');
      expect(app.said()).toContain('"owner":"octo","installedOn":["octo"]');

      const inbox = openInbox(join(env.QUORUM_DATA, "inbox.db"));
      const taken = forge.admin.deliveries().filter((one) => one.statusCode === 202);
      expect(taken.length).toBeGreaterThan(0);
      for (const { guid } of taken) expect(inbox.holds(guid)).toBe(true);
      expect(inbox.figures()).toEqual({ waiting: 0, dead: 0 });
      inbox.close();

      const journal = openJournal(join(env.QUORUM_DATA, "journal.db"));
      const run = journal.live()[0] ?? parseRunId("");
      if (run === null) throw new Error("no run was started");
      const facts = [...journal.read(run)].flat();
      journal.close();
      expect(facts[0]).toMatchObject({ kind: "started", issue: { number: issue } });
      const calls = facts.filter(({ kind }) => kind === "called");
      expect(model.calls).toEqual({ received: 1, aborted: 1 });
      expect(calls).toHaveLength(1);
      expect(facts.filter(({ kind }) => kind === "actionFailed")).toEqual([]);

      const next = started(env);
      await next.listens;
      await until("the call is repeated", () => model.calls.received === 2);
      await next.stop();
    },
    busyMs,
  );

  // This test waits ten seconds for a status comment, while the one above works.
  it.concurrent(
    "buys and pushes nothing where only CI would run the code and the operator did not allow it",
    async () => {
      // Without a recipe, a setup agent would look for a way to run the tests.
      const { forge, issue, model, env } = await stage({ ".github/quorum.yml": "recipe: {}\n" });
      const app = started({ ...env, QUORUM_PUSH_UNVERIFIED: "" });
      await app.listens;
      await forge.admin.labelIssue(name, "octo", issue, "quorum");
      const said = async () =>
        (await forge.admin.comments(name, issue)).join("\n").replaceAll("\\", "");
      await until("the remedy", async () => (await said()).includes("QUORUM_PUSH_UNVERIFIED=1"));
      expect(await said()).toContain("`test:` in .github/quorum.yml");
      app.child.kill("SIGTERM");
      expect(await app.ended).toBe(0);
      expect(model.calls.received).toBe(0);
      const branches = forge.admin.deliveries().filter((one) => one.event === "push");
      expect(branches).toEqual([]);
    },
    busyMs,
  );

  it(
    "drains also where it is told to end while it opens",
    async () => {
      const { env } = await stage();
      const app = started(env);
      app.listens.catch(() => undefined);
      const begun = join(env.QUORUM_DATA, "journal.db");
      await expect.poll(() => existsSync(begun), { interval: 5, timeout: busyMs }).toBe(true);
      app.child.kill("SIGTERM");
      expect(await app.ended).toBe(0);
      expect(app.said()).toContain('"msg":"stopped"');
    },
    busyMs,
  );
});

it.runIf(isolates)(
  "repeats an install after SIGKILL, and stores or logs no credential",
  async () => {
    const registry = await privateRegistry();
    const { forge, issue, model, env, dir } = await stage(registry.files);
    const settings = { ...env, ...registry.env, QUORUM_PUSH_UNVERIFIED: "0", LOG_LEVEL: "trace" };
    registry.state.status = 0;
    const first = started(settings);
    await first.listens;
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("a download", () => registry.requests.length > 0);
    first.child.kill("SIGKILL");
    await first.ended;

    registry.state.status = 200;
    const second = started(settings);
    await second.listens;
    await until("a model call", () => model.calls.received > 0);
    second.child.kill("SIGTERM");
    expect(await second.ended).toBe(0);
    const filesWith = (text: string): string =>
      spawnSync("grep", ["-rlF", text, dir, registry.cache], { encoding: "utf8" }).stdout;
    expect(filesWith('"passed":1')).toContain("journal.db");
    expect(filesWith("Math.sign")).toContain("node_modules/sign/index.js");
    expect(filesWith(token)).toBe("");
    expect(first.said() + second.said()).not.toContain(token);
  },
);
