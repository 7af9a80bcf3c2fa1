// Toolchains and packages that the host lacks, from a channel on a listener of the test's own.
import { chmodSync, globSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { InstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { platform } from "../../../src/adapters/sandbox/micromamba.ts";
import { assert, ok } from "../../../src/core/kernel.ts";
import type { Recipe } from "../../../src/core/recipe/recipe.ts";
import type { Toolchain } from "../../../src/core/recipe/toolchains.ts";
import type { SandboxProject } from "../../../src/core/verify/sandbox-port.ts";
import { write } from "../../cli/halves.ts";
import { micromamba, printing, tinyChannel } from "./channel.ts";
import { noJava } from "./install/no-java.ts";
import { scratch } from "./install/registry.ts";
import { job, projectWith, treeOf } from "./job.ts";
import { finished, isolates, opened } from "./opened.ts";

const nodes = ["2.0.0", "3.1.0", "3.2.0", "5.0.0", "6.0.0"].map((version) =>
  printing("nodejs", version, "node"),
);

const projectOf = (
  recipe: Omit<Recipe, "source">,
  files: Record<string, string> = {},
): SandboxProject => ({
  ...projectWith(treeOf({ ...noJava.files, ...files })),
  install: { scripts: false },
  recipe: { source: "ci.yml", ...recipe },
});

const running = (download: string) => ({ download, files: [], path: noJava.path });

/** On a host with Node 2.0.0, besides the system's and Quorum's own. */
async function open(install: InstallSettings, version = "2.0.0") {
  const home = scratch();
  write(home, { "node/bin/node": `#!/bin/sh\necho host ${version}` });
  chmodSync(join(home, "node/bin/node"), 0o755);
  const sandbox = await opened({ install, env: { HOME: home, PATH: `${home}/node/bin` } });
  onTestFinished(() => sandbox.close());
  const { prepare } = sandbox;
  assert(prepare !== undefined, "the sandbox prepares projects");
  return {
    prepare,
    output: async (project: SandboxProject, command: string, toolchains?: readonly Toolchain[]) =>
      finished(await sandbox.run(job(command, { project, toolchains }))).output,
  };
}

describe.skipIf(!isolates || micromamba === undefined)("conda-forge", () => {
  it("gives the version that is asked for, read-only, and later needs no channel", async () => {
    const { settings, requests } = await tinyChannel(nodes);
    const project = projectOf({ toolchains: { node: "3" } });
    const first = await open(settings());
    expect(await first.prepare(project)).toEqual({
      ok: true,
      value: {
        lines: ["toolchain: Node 3.2.0 from conda-forge (ci.yml asks for 3)"],
        warnings: [],
      },
    });
    expect(await first.output(project, "node; touch /opt/conda/node/bin/x")).toMatch(
      /^node 3\.2\.0\n.*Read-only file system/u,
    );
    requests.length = 0;
    const second = await open(settings({ QUORUM_MICROMAMBA: "/usr/bin/false" }));
    expect(await second.output({ ...project, id: "other/one" }, "node")).toBe("node 3.2.0\n");
    expect(requests).toEqual([]);
  });

  it("gives a job further toolchains by their names, in exactly that version", async () => {
    const { output } = await open((await tinyChannel(nodes)).settings());
    const names = ["node2", "node5", "node3.1", "node4"] as Toolchain[];
    const command = `node; ${names.join("; ")}; echo $?`;
    expect(
      (await output(projectOf({ toolchains: { node: "3" } }), command, names)).split("\n"),
    ).toEqual([
      "node 3.2.0",
      "host 2.0.0",
      "node 5.0.0",
      "node 3.1.0",
      "This machine has no Node 4. conda-forge has no nodejs 4 for this machine.",
      "127",
      "",
    ]);
  });

  it("does not mount a link that took the place of an environment", async () => {
    const { settings, cache } = await tinyChannel([printing("tool", "1.0")]);
    const project = projectOf({ packages: ["tool"] });
    expect((await (await open(settings())).prepare(project)).ok).toBe(true);
    const [made = ""] = globSync(join(cache, "*/tree/environment"));
    renameSync(made, `${made}-elsewhere`);
    symlinkSync(`${made}-elsewhere`, made);
    expect(await (await open(settings())).prepare(project)).toMatchObject({
      error: { because: expect.stringContaining("is not a folder") },
    });
  });

  it("is not asked if the host has the version, or for a run of an earlier release", async () => {
    const { settings, requests } = await tinyChannel(nodes);
    const { output } = await open(settings());
    const tree = treeOf({ "package.json": "{}", ".nvmrc": "3" });
    const earlier = { ...projectWith(tree), install: { scripts: false } };
    expect(await output(earlier, "node -v")).not.toContain("3.2.0");
    const stated = projectOf(
      { toolchains: { node: "2" } },
      { "package.json": "{}", ".nvmrc": "3" },
    );
    expect(await output(stated, "node")).toBe("host 2.0.0\n");
    const disabled = {
      ...projectOf({ toolchains: { node: "3" } }),
      install: projectWith(tree).install,
    };
    expect(await output(disabled, "node -v")).not.toContain("3.2.0");
    expect(requests).toEqual([]);
  });

  it("is not asked if the host has a later release of a pinned Node", async () => {
    const { settings, requests } = await tinyChannel([printing("nodejs", "2.0.0", "node")]);
    const { prepare } = await open(settings(), "2.3.0");
    const project = projectOf({}, { "package.json": "{}", ".nvmrc": "2.0.0" });
    const lines = [expect.stringMatching(/^toolchain: Node 2\.3\.0 from \/.*asks for 2\.0\.0/u)];
    expect([await prepare(project), requests]).toEqual([ok({ lines, warnings: [] }), []]);
  });

  it.each([
    ["a version file", {}, { ".nvmrc": "3" }],
    ["a recipe", { toolchains: { node: "3" } }, {}],
  ])("gives the release that the manifest requires of a line in %s", async (_, recipe, files) => {
    const { output } = await open((await tinyChannel(nodes)).settings(), "3.0.0");
    const needing = (node: string) =>
      projectOf(recipe, { ...files, "package.json": JSON.stringify({ engines: { node } }) });
    expect(await output(needing(">=3.1.0"), "node")).toBe("node 3.2.0\n");
    expect(await output(needing(">=2"), "node")).toBe("host 3.0.0\n");
    expect(await output(needing(">=5"), "node")).toBe("host 3.0.0\n");
  });

  it("puts the headers of Node's libraries where node-gyp looks for them", async () => {
    const node = printing("nodejs", "3.0.0", "node");
    const headers = { "uv.h": "shared\n", "zlib.h": "shared\n", "node/zlib.h": "own\n" };
    const files = Object.entries(headers).map(([name, text]) => [`include/${name}`, text] as const);
    const channel = await tinyChannel([
      { ...node, files: { ...node.files, ...Object.fromEntries(files) } },
    ]);
    const { output } = await open(channel.settings());
    const command = "cd /opt/conda/node/include/node && cat uv.h zlib.h";
    expect(await output(projectOf({ toolchains: { node: "3" } }), command)).toBe("shared\nown\n");
  });

  it("blames a failed install on the lack of Node 3.4.1, but not of 3.2.1", async () => {
    const { prepare } = await open((await tinyChannel(nodes)).settings());
    async function isBlamed(node: string) {
      const prepared = await prepare(
        projectOf({ toolchains: { node }, install: running("exit 1") }),
      );
      return prepared.ok ? null : prepared.error.because.includes("asks for Node");
    }
    expect([await isBlamed("3.4.1"), await isBlamed("3.2.1")]).toEqual([true, false]);
  });

  it("gives the nearest version with a warning, and reads the index once", async () => {
    const { settings, requests } = await tinyChannel(nodes);
    const { prepare, output } = await open(settings());
    const project = projectOf({ toolchains: { node: "3.4.1" } });
    const prepared = await prepare(project);
    expect(prepared.ok && prepared.value.warnings[0]).toContain(
      "ci.yml asks for Node 3.4.1, which was not found; tests run with 3.2.0.",
    );
    expect(await output(project, "node")).toBe("node 3.2.0\n");
    const asked = requests.map(({ method, url }) => `${method} ${url}`);
    expect(asked.filter((one) => one === "GET /noarch/repodata.json.zst")).toHaveLength(1);
  });

  it("runs Gradle on a Java that it supports, and on no second one", async () => {
    const javas = ["10.0.2", "20.0.1"].map((version) => printing("openjdk", version, "java"));
    const gradle = { ...printing("gradle", "6.0.0"), depends: ["openjdk"] };
    const { prepare, output } = await open((await tinyChannel([...javas, gradle])).settings());
    const project = projectOf({ toolchains: { java: "10 || 20", gradle: "6.0" } });
    const prepared = await prepare(project);
    expect(prepared.ok && prepared.value.lines.join()).toContain(
      "(Gradle 6.0.0 asks for >=10 <=11)",
    );
    expect(await output(project, "ls /opt/conda/gradle/bin")).toBe("gradle\n");
  });

  it("falls back on the host during an outage, and tries again for the next run", async () => {
    const { settings, state } = await tinyChannel(nodes);
    const { prepare, output } = await open(settings());
    const project = projectOf({ toolchains: { node: "3" } });
    state.status = 408;
    const prepared = await prepare(project);
    expect(prepared.ok && prepared.value.warnings.join()).toMatch(
      /asks for Node 3, which was not found; tests run with .*registry is unavailable/u,
    );
    expect(await prepare(projectOf({ packages: ["nodejs"] }))).toMatchObject({
      error: { lasting: false },
    });
    state.status = 200;
    await prepare(project);
    expect(await output(project, "node")).toBe("node 3.2.0\n");
  });

  it("keeps no index that lacks the machine's platform", async () => {
    const { settings, served } = await tinyChannel(nodes);
    const project = projectOf({ packages: ["nodejs"] });
    const index = `/${platform}/repodata.json.zst`;
    const content = served.get(index) ?? "";
    served.delete(index);
    expect(await (await open(settings())).prepare(project)).toMatchObject({
      error: { because: expect.stringContaining(`the channel has no ${platform}`) },
    });
    served.set(index, content);
    expect((await (await open(settings())).prepare(project)).ok).toBe(true);
  });

  it("names a client that is too old", async () => {
    const { settings } = await tinyChannel(nodes);
    const folder = scratch();
    write(folder, { micromamba: "#!/bin/sh\necho 1.5.8" });
    chmodSync(join(folder, "micromamba"), 0o755);
    const { prepare } = await open(settings({ QUORUM_MICROMAMBA: join(folder, "micromamba") }));
    expect(await prepare(projectOf({ packages: ["nodejs"] }))).toMatchObject({
      error: { because: expect.stringContaining("2.9 or newer is needed, not 1.5.8") },
    });
  });

  it("makes an environment again after its eviction, with no second download", async () => {
    const { settings, cache, requests } = await tinyChannel(nodes);
    const { output } = await open(settings());
    const project = projectOf({ toolchains: { node: "5" } });
    expect(await output(project, "node")).toBe("node 5.0.0\n");
    for (const name of readdirSync(cache).filter((one) => !one.startsWith("downloads-"))) {
      rmSync(join(cache, name), { recursive: true });
    }
    expect(await output(project, "node")).toBe("node 5.0.0\n");
    expect(requests.filter(({ url }) => url?.includes("nodejs-5"))).toHaveLength(1);
  });

  it("gives installs and tests packages, which hide no toolchain and run no script", async () => {
    const files = {
      "bin/sign-config": "#!/bin/sh\necho PREFIX_PLACEHOLDER\n",
      "bin/.libsign-post-link.sh": "touch $PREFIX/lib/pkgconfig/ran\n",
      "include/sign.h": "#define SIGN 7\n",
      "lib/pkgconfig/sign.pc": "Name: sign\nDescription: sign\nVersion: 1.2\n",
    };
    const { settings } = await tinyChannel([
      ...nodes,
      printing("pkg-config", "1"),
      { name: "libsign", version: "1.2", files, depends: ["nodejs"] },
      { name: "libsign", version: "2.0", files },
    ]);
    const { prepare, output } = await open(settings());
    const project = projectOf({
      toolchains: { node: "2" },
      packages: ["libsign=1"],
      install: running("sign-config >found"),
    });
    const prepared = await prepare(project);
    expect(prepared.ok && prepared.value.lines).toContain("packages: libsign 1.2 from conda-forge");
    const command = "cat found; node; cat $CPATH/sign.h; ls $LD_LIBRARY_PATH/pkgconfig";
    expect(await output(project, command)).toBe(
      "/opt/conda/packages\nhost 2.0.0\n#define SIGN 7\nsign.pc\n",
    );
  });

  it.each([
    ["other::libsign", /"other::libsign" is not a conda-forge package/u],
    ["absent", /packages are missing.*absent.*does not exist/u],
  ])("refuses the package %s", async (name, because) => {
    const { prepare } = await open((await tinyChannel(nodes)).settings());
    const error = { because: expect.stringMatching(because), lasting: true };
    expect(await prepare(projectOf({ packages: [name] }))).toMatchObject({ error });
  });

  it.each([
    ["QUORUM_MICROMAMBA is off", { QUORUM_MICROMAMBA: "off" }],
    ["micromamba is not on PATH", { QUORUM_MICROMAMBA: "", PATH: "/nowhere" }],
    ["QUORUM_PUBLIC_REGISTRIES is 0", { QUORUM_REGISTRIES_PATH: "" }],
  ])("a refusal names program, version and remedy if %s", async (cause, env) => {
    const { settings, requests } = await tinyChannel([printing("bun", "0.5.0")]);
    const { prepare } = await open(settings(env));
    const install = running("exit 127");
    const prepared = await prepare(projectOf({ toolchains: { bun: "0.5" }, install }));
    expect(prepared.ok || prepared.error.because).toMatch(
      new RegExp(`ci.yml asks for Bun 0.5, which was not found.*${cause}.*Install Bun on`, "u"),
    );
    expect(requests).toEqual([]);
  });

  it("shares nothing with a repository that may not read the mirror", async () => {
    const { settings } = await tinyChannel(nodes, { repositories: ["octo/*"] });
    const { output } = await open(settings());
    const project = projectOf({ toolchains: { node: "3" } });
    expect(await output(project, "node")).toBe("node 3.2.0\n");
    expect(await output({ ...project, id: "other/one" }, "node -v")).not.toContain("3.2.0");
  });
});
