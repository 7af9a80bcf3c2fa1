// What tested code gets of a runner, and what it does not: the real sandbox, as the runner's user.
import { chmodSync, linkSync, readFileSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { runs } from "../cli/checkout/printed.ts";
import { committed, git, installed, write } from "../cli/halves.ts";
import {
  canary,
  inSandbox,
  onRunner,
  removeCompiled,
  sent,
  setUpNode,
  setUpPython,
} from "./runner-layout.ts";

afterAll(removeCompiled);

/** Prints each file, variable and command line that holds a canary. It holds none itself. */
const search = `p='canary[-]|${sent.slice(0, 12)}[${sent[12]}]'; env | grep -E "$p"
  grep -RlsE "$p" /w /home /opt/toolchains /opt/git /opt/layers /etc/*.* ${tmpdir()} /proc/*/environ \
    /proc/*/cmdline; echo searched`;
const usesSign = "[ -e node_modules/sign/index.js ] && echo there || echo no";

describe.skipIf(!isolates)(`the sandbox of a workflow job${needsBubblewrap}`, () => {
  it("shows the workflow's packages without the secrets in them, and nothing of the runner", () =>
    onRunner(committed, async (runner) => {
      const { workspace, home, env } = runner;
      write(workspace, { ...installed, ".npmrc": canary("project") });
      const modules = join(workspace, "node_modules");
      write(modules, {
        ".npmrc": canary("top"),
        "sign/.npmrc": canary("nested"),
        "sign/.git/config": canary("clone"),
        "sign/build/config.gypi": `"auth": "${env.NODE_AUTH_TOKEN}"`,
        "sign/env.log": env.ACTIONS_ID_TOKEN_REQUEST_TOKEN,
        "sign/install.log": `https://x-access-token:${canary("checkout")}@github.com`,
      });
      linkSync(join(env.RUNNER_TEMP, "git-credentials-1.config"), join(modules, "hard"));
      symlinkSync(env.RUNNER_TEMP, join(modules, "absolute"));
      symlinkSync("../../../_temp", join(modules, "relative"));
      symlinkSync(join(workspace, ".npmrc"), join(modules, "project"));
      const commands = [
        usesSign,
        search,
        `ls -A ${home} ${workspace} ${env.RUNNER_TEMP} 2>/dev/null | grep -E '^(work|\\.)'`,
        "cat /proc/[0-9]*/comm | grep -vxE 'bwrap|sh|cat|grep'",
        "echo changed > node_modules/sign/index.js && echo written",
      ];
      const jobs = commands.map((command) => ({ command, files: committed }));
      const { log, outputs } = await inSandbox(runner, jobs);
      expect(outputs).toEqual(["there\n", "searched\n", "", "", "written\n"]);
      expect(readFileSync(join(modules, "sign/index.js"), "utf8")).toContain("Math.sign");
      expect(log).toContain("dependencies: node_modules agrees with package-lock.json");
      expect(log).toContain(`because it holds a secret: ${modules}/sign/install.log`);
    }));

  it("knows the token that an older checkout leaves in .git/config", () =>
    onRunner(committed, async (runner) => {
      const header = `AUTHORIZATION: bearer ${canary("old")}`;
      git(runner.workspace, "config", "http.https://github.com/.extraheader", header);
      write(runner.workspace, { ...installed, "node_modules/sign/trace": header });
      const jobs = [{ command: search, files: committed }];
      expect((await inSandbox(runner, jobs)).outputs).toEqual(["searched\n"]);
    }));

  it("shows of the runner's own Node only the program", () =>
    onRunner(null, async (runner) => {
      runner.env.PATH = "/usr/bin:/bin";
      const files = { "package.json": "{}", ".nvmrc": process.versions.node };
      const command = `node -v; find ${runner.home} -type f ! -name node 2>/dev/null; ${search}`;
      const { log, outputs } = await inSandbox(runner, [{ command, files }]);
      expect(outputs).toEqual([`${process.version}\nsearched\n`]);
      expect(log).toContain("installs the dependencies itself: the workflow checked nothing out");
    }));

  it("runs tests with the Node that the workflow set up, whichever the repository names", () =>
    onRunner(null, async (runner) => {
      const node = setUpNode(runner);
      write(runner.tools, { "node/3.0.0/x64/bin/node": "#!/bin/sh\necho v3.0.0" });
      chmodSync(join(runner.tools, "node/3.0.0/x64/bin/node"), 0o755);
      const files = { "package.json": "{}", ".nvmrc": "3" };
      const { outputs } = await inSandbox(runner, [{ command: "node -p process.execPath", files }]);
      expect(outputs).toEqual([`${node}\n`]);
    }));

  it("uses packages and generated files only for a tree with the checkout's manifests", () =>
    onRunner({ ...committed, ".gitignore": "node_modules\nversion.js" }, async (runner) => {
      write(runner.workspace, { ...installed, "version.js": "" });
      const { "package-lock.json": lock = "", ...unlocked } = committed;
      const trees = [
        { ...committed, "src/round.js": "" },
        { ...committed, "package-lock.json": lock.replace("1.2.0", "1.1.0") },
        unlocked,
      ];
      const command = `${usesSign}; ls version.js 2>/dev/null`;
      const jobs = trees.map((files) => ({ command, files }));
      const { log, outputs } = await inSandbox(runner, jobs);
      expect(outputs).toEqual(["there\nversion.js\n", "no\n", "no\n"]);
      expect(log).toContain("not used, because the tree under test has another package-lock.json");
    }));

  it.each([
    [{}, "installs the dependencies itself: the checkout has none"],
    [{ "node_modules/.package-lock.json": '{"packages":{}}' }, "sign is missing"],
  ])("says why Quorum installs when the workspace has %j", (files, why) =>
    onRunner(committed, async (runner) => {
      write(runner.workspace, files);
      expect((await inSandbox(runner, [])).log).toContain(why);
    }),
  );

  it("opens although the checkout's manifest is malformed", () =>
    onRunner({ "package.json": "{" }, async (runner) => {
      expect((await inSandbox(runner, [])).log).toContain("package.json cannot be read");
    }));
});

describe.skipIf(!isolates || !runs("/usr/bin/python3", "-V"))("the workflow's Python", () => {
  const files = { "requirements.txt": "dep==1.0\n", "src/own.py": "word = 'checkout'" };

  it("gives tests what pip installed into it, and the tree under test", () =>
    onRunner(files, async (runner) => {
      const { top, site } = await setUpPython(runner);
      write(site, {
        "dep.py": "",
        "dep-1.0.dist-info/direct_url.json": `{"url":"https://${canary("token")}@github.com"}`,
        "own.pth": `${runner.workspace}/src`,
      });
      const script = "import dep, own; print(own.word)";
      write(top, { "bin/tool": `#!${top}/bin/python\n${script}`, "pip.conf": canary("pip") });
      chmodSync(join(top, "bin/tool"), 0o755);
      const command = `tool; python -c '${script}'; ${search}`;
      const tree = { ...files, "src/own.py": "word = 'tree'" };
      const older = { ...tree, "requirements.txt": "dep==0.9\n" };
      const { log, outputs } = await inSandbox(runner, [
        { command, files: tree },
        { command: `ls -A; ${search}`, files: older },
      ]);
      expect(outputs).toEqual([
        "tree\ntree\nsearched\n",
        ".git\nrequirements.txt\nsrc\nsearched\n",
      ]);
      expect(log).toContain(`dependencies: the packages of ${top}/bin/python3`);
      expect(log).toContain("the tree under test has another requirements.txt");
    }));

  it("is not taken for installed without a requirement or the test runner", () =>
    onRunner({ ...files, "requirements-dev.txt": "pytest" }, async (runner) => {
      write((await setUpPython(runner)).site, { "linter-1.0.dist-info/RECORD": "" });
      expect((await inSandbox(runner, [])).log).toMatch(
        /itself: .* dep is missing, pytest is missing/u,
      );
    }));
});
