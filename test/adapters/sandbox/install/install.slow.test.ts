// Real installs in the sandbox, with npm where it matters, from a private registry on loopback.
import { readdirSync } from "node:fs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { SandboxProject } from "../../../../src/core/verify/sandbox-port.ts";
import { until } from "../../../until.ts";
import { job, projectWith, treeOf } from "../job.ts";
import { finished, isolates, needsBubblewrap, opened } from "../opened.ts";
import { noJava } from "./no-java.ts";
import { listener, privateRegistry, token } from "./registry.ts";

async function scene(postinstall?: string, env: Record<string, string> = {}) {
  const registry = await privateRegistry(postinstall);
  async function open(variables = env) {
    const one = await opened({ install: registry.settings(variables) });
    onTestFinished(() => one.end());
    return one;
  }
  const sandbox = await open();
  const install = { scripts: postinstall !== undefined };
  const project: SandboxProject = { ...projectWith(treeOf(registry.files)), install };
  const output = async (command: string, more: Partial<SandboxProject> = {}) =>
    finished(await sandbox.run(job(command, { project: { ...project, ...more } }))).output;
  const curled = installing(`curl -fsS -o sign ${registry.alias}sign/-/sign-1.2.0.tgz`);
  return { ...registry, open, sandbox, project, curled, output };
}

/** A project whose install needs no package manager. */
const installing = (download: string, more: { readonly build?: string } = {}) => ({
  ...projectWith(treeOf(noJava.files)),
  install: { scripts: "offline" as const },
  recipe: { source: "the settings", install: { download, ...more, files: [], path: noJava.path } },
});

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
    const { sandbox, curled } = await scene();
    const recipe = { ...curled.recipe, toolchains: { node: ">=18" } };
    const prepare = (source: string) =>
      sandbox.prepare?.({ ...curled, recipe: { ...recipe, source } });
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
    const { output } = await scene();
    const seen = await output(`cat seen; ${lookUp}`, installing(`${lookUp} > seen`));
    expect(seen.match(/^127\.0\.0\.1 /gmu)).toHaveLength(2);
  });

  it("gives another owner neither the registry nor the cached packages", async () => {
    const { sandbox, curled, output, requests, alias } = await scene();
    expect(await output("ls", curled)).toBe("sign\n");
    const others = { ...curled, id: "eve/library" };
    const remedy = `QUORUM_REGISTRIES_PATH allows it for this repository: ${alias}sign`;
    expect(await sandbox.prepare?.(others)).toEqual(failed(remedy, true));
    expect(await output("ls", others)).toBe("");
    expect(requests).toHaveLength(1);
  });

  it("is retried by any job after an outage, and only by prepare after a denial", async () => {
    const { sandbox, curled: project, output, state } = await scene();
    state.status = 503;
    expect(await sandbox.prepare?.(project)).toEqual(failed("HTTP 503", false));
    expect(await sandbox.run(job("ls", { project }))).toMatchObject({ kind: "unavailable" });
    state.status = 401;
    expect(await sandbox.prepare?.(project)).toEqual(failed("check the credentials", true));
    state.status = 200;
    expect(await output("ls", project)).toBe("");
    await sandbox.prepare?.(project);
    expect(await output("ls", project)).toBe("sign\n");
  });

  it("that ended without a download is repeated only after ten minutes", async () => {
    const { sandbox, output, state, alias } = await scene();
    const project = installing(`curl -fsS -o sign ${alias}sign/-/sign-1.2.0.tgz || true`);
    state.status = 503;
    expect(JSON.stringify(await sandbox.prepare?.(project))).toContain("without some downloads");
    state.status = 200;
    await sandbox.prepare?.(project);
    expect(await output("ls", project)).toBe("");
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 11 * 60_000, shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    await sandbox.prepare?.(project);
    expect(await output("ls", project)).toBe("sign\n");
  });

  it("names each manager's failure: for npm, what remains beside a conflict of peers", async () => {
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
      "go.mod": "not a module",
      "package.json": JSON.stringify({ dependencies }),
      "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages }),
    });
    const result = await sandbox.prepare?.({ ...projectWith(tree), install: project.install });
    for (const text of ["npm could not install", ".0.tgz", "go could not install"]) {
      expect(result).toEqual(failed(text, true));
    }
  });

  it("leaves nothing when it is turned off or aborted", async () => {
    const { sandbox, curled, output, state, requests, cache } = await scene();
    expect(await output("ls", { install: { scripts: false, enabled: false } })).toBe("");
    state.status = 0;
    const stop = new AbortController();
    const prepared = sandbox.prepare?.(curled, stop.signal);
    await until("a download", () => requests.length > 0);
    stop.abort();
    expect(await prepared).toEqual(failed("aborted", false));
    expect([readdirSync(cache), sandbox.running]).toEqual([[], 0]);
  });

  it.each(["QUORUM_INSTALL_MB", "QUORUM_INSTALL_SECONDS"])("ends at %s", async (name) => {
    const project = installing("head -c 3000000 /dev/urandom > large; sleep 600");
    const { sandbox, cache } = await scene(undefined, { [name]: "1" });
    expect(await sandbox.prepare?.(project)).toEqual(failed(name, true));
    expect(readdirSync(cache)).toEqual([]);
  });
});

describe.runIf(isolates)(`the install scripts of dependencies${needsBubblewrap}`, () => {
  const byDefault = {
    recipe: { source: "the manifests" },
    install: { scripts: "offline" },
  } as const;

  it("run by default, but not if they are turned off or the run has no recipe", async () => {
    const launcher = 'basedir=$(dirname "$0"); exec node  "$basedir/../sign/index.js" "$@"';
    const launching = `mkdir ../.bin; echo '${launcher}' >../.bin/sign; rm index.js`;
    const { output, requests } = await scene(`${launching}; cp /bin/sh index.js; touch built`);
    const isBuilt = async (more: Partial<SandboxProject>) =>
      (await output("ls node_modules/sign", more)).includes("built");
    expect(await isBuilt(byDefault)).toBe(true);
    // They may replace a command by a native program, although pnpm starts it with Node.
    expect(await output("sh node_modules/.bin/sign -c 'echo native'", byDefault)).toBe("native\n");
    expect(await isBuilt({ ...byDefault, install: { scripts: false } })).toBe(false);
    expect(await isBuilt({ install: byDefault.install })).toBe(false);
    expect(requests).toHaveLength(1);
  });

  it.each([
    ["fail", "echo Build failed: sign", false],
    ["succeed", "true", true],
  ])("that %s, as `%s` does, stay cached under a higher time limit: %s", async (...row) => {
    const [, build, staysCached] = row;
    const { sandbox, open } = await scene(undefined, { QUORUM_INSTALL_SECONDS: "100" });
    const isCached = async (one: typeof sandbox) =>
      JSON.stringify(await one.prepare?.(installing("true", { build }))).includes("(cached)");
    const results = [
      await isCached(sandbox),
      await isCached(await open()),
      await isCached(await open({ QUORUM_INSTALL_SECONDS: "200" })),
    ];
    expect(results).toEqual([false, true, staysCached]);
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
  it("runs scripts only in its build", async () => {
    const { output } = await scene("echo $npm_config_offline >> built");
    const env = { NO_PROXY: "*", npm_config_https_proxy: "none" };
    const download = "npm ci; mkdir ~/bin; echo echo own > ~/bin/own; chmod +x ~/bin/*";
    const install = {
      download,
      build: "npm rebuild",
      files: ["package-lock.json"],
      path: ["~/bin"],
    };
    const recipe = { source: "the settings", env, install };
    const command = "own; cat node_modules/sign/built; echo $GOPROXY";
    expect(await output(command, { recipe, install: { scripts: "offline" } })).toBe(
      "own\ntrue\noff\n",
    );
  });

  it("is cached by its variables", async () => {
    const { output } = await scene();
    const project = installing("echo $COLOUR > colour");
    const colour = (COLOUR: string) =>
      output("cat colour", { ...project, recipe: { ...project.recipe, env: { COLOUR } } });
    expect([await colour("red"), await colour("blue")]).toEqual(["red\n", "blue\n"]);
  });

  it("fails with the output of a build that asks a registry, which it cannot reach", async () => {
    const { sandbox, alias, requests } = await scene();
    const build = `echo compiling; curl -fsS ${alias}late; echo done`;
    const prepared = await sandbox.prepare?.(installing("true", { build }));
    expect(prepared).toEqual(failed(`no network, and asked for ${alias}late`, true));
    expect(prepared).toMatchObject({
      error: { output: expect.stringMatching(/^compiling\n.*403\n$/u) },
    });
    expect(requests).toEqual([]);
  });
});
