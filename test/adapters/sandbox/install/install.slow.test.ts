// Real npm installs in the sandbox, from a private registry on loopback.
import { readdirSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import { sha } from "../../../../src/core/kernel.ts";
import type { SandboxProject } from "../../../../src/core/verify/sandbox-port.ts";
import { until } from "../../../until.ts";
import { job, treeOf } from "../job.ts";
import { finished, isolates, needsBubblewrap, opened } from "../opened.ts";
import { listener, privateRegistry, token } from "./registry.ts";

async function scene(postinstall?: string, env: Record<string, string> = {}) {
  const registry = await privateRegistry(postinstall);
  async function open(variables = env) {
    const one = await opened({ install: registry.settings(variables) });
    onTestFinished(() => one.end());
    return one;
  }
  const sandbox = await open();
  const tree = treeOf(registry.files);
  const base = { head: sha("a".repeat(40)), tree };
  const install = { scripts: postinstall !== undefined };
  const project: SandboxProject = { id: "octo/hello", base, manifests: tree, install };
  const output = async (command: string, more: Partial<SandboxProject> = {}) =>
    finished(await sandbox.run(job(command, { project: { ...project, ...more } }))).output;
  return { ...registry, open, sandbox, project, output };
}

const failed = (text: string, lasting: boolean) => ({
  ok: false,
  error: expect.objectContaining({ because: expect.stringContaining(text), lasting }),
});

describe.runIf(isolates)(`an install${needsBubblewrap}`, () => {
  it("runs once for concurrent jobs and later sandboxes, and names skipped scripts", async () => {
    const { output, open, project, requests } = await scene();
    const outputs = await Promise.all(["ls", "ls node_modules/sign"].map((one) => output(one)));
    expect(outputs).toEqual(["node_modules\n", "index.js\npackage.json\n"]);
    const again = JSON.stringify(await (await open()).prepare?.(project));
    expect(again).toMatch(/\(cached\).*scripts of sign were not run.*install\.scripts/u);
    expect(requests).toHaveLength(1);
  });

  it("is not repeated when an agent asks for the toolchain that the workflow did", async () => {
    const { sandbox, project } = await scene();
    const prepare = (source: string) =>
      sandbox.prepare?.({ ...project, recipe: { source, toolchains: { node: ">=18" } } });
    await prepare("ci.yml");
    expect(JSON.stringify(await prepare("a setup agent"))).toMatch(/agent asks.*\(cached\)/u);
  });

  it("runs scripts if asked; they get no credentials, and later jobs get no proxy", async () => {
    const { output } = await scene("{ env; cat /opt/registry/*.*; } > seen");
    const seen = await output("cat node_modules/sign/seen");
    expect(seen).toMatch(/HTTPS_PROXY.*CERTIFICATE/su);
    expect(seen).not.toMatch(new RegExp(`${token}|PRIVATE KEY`, "u"));
    expect(await output("echo $HTTPS_PROXY /opt/reg*")).toBe("/opt/reg*\n");
  });

  it("can look up the machine's own name, as later jobs can", async () => {
    const lookUp = "getent hosts $(uname -n)";
    const { output } = await scene(`${lookUp} > seen`);
    const seen = await output(`cat node_modules/sign/seen; ${lookUp}`);
    expect(seen.match(/^127\.0\.0\.1 /gmu)).toHaveLength(2);
  });

  it("gives another owner neither the registry nor the cached packages", async () => {
    const { sandbox, project, output, requests, alias } = await scene();
    expect(await output("ls")).toBe("node_modules\n");
    const id = "eve/hello";
    const remedy = `QUORUM_REGISTRIES_PATH allows it for this repository: ${alias}sign`;
    expect(await sandbox.prepare?.({ ...project, id })).toEqual(failed(remedy, true));
    expect(await output("ls", { id })).toBe("");
    expect(requests).toHaveLength(1);
  });

  it("is retried by any job after an outage, and only by prepare after a denial", async () => {
    const { sandbox, project, output, state } = await scene();
    state.status = 503;
    expect(await sandbox.prepare?.(project)).toEqual(failed("HTTP 503", false));
    expect(await sandbox.run(job("ls", { project }))).toMatchObject({ kind: "unavailable" });
    state.status = 401;
    expect(await sandbox.prepare?.(project)).toEqual(failed("check the credentials", true));
    state.status = 200;
    expect(await output("ls")).toBe("");
    await sandbox.prepare?.(project);
    expect(await output("ls")).toBe("node_modules\n");
  });

  it("names the failure of each package manager", async () => {
    const { sandbox, project, state, files } = await scene();
    state.status = 401;
    const tree = treeOf({ ...files, "go.mod": "not a module" });
    const both = { ...project, base: { ...project.base, tree }, manifests: tree };
    const result = await sandbox.prepare?.(both);
    expect(result).toEqual(failed("npm could not install", true));
    expect(result).toEqual(failed("go could not install", true));
  });

  it("names the error that remains after a conflict of peers was set aside", async () => {
    const { sandbox, project, state, files, alias } = await scene();
    state.status = 404;
    const dependencies = { sign: "1.2.0", plugin: "1.0.0" };
    const packages = {
      "": { dependencies },
      "node_modules/sign": { version: "1.2.0", resolved: `${alias}sign-1.2.0.tgz` },
      "node_modules/plugin": {
        version: "1.0.0",
        resolved: `${alias}plugin-1.0.0.tgz`,
        peerDependencies: { sign: "2" },
      },
    };
    const tree = treeOf({
      ...files,
      "package.json": JSON.stringify({ dependencies }),
      "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages }),
    });
    const conflicting = { ...project, base: { ...project.base, tree }, manifests: tree };
    expect(await sandbox.prepare?.(conflicting)).toEqual(failed(".0.tgz", true));
  });

  it("leaves nothing when it is turned off or aborted", async () => {
    const { sandbox, project, output, state, requests, cache } = await scene();
    expect(await output("ls", { install: { scripts: false, enabled: false } })).toBe("");
    state.status = 0;
    const stop = new AbortController();
    const prepared = sandbox.prepare?.(project, stop.signal);
    await until("a download", () => requests.length > 0);
    stop.abort();
    expect(await prepared).toEqual(failed("aborted", false));
    expect([readdirSync(cache), sandbox.running]).toEqual([[], 0]);
  });

  it.each(["QUORUM_INSTALL_MB", "QUORUM_INSTALL_SECONDS"])("ends at %s", async (name) => {
    const script = "head -c 3000000 /dev/urandom > large; sleep 600";
    const { sandbox, project, cache } = await scene(script, { [name]: "1" });
    expect(await sandbox.prepare?.(project)).toEqual(failed(name, true));
    // What was downloaded by then is kept.
    expect(readdirSync(cache).filter((entry) => !entry.startsWith("downloads-"))).toEqual([]);
  });
});

describe.runIf(isolates)(`the install scripts of dependencies${needsBubblewrap}`, () => {
  const byDefault = {
    recipe: { source: "the manifests" },
    install: { scripts: "offline" },
  } as const;

  it("run by default, but not if they are turned off or the run has no recipe", async () => {
    const { output, requests } = await scene("touch built");
    const isBuilt = async (more: Partial<SandboxProject>) =>
      (await output("ls node_modules/sign", more)).includes("built");
    expect(await isBuilt(byDefault)).toBe(true);
    expect(await isBuilt({ ...byDefault, install: { scripts: false } })).toBe(false);
    expect(await isBuilt({ install: byDefault.install })).toBe(false);
    expect(requests).toHaveLength(1);
  });

  it.each([
    ["exit 1", false],
    ["exit 0", true],
  ])("that `%s` stay cached under a higher time limit: %s", async (script, staysCached) => {
    const { open, project } = await scene(script);
    const isCached = async (QUORUM_INSTALL_SECONDS: string) => {
      const sandbox = await open({ QUORUM_INSTALL_SECONDS });
      const prepared = await sandbox.prepare?.({ ...project, ...byDefault });
      return JSON.stringify(prepared).includes("(cached)");
    };
    const results = [await isCached("100"), await isCached("100"), await isCached("200")];
    expect(results).toEqual([false, true, staysCached]);
  });

  it("may replace a command by a native program, although pnpm starts it with Node", async () => {
    const launcher = 'basedir=$(dirname "$0"); exec node  "$basedir/../sign/index.js" "$@"';
    const { output } = await scene(
      `mkdir ../.bin; echo '${launcher}' >../.bin/sign; rm index.js; cp /bin/sh index.js`,
    );
    expect(await output("sh node_modules/.bin/sign -c 'echo native'", byDefault)).toBe("native\n");
  });

  it("reach no address, and a failure names the script, the address and the settings", async () => {
    const elsewhere = await listener();
    const script = `curl -sS $(npm config get registry -C /w)leak; curl -fsS ${elsewhere.alias}v1/binary`;
    const { sandbox, project, requests, alias } = await scene(script);
    const prepared = await sandbox.prepare?.({ ...project, ...byDefault });
    expect(prepared?.ok && prepared.value.warnings).toEqual([
      expect.stringMatching(/script of sign failed.*error: 403/u),
      `Install scripts have no network, and asked for ${alias}leak, ${elsewhere.alias}v1/binary. If the tests need that, set \`install.scripts: true\` in .github/quorum.yml, ` +
        `and add \`- url: ${elsewhere.alias}v1/\` to the file in QUORUM_REGISTRIES_PATH.`,
    ]);
    expect([requests.length, elsewhere.requests.length]).toEqual([1, 0]);
  });
});

describe.runIf(isolates)(`a recipe's install${needsBubblewrap}`, () => {
  const download = "npm ci; mkdir ~/bin; echo echo $COLOUR > ~/bin/colour; chmod +x ~/bin/*";
  const install = { download, build: "npm rebuild", files: ["package-lock.json"], path: ["~/bin"] };
  const offline = { scripts: "offline" } as const;

  it("runs scripts only in its build, and is cached by its variables", async () => {
    const { output } = await scene("echo $npm_config_offline >> built");
    const colour = (COLOUR: string) => {
      const env = { COLOUR, NO_PROXY: "*", npm_config_https_proxy: "none" };
      const recipe = { source: "the settings", env, install };
      return output("colour; cat node_modules/sign/built; echo $GOPROXY", {
        recipe,
        install: offline,
      });
    };
    expect([await colour("red"), await colour("blue")]).toEqual([
      "red\ntrue\noff\n",
      "blue\ntrue\noff\n",
    ]);
  });

  it("fails with the output of a build that asks a registry, which it cannot reach", async () => {
    const { sandbox, project, alias, requests } = await scene();
    const build = `echo compiling; curl -fsS ${alias}late; echo done`;
    const recipe = { source: "the settings", install: { download: "true", build, files: [] } };
    const prepared = await sandbox.prepare?.({ ...project, recipe });
    expect(prepared).toEqual(failed(`no network, and asked for ${alias}late`, true));
    expect(prepared).toMatchObject({
      error: { output: expect.stringMatching(/^compiling\n.*403\n$/u) },
    });
    expect(requests).toEqual([]);
  });
});
