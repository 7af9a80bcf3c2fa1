// The forge's pages and git remote, used as a person would.
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, it } from "vitest";
import { openRunner } from "../../../lab/forge/actions/runner.ts";
import { openSite } from "../../../lab/forge/site/site.ts";
import { commit, head, propose, repository, setStage } from "./stage.ts";

const draft = { title: "Beans", body: "More </textarea> beans" };
const stage = await setStage({
  files: { "README.md": "", ".github/workflows/ci.yml": "on: pull_request\njobs: { test: {} }\n" },
  ci: { run: async () => ({ conclusion: "success", output: "" }) },
});
const runner = openRunner(stage.forge, { resolve: () => null, invalid: () => {} });
openSite({ forge: stage.forge, runner, name: repository, draft });
const home = `${stage.forge.url}/${repository}`;
const browser = { accept: "text/html" };
const folder = mkdtempSync(join(tmpdir(), "site-"));
afterAll(async () => {
  await runner.close();
  await stage.close();
  rmSync(folder, { recursive: true });
});

async function post(path: string, fields: Record<string, string>, headers = {}) {
  const body = new URLSearchParams(fields);
  const response = await fetch(home + path, { method: "POST", body, headers });
  return { status: response.status, text: await response.text() };
}

describe("the forge's site", () => {
  it("can be cloned and pushed to, and a push sends its webhook", async () => {
    const settings = ["user.name=Mira", "user.email=mira@example.com", "http.proxy="];
    const git = (...args: string[]) =>
      promisify(execFile)("git", [...settings.flatMap((one) => ["-c", one]), ...args], {
        cwd: folder,
      });
    await git("clone", `${home}.git`, ".");
    writeFileSync(join(folder, "README.md"), "# Beans\n");
    await git("commit", "-am", "Rename the garden");
    await stage.names();
    await git("push");
    expect(await stage.names()).toContain("push");
    expect(await head(stage.app)).toBe((await git("rev-parse", "HEAD")).stdout.trim());
  });

  it("shows what people wrote as text, and links only to the forge", async () => {
    expect(await (await fetch(home)).text()).toContain("More &#60;/textarea&#62; beans");
    const body = `<script>1</script> ${home}/actions and https://example.com/a`;
    const { text } = await post("/issues", { title: "<b>", body });
    expect(text).not.toMatch(/<script>|<b>|href="https/);
    expect(text).toContain(`<a href="${home}/actions">`);
  });

  it("renders Markdown for a browser, and lets no other HTML through", async () => {
    const body = [
      "<!-- hidden -->\n1. **Ties**\n   - [x] up\n   - [ ] <code>&#x7c;</code>",
      "<details><summary>More</summary>\n\n| a |\n|---|\n| `b` |\n\n</details>",
      "[a](javascript:1) ![b](https://example.com/b) <script>1</script> <code><img/src=x>",
      '<a href="javascript:1"><img src="https://example.com/b" onerror="1"></a>',
    ].join("\n\n");
    const { text } = await post("/issues", { title: "Ties", body }, browser);
    expect(text).toMatch(/<strong>Ties<\/strong>\s*<ul>\s*<li><input checked[^>]*> up/);
    expect(text).toContain("<code>&#x7c;</code>");
    expect(text).toMatch(/<summary>More<\/summary>\s*<table>[^]*<td><code>b/);
    expect(text).not.toMatch(/hidden --|<script|<img|href="(?:https|javascript)/);
  });

  it("allows a workflow's pull request, starts its CI, and merges it", async () => {
    const granted = { contents: "write", "pull-requests": "write" };
    const job = stage.as(await stage.forge.admin.createWorkflowToken(repository, granted));
    await commit(job, "peas", { "peas.js": "" });
    await post("/settings/actions", { allow: "on" });
    const pull = `/pull/${await propose(job, "peas")}`;
    const page = async () => (await fetch(home + pull)).text();
    expect(await page()).toContain("Approve workflows to run");
    await post(`${pull}/approve`, {});
    await runner.settled();
    expect(await page()).toContain("test: success");
    for (const path of [`${pull}/checks`, /\/runs\/\d+/.exec(await page())?.[0] ?? ""]) {
      expect(await (await fetch(home + path)).text()).toContain("<strong>test: success</strong>");
    }
    expect((await post(`${pull}/merge`, {})).text).toContain("State: merged");
  });

  it("lists the names of secrets, and never their values", async () => {
    const { text } = await post("/settings/secrets/actions/new", { name: "key", value: "sk-1" });
    expect(text).toContain("<li>KEY</li>");
    expect(text).not.toContain("sk-1");
  });

  it.each([
    ["/settings/secrets/actions/new", { name: "GITHUB_KEY", value: "x" }, {}, 422],
    ["/issues", { title: " ", body: "x" }, {}, 422],
    ["/issues/99/comments", { body: "x" }, {}, 404],
    ["/wiki", {}, {}, 404],
    ["/settings/actions", { allow: "on" }, { origin: "https://example.com" }, 403],
  ])("refuses %s with %j and headers %j", async (path, fields, headers, status) => {
    expect(await post(path, fields, headers)).toMatchObject({ status });
  });
});
