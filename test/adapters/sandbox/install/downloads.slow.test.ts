// What installs download again, counted at a registry on loopback.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../../../src/core/kernel.ts";
import type { SandboxProject } from "../../../../src/core/verify/sandbox-port.ts";
import { write } from "../../../cli/halves.ts";
import { until } from "../../../until.ts";
import { job, projectWith, treeOf } from "../job.ts";
import { finished, isolates, needsBubblewrap, opened } from "../opened.ts";
import { noJava } from "./no-java.ts";
import { listener, scratch } from "./registry.ts";

/** Each file holds `state.text`. Of a file named `slow`, only a part comes while `state.stalls`. */
async function scene() {
  const state = { stalls: true, text: "whole\n" };
  const { url, alias, requests } = await listener((request, response) => {
    if (state.stalls && request.url?.includes("slow")) response.write("wh");
    else response.end(state.text);
  });
  const folder = scratch();
  write(folder, { "registries.yml": JSON.stringify([{ url: alias, mirror: url }]) });
  async function open(more: Record<string, string> = {}) {
    const env = { QUORUM_REGISTRIES_PATH: join(folder, "registries.yml"), QUORUM_CACHE: folder };
    const settings = readInstallSettings({ ...env, ...more }, null);
    assert(settings.ok, "the settings are valid");
    const sandbox = await opened({ install: settings.value });
    onTestFinished(() => sandbox.end());
    return sandbox;
  }
  function locked(lock: string, check = "", options = ""): SandboxProject {
    const get = `curl -fsS ${options} ${alias}$one >> got`;
    const download = `for one in $(cat lock); do ${get}; done; ${check}`;
    const install = { download, files: ["lock"], path: noJava.path };
    const project = projectWith(treeOf({ lock, ...noJava.files }));
    return { ...project, install: { scripts: "offline" }, recipe: { source: "ci.yml", install } };
  }
  const asked = () =>
    requests
      .splice(0)
      .map((one) => one.url?.slice(1))
      .join(" ");
  return { state, requests, open, locked, asked, cache: join(folder, "dependencies") };
}

describe.runIf(isolates)(`the downloads of an install${needsBubblewrap}`, () => {
  it.each(["an abort", "the time limit"])("outlast %s, but for the unfinished one", async (end) => {
    const { state, requests, open, locked, asked } = await scene();
    const project = locked("a-1.0.tgz slow-1.0.tgz");
    const stop = new AbortController();
    const first = await open(end === "an abort" ? {} : { QUORUM_INSTALL_SECONDS: "2" });
    const prepared = first.prepare?.(project, stop.signal);
    await until("the second download", () => requests.length === 2);
    if (end === "an abort") stop.abort();
    expect((await prepared)?.ok).toBe(false);
    asked();
    state.stalls = false;
    const outcome = await (await open()).run(job("cat got", { project }));
    expect([finished(outcome).output, asked()]).toEqual(["whole\nwhole\n", "slow-1.0.tgz"]);
  });

  it("serve a changed lockfile, but no other repository, and hold no index", async () => {
    const { open, locked, asked } = await scene();
    const sandbox = await open();
    const changing = "index a.tgz 1.0-SNAPSHOT/a.jar";
    await sandbox.prepare?.(locked(`a-1.0.tgz ${changing}`));
    asked();
    await sandbox.prepare?.(locked(`a-1.0.tgz b-1.0.tgz ${changing}`));
    expect(asked()).toBe(`b-1.0.tgz ${changing}`);
    await sandbox.prepare?.({ ...locked("a-1.0.tgz"), id: "eve/library" });
    expect(asked()).toBe("a-1.0.tgz");
  });

  it("do not serve a client that asks for another form of the address", async () => {
    const { state, open, locked } = await scene();
    const sandbox = await open();
    state.text = "a description";
    await sandbox.prepare?.(locked("a-1.0.tgz", "", "-H 'Accept: application/json'"));
    state.text = "the package";
    const outcome = await sandbox.run(job("cat got", { project: locked("a-1.0.tgz") }));
    expect(finished(outcome).output).toBe("the package");
  });

  it("are discarded when the package manager rejects their checksum", async () => {
    const { state, open, locked } = await scene();
    const sandbox = await open();
    await sandbox.prepare?.(locked("a-1.0.tgz"));
    state.text = "replaced";
    const project = locked("a-1.0.tgz", "grep replaced got || { echo bad checksum; exit 1; }");
    expect(await sandbox.prepare?.(project)).toMatchObject({ error: { lasting: false } });
    expect((await sandbox.prepare?.(project))?.ok).toBe(true);
  });

  it("are cut to the size of the cache, the least recently used first", async () => {
    const { state, open, locked, asked, cache } = await scene();
    const sandbox = await open({ QUORUM_CACHE_MB: "1" });
    state.text = "x".repeat(400_000);
    for (const lock of ["a-1.0.tgz", "b-1.0.tgz", "c-1.0.tgz", ""]) {
      await sandbox.prepare?.(locked(lock, "rm -f got"));
    }
    const [folder = ""] = readdirSync(cache).filter((name) => name.startsWith("downloads-"));
    const sizes = readdirSync(join(cache, folder)).map(
      (name) => statSync(join(cache, folder, name)).size,
    );
    expect(sizes).toEqual([400_000, 400_000]);
    asked();
    await sandbox.prepare?.(locked("a-1.0.tgz b-1.0.tgz c-1.0.tgz"));
    expect(asked()).toBe("a-1.0.tgz");
  });
});
