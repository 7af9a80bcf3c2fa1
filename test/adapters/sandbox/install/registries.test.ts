// The operator's settings, and which URLs they allow. Nothing here opens a connection.
import { describe, expect, it } from "vitest";
import {
  parseRegistries,
  readInstallSettings,
  routeRequest,
  routesFor,
} from "../../../../src/adapters/sandbox/install/registries.ts";

const file = `
- { url: "https://r.test/team", token: "\${TOKEN}", repositories: [Acme/*, ann/app] }
- { url: "https://r.test/team/open/" }
- { url: "https://r.test/@acme/", username: u, password: 007, repositories: ["*"] }
- { url: "https://public.test/", mirror: "https://m.test/npm/" }
`;

function sent(url: string, name: string | null = "acme/App") {
  const read = parseRegistries(file, { TOKEN: "t" });
  const defaults = ["https://public.test/simple/", "https://other.test"];
  const found = routeRequest(routesFor(read.ok ? read.value : [], name, defaults), new URL(url));
  return found && [found.target.href, found.route.authorization];
}

describe("a URL", () => {
  it.each([
    ["https://R.test:443/team/a?b", "https://r.test/team/a?b", "Bearer t"],
    ["https://r.test/team/open/a", "https://r.test/team/open/a", null],
    ["https://r.test/@acme%2fa", "https://r.test/@acme%2fa", `Basic ${btoa("u:007")}`],
    ["https://public.test/simple/a", "https://m.test/npm/simple/a", null],
    ["https://m.test/npm/a", "https://m.test/npm/a", null],
    ["https://u:p@other.test//r.test/a..b", "https://other.test//r.test/a..b", null],
  ])("%s goes to %s", (url, ...expected) => expect(sent(url)).toEqual(expected));

  it.each([
    "http://r.test/team/a",
    "https://r.test:444/team/a",
    "https://r.test/teams/a",
    "https://r.test/team%2fa",
    "https://other.test.x.test/",
    "https://other.test@x.test/",
    ...["../", "%2e%2e/", "..%2f", "..%5c", "..;/", "%252e%252e/", "..%20/", "%c0%ae/", "%00"].map(
      (part) => `https://r.test/team/${part}a`,
    ),
  ])("%s is blocked", (url) => expect(sent(url)).toBeNull());

  it("of PyPI's old name, as Pipenv writes it, goes where PyPI's own would", () => {
    const old = new URL("https://pypi.python.org/simple/django/");
    const routes = routesFor([], null, ["https://pypi.org/simple/"]);
    expect(routeRequest(routes, old)?.target.href).toBe("https://pypi.org/simple/django/");
    expect(routeRequest([], old)).toBeNull();
  });

  it("of a private registry is allowed for the listed repositories and in a local run", () => {
    const names = ["acme/x", "ann/app", null, "ann/app2", "acme2/x"];
    expect(names.filter((name) => sent("https://r.test/team/a", name))).toEqual(names.slice(0, 3));
  });
});

describe("the settings", () => {
  it.each([
    ["- token: 'hush", "not valid YAML"],
    ["url: hush", "the file must be a list"],
    ["- { url: 'https://u:hush@r.test' }", "url of entry 1 must be"],
    ["- { url: 'https://r.test', token:hush }", "no keys other than"],
    ["- { url: 'https://r.test', token: hush }", "must list repositories"],
    ["- { url: 'https://r.test', password: hush }", "both username and password"],
    ["- { url: 'https://r.test', token: hush, authorization: hush }", "more than one"],
    ["- { url: 'https://r.test', token: '${UNSET}' }", "not set"],
    ["- { url: 'http://r.test', token: hush, repositories: [a/b] }", "must use https"],
  ])("refuse %s without quoting it", (text, expected) => {
    const read = parseRegistries(text, {});
    expect(read).toEqual({ ok: false, error: [expect.stringContaining(expected)] });
    expect(JSON.stringify(read)).not.toContain("hush");
  });

  it.each(["QUORUM_REGISTRIES_PATH", "QUORUM_PUBLIC_REGISTRIES", "QUORUM_CACHE_MB"])(
    "name a wrong %s",
    (name) => {
      const error = [expect.stringContaining(name)];
      expect(readInstallSettings({ [name]: "wrong" }, null)).toEqual({ ok: false, error });
    },
  );

  it.each([
    [{}, "/data", "/data/dependencies"],
    [{ QUORUM_CACHE: "/big" }, "/data", "/big/dependencies"],
    [{ XDG_CACHE_HOME: "/c" }, null, "/c/quorum/dependencies"],
    [{ XDG_CACHE_HOME: "c", HOME: "/h" }, null, "/h/.cache/quorum/dependencies"],
  ])("%j with the data folder %s put the cache in %s", (env, data, folder) => {
    const read = readInstallSettings({ QUORUM_CACHE: "", ...env }, data);
    expect(read).toMatchObject({ value: { folder, allowsPublic: false } });
  });
});
