// `doctor`: versions are judged, and the exit code tells of what the person wants to do.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { startForge } from "../../../lab/forge/forge.ts";
import { events, permissions } from "../../../src/adapters/github/app-manifest.ts";
import { findChromium } from "../../../src/adapters/sandbox/services/browser.ts";
import { obey } from "../../../src/cli.ts";
import { openTerminal } from "../../../src/cli/terminal.ts";
import { browserLine } from "../../../src/cli/verbs/doctor.ts";
import { programs, versionFinding } from "../../../src/cli/versions.ts";
import { privateKey } from "../../adapters/github/world.ts";
import { completion, host, key, saying } from "../../adapters/models/questions.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { nock } from "../../nock.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

describe("a program's version", () => {
  it.each<[string, string | null, "good" | "bad", RegExp]>([
    ["node", "v26.15.1\n", "good", /^v26\.15\.1$/],
    ["node", "v26.0.0", "good", /./],
    ["node", "v24.21.0", "bad", /^v24\.21\.0: 26\.0 or newer is needed/],
    ["npm", "9.9.4", "bad", /10\.0 or newer/],
    ["git", "git version 2.39.5 (Apple Git-154)", "good", /./],
    ["git", "git version 2.37.9", "bad", /2\.38 or newer is needed: demo and run/],
    ["git", "git version 3.0.0", "good", /./],
    ["bubblewrap", "bubblewrap 0.7.0", "bad", /0\.8 or newer/],
    ["bubblewrap", null, "bad", /^not installed; 0\.8 or newer/],
    ["bubblewrap", "what?", "bad", /^what\?: 0\.8 or newer/],
  ])("of %s, %j, is %s", (name, said, state, words) => {
    const program = programs.find((one) => one.name === name);
    if (program === undefined) throw new Error(name);
    const finding = versionFinding(program, said);
    expect(finding).toMatchObject({ name, state });
    expect(finding.lines[0]).toMatch(words);
    expect(finding.lines).toHaveLength(state === "bad" ? 2 : 1);
  });
});

it("names the Chromium that was found, or says how to get one", () => {
  expect(browserLine("/usr/bin/chromium")).toMatch(/^agents can see .* \/usr\/bin\/chromium$/);
  expect(browserLine(undefined)).toMatch(/runs go on without.*apt-get install chromium.*snap/);
});

const shape = z.object({
  findings: z.array(z.object({ name: z.string(), state: z.string(), lines: z.array(z.string()) })),
  verdicts: z.array(z.object({ purpose: z.string(), ready: z.boolean() })),
});

// Without bubblewrap, the command would start a container.
describe.runIf(isolates)("the doctor", () => {
  it("fails nobody who only wants a demo for settings that only the app needs", async () => {
    for (const name of ["OPENAI_API_KEY", "OPENAI_BASE_URL", "APP_ID", "PORT"])
      vi.stubEnv(name, undefined);
    const said = vi.spyOn(console, "log").mockImplementation(() => undefined);
    const call = async (...more: readonly string[]) => {
      const argv = ["doctor", "--json", ...more];
      return await obey(argv, openTerminal(argv));
    };
    const codes = [await call(), await call("--for", "start")];
    const told = said.mock.calls.map(([text]) => shape.parse(JSON.parse(String(text))));
    const states = told[0]?.findings.map(({ name, state }) => [name, state]);
    expect(states).toContainEqual(["GitHub App", "unset"]);
    expect(states).toContainEqual(["model", "unset"]);
    const sandbox = told[0]?.findings.find(({ name }) => name === "sandbox");
    expect(sandbox?.lines).toContain(browserLine(findChromium()));
    const ready = told[0]?.verdicts.map((one) => [one.purpose, one.ready]);
    expect(ready).toEqual([
      ["demo", true],
      ["run", isolates],
      ["start", false],
    ]);
    expect(codes).toEqual([isolates ? 0 : 1, 1]);
  });

  it.each([
    ["off", "unset", /QUORUM_MICROMAMBA is off/u],
    ["/usr/bin/true", "good", /lacks, by \/usr\/bin\/true/u],
    ["micromamba", "bad", /QUORUM_MICROMAMBA is neither `off` nor the absolute path/u],
  ])("with QUORUM_MICROMAMBA=%s finds conda-forge %s", async (value, state, words) => {
    for (const name of ["OPENAI_API_KEY", "OPENAI_BASE_URL", "APP_ID"]) vi.stubEnv(name, undefined);
    vi.stubEnv("QUORUM_PUBLIC_REGISTRIES", "1");
    vi.stubEnv("QUORUM_MICROMAMBA", value);
    const said = vi.spyOn(console, "log").mockImplementation(() => undefined);
    const argv = ["doctor", "--json"];
    await obey(argv, openTerminal(argv));
    const { findings } = shape.parse(JSON.parse(String(said.mock.calls[0]?.[0])));
    const found = findings.find(({ name }) => name === "conda-forge");
    expect([found?.state, found?.lines[0]]).toEqual([state, expect.stringMatching(words)]);
  });

  it.each([
    [200, "old takes images"],
    [400, "old takes no images, so it sees pages as text"],
    [500, "old gave no answer to a picture, so it may take no images"],
  ])("tells of a model's last day, and of a picture that gets %i", async (status, words) => {
    const edit = "ANSWER\n@@ src/add.js new\n```\nexport function add(a, b) {}\n```";
    nock(host)
      .post("/v1/chat/completions")
      .times(status === 400 ? 3 : 2)
      .reply(async (request: Request) => {
        const isRefused = status !== 200 && (await request.text()).includes("image_url");
        const message = status === 400 ? "This model does not support images." : "Broken.";
        return isRefused ? [status, { error: { message } }] : [200, completion(saying(edit))];
      });
    nock(host)
      .get("/v1/models")
      .reply(200, { data: [{ id: "old", shutdown_date: "2027-01-14" }] });
    const free = { QUORUM_PRICE_IN: "0", QUORUM_PRICE_OUT: "0" };
    const env = {
      OPENAI_BASE_URL: `${host}/v1`,
      OPENAI_API_KEY: key,
      QUORUM_MODEL: "old",
      ...free,
    };
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    const said = vi.spyOn(console, "log").mockImplementation(() => undefined);
    await obey(["doctor", "--json"], openTerminal([]));
    const { findings } = shape.parse(JSON.parse(String(said.mock.lastCall?.[0])));
    expect(findings.find(({ name }) => name === "model")).toMatchObject({
      state: "good",
      lines: [
        expect.stringMatching(/^old: follows the answer format/),
        words,
        expect.stringMatching(/^warning: the server shuts old down on 2027-01-14\. Name another/),
      ],
    });
  });

  it("asks GitHub who the app is, and says which settings do not fit together", async () => {
    const dir = mkdtempSync(join(tmpdir(), "quorum-doctor-"));
    const forge = await startForge({ dir });
    await forge.admin.createUser("octo");
    const wanted = { permissions, events, webhookUrl: null, webhookSecret: "x" };
    const app = await forge.admin.createApp({ slug: "our-quorum", ...wanted });
    const env = {
      APP_ID: String(app.appId),
      PRIVATE_KEY: app.privateKeyPem,
      WEBHOOK_SECRET: "7c1e9a40d2b86f35",
      GITHUB_API_URL: forge.url,
      OPENAI_API_KEY: undefined,
      OPENAI_BASE_URL: undefined,
    };
    const said = vi.spyOn(console, "log").mockImplementation(() => undefined);
    const find = async (more: Readonly<Record<string, string>>) => {
      for (const [name, value] of Object.entries({ ...env, ...more })) vi.stubEnv(name, value);
      await obey(["doctor", "--json"], openTerminal([]));
      const told = shape.parse(JSON.parse(String(said.mock.lastCall?.[0])));
      return told.findings.find(({ name }) => name === "GitHub App");
    };
    const good = await find({});
    const other = await find({ PRIVATE_KEY: privateKey });
    await forge.close();
    rmSync(dir, { recursive: true });
    const silent = await find({});
    expect(good).toMatchObject({
      state: "good",
      lines: [
        expect.stringMatching(/is our-quorum$/),
        "owned by octo; installed on no account",
        expect.stringMatching(/^warning: the app is not installed anywhere/),
      ],
    });
    const fits = /^GitHub rejected the key for app \d+: check that APP_ID/;
    expect(other).toMatchObject({ state: "bad", lines: [expect.stringMatching(fits)] });
    const none = /is unreachable \(ECONNREFUSED\): check GITHUB_API_URL/;
    expect(silent).toMatchObject({ state: "bad", lines: [expect.stringMatching(none)] });
  });

  it("does not know other purposes", async () => {
    const said = vi.spyOn(console, "error").mockImplementation(() => undefined);
    expect(await obey(["doctor", "--for", "fun"], openTerminal([]))).toBe(2);
    expect(said).toHaveBeenCalledWith('--for is "demo", "run" or "start", not "fun".');
  });
});
