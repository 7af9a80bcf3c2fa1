// Which of the host's toolchains a repository gets, and what its jobs see of it.
import { execSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../../src/core/kernel.ts";
import { helperNode } from "../../../src/languages/supervisor.ts";
import { write } from "../../cli/halves.ts";
import { inFolder } from "./host.ts";
import { job, projectWith, treeOf } from "./job.ts";
import { finished, isolates, needsBubblewrap, opened } from "./opened.ts";

const programs = {
  "quorum/node_modules/.bin/node": "echo v1.0.0",
  "shims/node": 'echo "$HOME/.local/bin/node"',
  ".local/bin/node": "echo v2.0.0",
  ".nvm/versions/node/v3.9.0/bin/node": "echo v3.9.0",
  ".nvm/versions/node/v3.10.0/bin/node": "echo v3.10.0",
  ".volta/tools/image/node/4.0.0/bin/node": "echo v4.0.0",
  ".local/share/mise/installs/node/5.0.0/bin/node": "echo v5.0.0",
  ".asdf/installs/nodejs/6.0.0/bin/node": "[ -d ~/.nvm ] && echo v6.0.0",
  ".local/share/fnm/node-versions/v6.0.1/installation/bin/node": "echo v6.0.1",
};

describe.skipIf(!isolates)(`toolchains${needsBubblewrap}`, () => {
  it.each([
    ["", "v2.0.0", /^$/u],
    ["3", "v3.10.0", /^$/u],
    ["4", "v4.0.0", /^$/u],
    ["5", "v5.0.0", /^$/u],
    ["1", "v2.0.0", /^\.nvmrc asks for Node 1.*not found; tests run with 2\.0\.0/u],
    ["6.0.0", "v6.0.1", /nodejs\/6\.0\.0\/bin\/node does not start in the sandbox/u],
  ])("for the version '%s', tests run with %s", (named, chosen, warning) =>
    inFolder(0o700, async (home) => {
      for (const [name, script] of Object.entries(programs)) {
        write(home, { [name]: `#!/bin/sh\n${script}` });
        chmodSync(join(home, name), 0o700);
      }
      write(home, { ".local/etc/npmrc": "canary", ".local/bin/deploy": "canary" });
      const env = { HOME: home, PATH: `${home}/quorum/node_modules/.bin:${home}/shims` };
      const sandbox = await opened({ env });
      const project = projectWith(treeOf({ "package.json": "{}", ".nvmrc": named }));
      const prepared = await sandbox.prepare?.(project);
      const command = `node -v; ${helperNode} -v; grep -r canary ${home}`;
      const outcome = await sandbox.run(job(command, { project }));
      await sandbox.close();
      expect(finished(outcome).output).toBe(`${chosen}\n${process.version}\n`);
      expect(prepared?.ok && prepared.value.warnings.join()).toMatch(warning);
    }),
  );

  it("does not take the home folder for an installation because of a wrapper in ~/bin", () =>
    inFolder(0o700, async (home) => {
      write(home, { "bin/go": "#!/bin/sh\necho go version go1.99.0", "src/app/.env": "canary" });
      write(home, { "sdk/go1.99/bin/go": "#!/bin/sh\necho sdk", "sdk/go1.99/VERSION": "go1.99.0" });
      for (const name of ["bin/go", "sdk/go1.99/bin/go"]) chmodSync(join(home, name), 0o700);
      const sandbox = await opened({ env: { HOME: home, PATH: `${home}/bin` } });
      const tree = treeOf({ "go.mod": "module a\ngo 1.99\n" });
      const project = { ...projectWith(tree), install: { scripts: false, enabled: false } };
      const outcome = await sandbox.run(job(`go; grep -rs canary ${home}`, { project }));
      await sandbox.close();
      expect(finished(outcome).output).toBe("sdk\n");
    }));
});

/** Installs a compiler in `home/gcc`, with a wrapper in `home/bin` and secrets beside both. */
function installCompiler(home: string, version: string, before = ":"): void {
  const own = `${home}/gcc/lib/gcc/x86_64-linux-gnu/99`;
  const scripts = {
    "bin/cc": `${before} && exec ${home}/gcc/bin/x86_64-linux-gnu-gcc "$@"`,
    "gcc/bin/x86_64-linux-gnu-gcc": `case $1 in
      -print-file-name=include) echo ${home}/gcc/bin/../lib/gcc/x86_64-linux-gnu/99/include;;
      --version) echo fake ${version};;
      *) ${home}/gcc/libexec/gcc/cc1;;
    esac`,
    "gcc/libexec/gcc/cc1": `cat ${own}/include/version.h ${home}/gcc/lib/libstdc++.so.6`,
  };
  for (const [name, script] of Object.entries(scripts)) {
    write(home, { [name]: `#!/bin/sh\n${script}` });
    chmodSync(join(home, name), 0o700);
  }
  write(own, { "include/version.h": version });
  write(home, { "gcc/lib/libstdc++.so.6": " linked\n", "bin/deploy": "canary" });
  write(home, { "gcc/.netrc": "canary", "gcc/etc/token": "canary", "gcc/bin/deploy": "canary" });
}

/** Runs a command for a project that asks for no toolchain. */
async function runPlain(command: string, env = process.env) {
  const sandbox = await opened({ env });
  const project = projectWith(treeOf({ README: "" }));
  const prepared = await sandbox.prepare?.(project);
  const outcome = await sandbox.run(job(command, { project, limitMs: 60_000 }));
  await sandbox.close();
  return { ...finished(outcome), warnings: prepared?.ok && prepared.value.warnings };
}

describe.skipIf(!isolates)(`toolchains that no project asks for${needsBubblewrap}`, () => {
  it("include the compiler behind the user's wrapper, read-only and without its neighbours", () =>
    inFolder(0o700, async (home) => {
      installCompiler(home, "99.1.0");
      const writes = `touch ${home}/gcc/x ${home}/gcc/lib/gcc/x 2>&1 | grep -c Read-only`;
      const command = `cc a.c; ${writes}; grep -Rs canary ${home} /opt/toolchains`;
      const seen = await runPlain(command, { PATH: `${home}/bin` });
      expect(seen).toMatchObject({ output: "99.1.0 linked\n2\n", warnings: [] });
    }));

  it.skipIf(!existsSync("/usr/bin/cc"))(
    "include the system's compiler if the user's does not start",
    () =>
      inFolder(0o700, async (home) => {
        installCompiler(home, "99.1.0", `[ -e ${home}/gcc/etc/token ]`);
        const seen = await runPlain("cc -dumpversion", { PATH: `${home}/bin` });
        expect(seen).toMatchObject({
          output: execSync("/usr/bin/cc -dumpversion", { encoding: "utf8" }),
          warnings: [`${home}/bin/cc does not start in the sandbox.`],
        });
      }),
  );

  it.skipIf(!existsSync("/usr/bin/c++"))(
    "link C++ without a warning, and its program runs",
    async () => {
      const source = '#include <iostream>\nint main() { std::cout << "runs"; }';
      const seen = await runPlain(`echo '${source}' > a.cc && c++ a.cc && ./a.out`);
      expect(seen.output).toBe("runs");
    },
  );

  it("keep a build until the compiler has another version", () =>
    inFolder(0o711, async (cache) => {
      // A build that finds anything in /tmp, even a mount, is not kept.
      const home = mkdtempSync("/var/tmp/compiler-");
      onTestFinished(() => rmSync(home, { recursive: true }));
      const install = readInstallSettings({ QUORUM_CACHE: cache }, null);
      assert(install.ok, "the settings are valid");
      const tree = treeOf({ README: "" });
      const project = { ...projectWith(tree), recipe: { source: "the settings" } };
      const setup = "cat /proc/sys/kernel/random/uuid >stamp";
      const stamps: string[] = [];
      for (const version of ["99.1.0", "99.1.0", "99.2.0"]) {
        installCompiler(home, version);
        const sandbox = await opened({ env: { PATH: `${home}/bin` }, install: install.value });
        const outcome = await sandbox.run(job("cat stamp", { tree, project, setup }));
        await sandbox.close();
        stamps.push(finished(outcome).output);
      }
      expect(stamps.map((stamp) => stamp === stamps[0])).toEqual([true, true, false]);
    }));

  it.for(["cc", "c++", "cmake", "mvn", "python3.15"])(
    "include /usr/local/bin/%s",
    async (name, { skip }) => {
      skip(!existsSync(`/usr/local/bin/${name}`));
      const command = `/usr/local/bin/${name} --version`;
      const [first = ""] = execSync(command, { encoding: "utf8" }).split("\n");
      expect((await runPlain(command, { PATH: "/usr/local/bin:/usr/bin" })).output).toContain(
        first,
      );
    },
  );
});
