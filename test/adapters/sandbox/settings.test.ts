// The operator's limits, and which of the host's settings jobs see.
import { chmodSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { writeEtc } from "../../../src/adapters/sandbox/environment.ts";
import { limitsOf } from "../../../src/adapters/sandbox/memory-and-space-limits.ts";
import { write } from "../../cli/halves.ts";
import { inFolder } from "./host.ts";

it("limits are whole numbers of MiB", () => {
  const env = { QUORUM_SANDBOX_MEMORY_MB: "9000", QUORUM_SANDBOX_SPACE_MB: "64" };
  expect(limitsOf(env)).toEqual({ ok: true, value: { memoryMaxMb: 9000, spaceMaxMb: 64 } });
  for (const wrong of ["0", "4G", "-100", "100.5"]) {
    const because = expect.stringContaining(`QUORUM_SANDBOX_SPACE_MB is "${wrong}"`);
    expect(limitsOf({ QUORUM_SANDBOX_SPACE_MB: wrong })).toMatchObject({ error: { because } });
  }
});

it("jobs see the settings of toolchains without their credentials", () =>
  inFolder(0o700, async (root) => {
    write(root, {
      "etc/java-17/net.properties": "a=1\nhttp.proxyPassword=canary",
      "etc/java-17/management/jmxremote.password": "canary",
      "etc/java-17/closed": "canary",
      "etc/php/8.2/cli/php.ini": "extension=tokenizer\n;canary\npath=tcp://db?auth=canary",
      "etc/maven/settings.xml": "canary",
      "etc/npmrc": "canary",
      "usr/local/cargo/credentials.toml": "canary",
      "inside/hosts": "",
    });
    for (const path of globSync(`${root}/**`)) chmodSync(path, 0o755);
    chmodSync(join(root, "etc/java-17/closed"), 0o640);
    const mounts = writeEtc(join(root, "inside"), root);
    const texts = globSync(`${root}/inside/**`, { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"));
    expect(texts).toEqual(expect.arrayContaining(["a=1", "extension=tokenizer"]));
    expect(texts.filter((text) => text.startsWith("root:x:0:"))).toHaveLength(2);
    expect(texts.join()).not.toContain("canary");
    expect(mounts.at(-1)?.at).toBe(join(root, "usr/local/cargo/credentials.toml"));
  }));
