// Both ways to sign in: what they admit and refuse, also while GitHub fails.
import { expect, it } from "vitest";
import type { ApiFault } from "../../../lab/forge/faults.ts";
import type { SiteReply, Visit } from "../../../src/adapters/dashboard/http.ts";
import { loopbackSite } from "../../../src/adapters/dashboard/operator-port.ts";
import { withErrorPage } from "../../../src/adapters/dashboard/routes.ts";
import { readDashboard } from "../../../src/adapters/dashboard/settings.ts";
import { publicSite, recheckMs } from "../../../src/adapters/dashboard/sign-in-and-sessions.ts";
import { openSignIn } from "../../../src/adapters/github/dashboard-sign-in.ts";
import { makeContract } from "../../contract/openapi/watched.ts";
import { add, people, stage } from "./stage.ts";

const origin = "https://quorum.test";
const url = `${origin}/dashboard`;
const plain = { method: "GET", origin: undefined, cookie: "", isForwarded: false, body: "" };
const cookieOf = ({ headers }: SiteReply): string =>
  headers["set-cookie"]?.[0]?.split(";")[0] ?? "";

/** Two web processes. */
async function web() {
  const trouble: { path: RegExp; fault: ApiFault | null } = { path: /^$/, fault: null };
  const github = await people({
    api: ({ path }) => (trouble.path.test(path) ? trouble.fault : null),
  });
  const { forge, ids } = github;
  const { journal, pages, now, pass } = stage();
  add(journal, "plain", { id: ids.hello }).play(3);
  add(journal, "plain", { id: ids.secret, name: "secret" }).play(3);
  const [client, contract] = [await github.client(url), makeContract()];
  // The OAuth routes are not part of the REST API's description.
  const fetcher: typeof fetch = (input, init) =>
    typeof input === "string" && input.includes("/login/")
      ? fetch(input, init)
      : contract.fetch(input, init);
  const process = (secret = client.secret) => {
    const signIn = openSignIn(forge.url, { ...client, secret }, fetcher);
    const site = withErrorPage(publicSite({ url, secret, signIn, pages, now }), {
      warn() {},
      error() {},
    });
    return (target: string, more: Partial<Visit> = {}) =>
      site({ ...plain, host: "other.test", target, ...more });
  };
  const [one, other] = [process(), process()];
  const authorized = async (page = "/waiting", begin = one) => {
    const begun = await begin(`/dashboard/sign-in?page=${encodeURIComponent(page)}`);
    const form = { method: "POST", body: "login=mira", redirect: "manual" } as const;
    const { headers } = await fetch(String(begun.headers["location"]), form);
    return { back: headers.get("location")?.slice(origin.length) ?? "", cookie: cookieOf(begun) };
  };
  const signedIn = async () => {
    const { back, cookie } = await authorized();
    return { cookie: cookieOf(await other(back, { cookie })) };
  };
  return { forge, one, other, process, authorized, signedIn, pass, trouble, contract };
}

it("signs in only with the browser's own state, once, and returns to its own pages", async () => {
  const { one, other, authorized, process } = await web();
  const [{ back, cookie }, second] = [await authorized(), await authorized("//other.test")];
  for (const wrong of ["", second.cookie]) {
    expect((await one(back, { cookie: wrong })).status).toBe(403);
  }
  const { headers } = await other(back, { cookie });
  expect(headers["location"]).toBe("/dashboard/waiting");
  expect(headers["set-cookie"]?.[0]).toMatch(/^__Host-quorum=.*HttpOnly; SameSite=Lax; Secure$/);
  expect((await one(back, { cookie })).status).toBe(403);
  expect((await one(second.back, second)).headers["location"]).toBe("/dashboard");
  const misconfigured = process("a wrong client secret");
  const third = await authorized("", misconfigured);
  expect((await misconfigured(third.back, third)).status).toBe(503);
});

it("asks GitHub again after three minutes, and ends a session after eight hours", async () => {
  const { forge, one, process, signedIn, pass } = await web();
  const session = await signedIn();
  const names = async () => (await one("/dashboard", session)).body.match(/octo\/\w+(?=#)/g);
  expect(await names()).toEqual(["octo/hello"]);
  const changed = { cookie: session.cookie.replace(/=.{8}/, "=AAAAAAAA") };
  expect((await one("/dashboard", changed)).status).toBe(401);
  expect((await process("a new client secret")("/dashboard", session)).status).toBe(401);
  await forge.admin.setPermission("octo/hello", "mira", "none");
  await forge.admin.setPermission("octo/secret", "mira", "read");
  expect(await names()).toEqual(["octo/hello"]);
  pass(recheckMs);
  expect(await names()).toEqual(["octo/secret"]);
  pass(8 * 3_600_000);
  expect((await one("/dashboard", session)).status).toBe(401);
});

it("signs out in every process, but not for another site's form", async () => {
  const { forge, one, other, signedIn, contract } = await web();
  const session = await signedIn();
  const signOut = (from: string) =>
    one("/dashboard/sign-out", { ...session, method: "POST", origin: from });
  expect((await signOut("https://other.test")).status).toBe(403);
  expect((await one("/dashboard", session)).status).toBe(200);
  expect(cookieOf(await signOut(origin))).toBe("__Host-quorum=");
  expect(contract.problems(forge)).toEqual([]);
  for (const site of [one, other]) expect((await site("/dashboard", session)).status).toBe(401);
});

it("shows nothing while a request to GitHub fails, and recovers", async () => {
  const { one, signedIn, pass, trouble } = await web();
  const session = await signedIn();
  const faults: readonly ApiFault[] = [
    { kind: "error", status: 502, when: "before" },
    { kind: "broken", when: "after" },
    { kind: "limited", status: 403, retryAfterSeconds: 1 },
  ];
  for (const path of [/^\/user$/, /installations$/, /repositories$/]) {
    for (const fault of faults) {
      Object.assign(trouble, { path, fault });
      pass(recheckMs);
      expect((await one("/dashboard", session)).status).toBe(503);
      trouble.fault = null;
      pass();
      expect((await one("/dashboard", session)).body).toContain("octo/hello");
    }
  }
  Object.assign(trouble, { path: /token$/, fault: faults[0] });
  expect((await one("/dashboard/sign-out", { ...session, method: "POST", origin })).status).toBe(
    303,
  );
  expect((await one("/dashboard", session)).status).toBe(401);
});

const token = "5b1e9a40d2b86f3501237c1e9a40d2b8";

it("admits the operator only with the posted token, under a loopback name", async () => {
  const { pages, now } = stage();
  const site = loopbackSite(token, pages, now);
  const local = { ...plain, host: "localhost:9", target: "/" };
  const form = { ...local, method: "POST", origin: "http://localhost:9", body: `token=${token}` };
  const admitted = await site(form);
  const inside = {
    ...local,
    target: String(admitted.headers["location"]),
    cookie: cookieOf(admitted),
  };
  expect(JSON.stringify(admitted)).not.toContain(token);
  expect(admitted.headers["set-cookie"]?.[0]).toContain(`Path=${inside.target};`);
  const visits: readonly (readonly [number, Visit])[] = [
    [200, inside],
    [401, { ...inside, cookie: "" }],
    [401, { ...local, target: `/?token=${token}` }],
    [401, { ...form, body: "token=wrong" }],
    [403, { ...form, origin: "http://localhost:10" }],
    [403, { ...inside, host: "quorum.test" }],
    [403, { ...inside, isForwarded: true }],
  ];
  for (const [status, visit] of visits) expect((await site(visit)).status).toBe(status);
  expect((await site(local)).body).not.toContain(inside.target);
});

it("is off without its own variables, and refuses unsafe ones", () => {
  const client = { GITHUB_CLIENT_ID: "id", GITHUB_CLIENT_SECRET: "secret" };
  expect(readDashboard(client)).toEqual({ ok: true, value: {} });
  const read = readDashboard({ ...client, QUORUM_DASHBOARD_URL: `${origin}/` });
  expect(read).toMatchObject({ value: { public: { url } } });
  const wrong = readDashboard({
    QUORUM_DASHBOARD_URL: "http://quorum.test",
    QUORUM_DASHBOARD_PORT: "web",
    QUORUM_DASHBOARD_TOKEN: "a".repeat(40),
  });
  expect(wrong.ok ? [] : wrong.error).toHaveLength(5);
});
