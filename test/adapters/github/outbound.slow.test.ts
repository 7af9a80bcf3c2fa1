// What Quorum writes to GitHub holds no secret, files arrive intact, and each write is logged.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { afterEach, expect, it } from "vitest";
import { openOutbound } from "../../../src/adapters/github/outbound.ts";
import { assert } from "../../../src/core/kernel.ts";
import { leaked, shaped, statelessToken } from "../../secrets.ts";
import { draft, line, name, path, stage, tearDown, unit, value, type Stage } from "./stage.ts";
import { silence } from "./world.ts";

afterEach(tearDown);

const said = shaped.map(([, text]) => text).join(" and ");
const content = `export const fixture = \`${said}\`;\n`;

/** Uses every write of a text, with `said` in each text. */
async function writeAll({ repository, base }: Stage) {
  assert(base !== null, "no base");
  await repository.createBranch(line, base);
  const changes = [{ path: path("a.js"), entry: { mode: "100644", content } }] as const;
  const commit = { branch: unit, parents: [base], onto: base, changes, expected: null } as const;
  const head = value(await repository.commit({ ...commit, message: said }));
  expect(value(await repository.commit({ ...commit, message: said }))).toBe(head);
  const texts = { title: statelessToken, body: said };
  const pull = value(await repository.propose({ ...draft, ...texts, draft: true }));
  await repository.describe(pull, { ...draft, ...texts, body: `${said}!` });
  for (const body of [said, `${said}!`]) await repository.comment(pull, "<!-- a -->", body);
  const check = { head, name: "quorum/gate", externalId: "1", status: "completed" } as const;
  await repository.check({ ...check, conclusion: "success", title: statelessToken, summary: said });
  const marker = "<!-- b -->";
  const issue = { ...texts, body: marker + said, marker, since: 0, parent: pull };
  return { head, pull, issue: await repository.openIssue(issue) };
}

it("writes no secret into a commit message, pull request, comment, check or issue", async () => {
  const s = await stage();
  const { head, pull, issue } = await writeAll(s);
  const headers = { authorization: `token ${await s.forge.admin.createUserToken("octo")}` };
  const places = [`pulls/${pull}`, `issues/${pull}/comments`, `issues/${issue}`];
  for (const place of [...places, `commits/${head}/check-runs`, `git/commits/${head}`]) {
    const text = await (await s.fetch(`${s.forge.url}/repos/${name}/${place}`, { headers })).text();
    expect(text, place).toContain("ghs_123456_[redacted]");
    expect(shaped.flatMap(([, , secret]) => leaked(text, secret))).toEqual([]);
  }
  const show = ["-C", s.forge.repositoryDir(name), "show", `${head}:a.js`];
  expect(execFileSync("git", show, { encoding: "utf8" })).toBe(content);
});

it("logs one line for each write, with its scope, also if no response arrives", async () => {
  const lines: Record<string, unknown>[] = [];
  const info = (fields: Record<string, unknown>, message: string): void => {
    if (message === "GitHub write") lines.push(fields);
  };
  let isBroken = false;
  const api = ({ method }: { method: string }) =>
    isBroken && method === "PATCH" ? ({ kind: "broken", when: "after" } as const) : null;
  const s = await stage({ api }, { ...silence, info });
  const { pull } = await writeAll(s);
  const logged = lines.map(({ method, path: to, status }) => [method, to, status].join(" "));
  expect(logged.map(decodeURIComponent)).toEqual(s.writes().map(decodeURIComponent));
  expect(lines[0]).toMatchObject({
    installation: s.ref.installation,
    permissions: { contents: "write" },
    requestId: expect.stringMatching(/\w/) as unknown,
    sha256: expect.stringMatching(/^[0-9a-f]{64}$/) as unknown,
  });

  isBroken = true;
  const before = lines.length;
  await expect(s.repository.close(pull)).rejects.toThrow("did not respond");
  expect(lines.slice(before)).toMatchObject([{ method: "PATCH", status: null }]);
});

it.each([
  ["PATCH", "pulls/3", true],
  ["PATCH", "pulls/comments/3", false],
  ["POST", "pulls", false],
])("leaves people's words only in a pull request's update: %s %s", async (method, to, stays) => {
  const echo: typeof globalThis.fetch = async (_, init) => new Response(init?.body);
  const outbound = openOutbound({ apiUrl: "http://127.0.0.1", fetch: echo }, silence);
  const body = JSON.stringify({ title: statelessToken, body: statelessToken });
  const sent = await outbound.fetch(`http://127.0.0.1/repos/${name}/${to}`, { method, body });
  expect((await sent.text()) === body).toBe(stays);
});

it("logs the hash of a push's pack", async () => {
  const lines: unknown[] = [];
  const settings = { apiUrl: "http://127.0.0.1", fetch: async () => new Response("") };
  const { fetch } = openOutbound(settings, { ...silence, info: (fields) => lines.push(fields) });
  const body = Buffer.from("0000PACK");
  await fetch(`${settings.apiUrl}/octo/hello.git/git-receive-pack`, { method: "POST", body });
  expect(lines).toMatchObject([{ sha256: hash("sha256", body) }]);
});
