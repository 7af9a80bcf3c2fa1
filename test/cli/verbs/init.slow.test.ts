// `init` on real git repositories: what it writes, what it says, and what it refuses.
import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { parse } from "yaml";
import { obey } from "../../../src/cli.ts";
import {
  nameAction,
  releaseTag,
  renderWorkflow,
  unpublishedAction,
  workflowPath,
} from "../../../src/cli/init/workflow.ts";
import { openTerminal } from "../../../src/cli/terminal.ts";
import { top } from "../../tidy/source.ts";

beforeEach(() => {
  const settings = Object.keys(process.env).filter((name) => /^(?:QUORUM|OPENAI)_/.test(name));
  for (const name of settings) vi.stubEnv(name, undefined);
  return () => void vi.unstubAllEnvs();
});

function emptyFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "quorum-init-")));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const git = (folder: string, ...args: string[]) =>
  execFileSync("git", [
    "-C",
    folder,
    "-c",
    "user.name=A",
    "-c",
    "user.email=a@example.com",
    ...args,
  ]);

/** A repository without a commit. */
function repository(files: Record<string, string> = {}, origin = "git@github.com:octo/shop.git") {
  const folder = emptyFolder();
  git(folder, "init", "-q");
  git(folder, "remote", "add", "origin", origin);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

async function quorumInit(...args: string[]) {
  const lines: string[] = [];
  const spies = (["log", "error"] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation((line) => void lines.push(line)),
  );
  try {
    return { code: await obey(["init", ...args], openTerminal([])), said: lines.join("\n") };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

const action = "octo/quorum@v1.2.3";
const init = (repo: string, ...args: string[]) =>
  quorumInit("--repo", repo, "--action", action, ...args);
const written = (repo: string): string => readFileSync(join(repo, workflowPath), "utf8");
const stepIn = (repo: string) => parse(written(repo)).jobs.quorum.steps[0];

it("writes the workflow from a subfolder, and names what remains with links", async () => {
  const repo = repository({ "src/deep/a.js": "" });
  const { code, said } = await init(join(repo, "src/deep"));
  expect(code).toBe(0);
  expect(written(repo)).toBe(renderWorkflow({ action }));
  expect(said.replace(repo, "REPO")).toMatchInlineSnapshot(`
    "Wrote REPO/.github/workflows/quorum.yml.

    Two steps remain on GitHub:

    1. Add your model's key as the repository secret OPENAI_API_KEY:
       https://github.com/octo/shop/settings/secrets/actions/new
    2. Select "Allow GitHub Actions to create and approve pull requests":
       https://github.com/octo/shop/settings/actions

    Then commit .github/workflows/quorum.yml, push it to the default branch, and add the label
    "quorum" to an issue. Create the label first if it does not exist:
       https://github.com/octo/shop/labels"
  `);
});

it("writes the workflow that the manual shows", async () => {
  const repo = repository();
  await init(repo);
  const shown = /^name: Quorum\n[^]*?(?=^```)/m.exec(
    readFileSync(join(top, "docs/action.md"), "utf8"),
  )?.[0];
  expect(shown).toBe(written(repo).replace(action, unpublishedAction));
});

it("works in the folder where npm was called, but not in Quorum's own by accident", async () => {
  const repo = repository();
  vi.stubEnv("npm_lifecycle_event", "quorum");
  vi.stubEnv("INIT_CWD", repo);
  expect((await quorumInit("--action", action)).code).toBe(0);
  expect(written(repo)).toContain(action);
  vi.stubEnv("INIT_CWD", top);
  expect((await quorumInit()).said).toContain("Quorum's own checkout");
});

it("takes flags before variables, carries limits along, and never writes the key", async () => {
  const env = { QUORUM_LABEL: "a", QUORUM_LABEL_AUTO: "it's: #go", QUORUM_DAY_USD: "3" };
  const model = { OPENAI_API_KEY: "sk-of-the-user", OPENAI_BASE_URL: "https://llm.example/v1" };
  for (const [name, text] of Object.entries({ ...env, ...model })) vi.stubEnv(name, text);
  const repo = repository();
  const { said } = await init(repo, "--label", "ask bot", "--model", "m1,m2");
  expect(stepIn(repo).env).toEqual({ ...env, QUORUM_LABEL: "ask bot" });
  expect(stepIn(repo).with).toMatchObject({ model: "m1,m2", "base-url": model.OPENAI_BASE_URL });
  expect(written(repo)).toMatch(/== 'ask bot'\s+\|\| github.event.label.name == 'it''s: #go'/);
  expect(said).toContain('"ask bot" to an issue');
  expect(written(repo) + said).not.toContain(model.OPENAI_API_KEY);
});

it("asks for a key for each of several models", async () => {
  const { said } = await init(repository(), "--model", "gpt-6.2-sol,claude-sonnet-5-5");
  expect(said).toContain("1. Add one key per model, separated by commas, as the repository secret");
});

it("names the models that the repository's settings ask for", async () => {
  const repo = repository({ ".github/quorum.yml": "models: [a, b]" });
  await init(repo);
  expect(stepIn(repo).with.model).toBe("a,b");
});

it.each([
  [true, { ".circleci/config.yml": "" }, []],
  [true, { ".github/quorum.yml": "checks: { required: [{ name: t, app: buildkite }] }" }, []],
  [true, {}, ["--other-ci"]],
  [
    false,
    { ".github/quorum.yml": "checks: { required: [a, { name: t, app: github-actions }] }" },
    [],
  ],
])("listens to other CI (%s) with %j %j", async (hasOtherCi, files, args) => {
  const repo = repository(files);
  await init(repo, ...args);
  expect(written(repo)).toBe(renderWorkflow({ action, hasOtherCi }));
});

it("asks for the App's secrets instead of the setting", async () => {
  const repo = repository();
  const { said } = await init(repo, "--app");
  expect(written(repo)).toBe(renderWorkflow({ action, usesApp: true }));
  expect(said).toMatch(/QUORUM_APP_ID[^]*QUORUM_PRIVATE_KEY/);
  expect(said).not.toContain("Allow GitHub Actions");
});

it("asks for a provider's trust and IDs instead of a key", async () => {
  const repo = repository();
  const { said } = await init(repo, "--oidc", "openai");
  expect(stepIn(repo).with).toEqual({
    "openai-identity-provider-id": "${{ vars.OPENAI_IDENTITY_PROVIDER_ID }}",
    "openai-service-account-id": "${{ vars.OPENAI_SERVICE_ACCOUNT_ID }}",
  });
  expect(said).toMatch(/aud: https:\/\/api.openai.com\/v1\s+repository_id: .*repos\/octo\/shop /);
  expect(said).toMatch(/variables[^]*OPENAI_IDENTITY_PROVIDER_ID\s+OPENAI_SERVICE_ACCOUNT_ID/);
  expect(said).not.toContain("OPENAI_API_KEY");
  expect((await init(repository(), "--oidc", "openai,google")).said).toContain("--oidc takes");
});

it("names menus without a remote on GitHub, and warns of a model on this machine", async () => {
  const { said } = await init(repository({}, "/srv/shop"), "--base-url", "http://localhost:1/v1");
  expect(said).toContain("Settings > Actions > General");
  expect(said).toContain("runners cannot reach http://localhost:1/v1");
  expect(said).not.toContain("https://");
});

describe("an existing workflow", () => {
  it("is replaced only with --force once it was changed", async () => {
    const changed = `${renderWorkflow({ action })}# mine\n`;
    const repo = repository({ [workflowPath]: changed });
    expect(await init(repo)).toEqual({ code: 1, said: expect.stringContaining("add --force") });
    expect(written(repo)).toBe(changed);
    await init(repo, "--force");
    expect((await init(repo)).said).toContain("is up to date");
  });

  it("gets the action's name where only that was missing", async () => {
    const repo = repository({ [workflowPath]: renderWorkflow({ action: unpublishedAction }) });
    await init(repo);
    expect(stepIn(repo).uses).toBe(action);
  });
});

describe("refuses", () => {
  it.each([
    [["--label", "${{ secrets.X }}"], "--label contains a control character or ${{"],
    [["--label-auto", "a\nb"], "--label-auto contains a control character"],
    [["--label-auto", "Quorum"], "--label-auto is the same label"],
    [["--base-url", "https://me:pass@llm.example"], "--base-url contains a user name or password"],
    [["--action", "octo/quorum@v1 # x"], "--action takes OWNER/REPOSITORY@TAG"],
  ])("%j", async (args, words) => {
    const repo = repository();
    const ended = await quorumInit("--repo", repo, ...args);
    expect(ended).toEqual({ code: 2, said: expect.stringContaining(words) });
    expect(existsSync(join(repo, ".github"))).toBe(false);
  });

  it.each([
    [() => emptyFolder(), "is not in a git working tree"],
    [() => join(emptyFolder(), "typo"), "does not exist"],
    [() => repository({ ".github/quorum.yml": "tset: x" }), 'did you mean "test"'],
    [() => repository({ ".github": "" }), ".github is not a regular folder"],
  ])("folder %#: $1", async (folder, words) => {
    expect(await init(folder())).toEqual({ code: 1, said: expect.stringContaining(words) });
  });

  it("to write through a link", async () => {
    const [repo, outside] = [repository(), emptyFolder()];
    symlinkSync(outside, join(repo, ".github"));
    expect((await init(repo, "--force")).code).toBe(1);
    expect(readdirSync(outside)).toEqual([]);
  });
});

describe("the action's name", () => {
  it("is the origin of Quorum's checkout, released once it has the tag", () => {
    const own = repository({}, "https://github.com/octo/fork");
    const uses = `octo/fork@${releaseTag}`;
    expect(nameAction(null, own)).toEqual({ uses, isReleased: false });
    git(own, "commit", "-q", "--no-gpg-sign", "--allow-empty", "-m", "First");
    git(own, "update-ref", `refs/tags/${releaseTag}`, "HEAD");
    expect(nameAction(null, own)).toEqual({ uses, isReleased: true });
    expect(nameAction("octo/other", own).uses).toBe(`octo/other@${releaseTag}`);
  });

  it("is nobody's for a copy from elsewhere or inside another repository", () => {
    const installed = join(repository({ "node_modules/quorum/a": "" }), "node_modules/quorum");
    for (const own of [installed, repository({}, "https://code.example.com/octo/quorum")]) {
      expect(nameAction(null, own).uses).toBe(`<owner>/quorum@${releaseTag}`);
    }
  });
});
