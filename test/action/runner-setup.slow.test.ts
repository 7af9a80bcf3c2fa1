// What the action does to a runner, with stand-ins for sudo, apt-get and apparmor_parser. The
// stand-in for bubblewrap fails as AppArmor makes it fail until a profile is loaded, then is real.
import { chmodSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { openWithSetup } from "../../src/action/runner-setup.ts";
import { openRunnerSandbox } from "../../src/action/sandbox.ts";
import { systemFolders } from "../../src/adapters/sandbox/find-tools.ts";
import { platformRefusal } from "../../src/adapters/sandbox/unavailable-reasons.ts";
import { no } from "../../src/core/kernel.ts";
import { openLog } from "../../src/service/log.ts";
import { silence } from "../adapters/github/world.ts";
import { inFolder } from "../adapters/sandbox/host.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { write } from "../cli/halves.ts";

const log = openLog("silent", null);
const real = (name: string) => systemFolders.map((one) => join(one, name)).find(existsSync) ?? "";
const restriction = "proc/sys/kernel/apparmor_restrict_unprivileged_userns";
const profiles = "sys/kernel/security/apparmor/profiles";
const denied = "echo 'bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted' >&2; exit 1";
const unpack = "/bin/cp $root/bin/packaged $root/bin/bwrap";
const working = `exec ${real("bwrap")} "$@"`;

/** Ubuntu 24.04 as GitHub starts it. Files in bin are shell scripts; null removes one. */
const image: Readonly<Record<string, string | null>> = {
  [restriction]: "1\n",
  [profiles]: "podman (unconfined)\nglycin//bwrap (enforce)\nunprivileged_userns (enforce)\n",
  "etc/apparmor.d/unloaded": "profile unloaded /usr/bin/bwrap {\n}\n",
  "bin/sudo": 'echo "$*" >> $root/calls; env >> $root/seen; [ "$1" = -n ] && shift && exec "$@"',
  "bin/apt-get": `case "$*" in *install*) ${unpack};; esac`,
  "bin/apparmor_parser": "cat > $root/loaded; /bin/chmod 644 $root/loaded",
  "bin/packaged": `if [ ! -e $root/loaded ]; then ${denied}; fi; ${working}`,
};

function setUp(changes: typeof image, more: NodeJS.ProcessEnv = {}, limitSeconds = 60) {
  return inFolder(0o755, async (root) => {
    for (const [name, text] of Object.entries({ ...image, ...changes })) {
      if (text === null) continue;
      write(root, { [name]: name.startsWith("bin/") ? `#!/bin/sh\nroot=${root}\n${text}` : text });
      chmodSync(join(root, name), 0o755);
    }
    for (const name of ["prlimit", "setpriv", "timeout", "env", "cat", "true"]) {
      symlinkSync(real(name), join(root, "bin", name));
    }
    const env = { RUNNER_ENVIRONMENT: "github-hosted", "INPUT_MODEL-KEY": "canary", ...more };
    const machine = { root, folders: [join(root, "bin")], limitSeconds };
    const logged: string[] = [];
    const info = (_: unknown, line: string) => void logged.push(line);
    const opened = await openRunnerSandbox(env, { ...silence, info }, machine);
    if (opened.ok) await opened.value.close();
    const read = (name: string) =>
      existsSync(join(root, name)) ? readFileSync(join(root, name), "utf8") : "";
    return {
      said: opened.ok ? "open" : `${opened.error.because} ${opened.error.remedy}`,
      logged: logged.join("\n"),
      calls: read("calls"),
      changes: read("calls").match(/\b(?:install|update|apparmor_parser|sysctl)(?= |$)/gmu) ?? [],
      variables: [...new Set(read("seen").match(/^[^=]+/gmu))].toSorted(),
      loaded: read("loaded"),
    };
  });
}

describe.skipIf(!isolates)(`on a hosted runner${needsBubblewrap}`, () => {
  it("keeps the profile of Ubuntu 26.04, and says that it allows no overlays", async () => {
    const withoutCapabilities = `case "$*" in *"--cap-add ALL"*) exit 1;; esac; ${working}`;
    const { said, changes, logged } = await setUp({
      [profiles]: "bwrap (enforce)\nunpriv_bwrap (enforce)\n",
      "bin/packaged": withoutCapabilities,
    });
    expect([said, changes]).toEqual(["open", ["install"]]);
    expect(logged).toContain("allows no overlays");
  });

  it("installs bubblewrap and a profile for it alone, without any job variable", async () => {
    const { said, changes, calls, variables, loaded } = await setUp({});
    expect(said).toBe("open");
    expect(changes).toEqual(["install", "apparmor_parser"]);
    expect(calls).toMatch(/apt-get .*DPkg::Lock::Timeout=30 install .* bubblewrap$/mu);
    expect(variables.filter((name) => !/^(?:PWD|SHLVL|_)$/u.test(name))).toEqual([
      "LC_ALL",
      "PATH",
    ]);
    expect(loaded).toMatch(
      /^profile bwrap \/usr\/bin\/bwrap flags=\(unconfined\) \{\s+userns,\s+\}/mu,
    );
  });

  it.each([
    ["nothing where the sandbox works", { "bin/bwrap": working }, []],
    ["no profile where none is needed", { "bin/packaged": working }, ["install"]],
    ["no package that is there", { "bin/bwrap": image["bin/packaged"] ?? "" }, ["apparmor_parser"]],
    [
      "new package lists when the old ones fail, even if one source is down",
      {
        "bin/packaged": working,
        "bin/apt-get": `case "$*" in *update) : > $root/fresh; exit 100;; esac
          [ -e $root/fresh ] && ${unpack}`,
      },
      ["install", "update", "install"],
    ],
  ])("adds %s", async (_, changed, changes) => {
    expect(await setUp(changed)).toMatchObject({ said: "open", changes });
  });

  const lock = "echo 'E: Unable to acquire the dpkg frontend lock' >&2; exit 100";
  it.each([
    [{ "bin/apt-get": lock }, /not be installed: E: Unable to acquire.* Re-run/u, 3],
    [{ "bin/sudo": null }, /needs sudo .* sudo is not installed/u, 0],
    [{ "bin/sudo": "echo 'sudo: a password is required' >&2; exit 1" }, /password is req/u, 0],
    [{ ".dockerenv": "" }, /in a container.* without `container:`/u, 0],
    [{ "run/.containerenv": "" }, /in a container.* ubuntu-slim/u, 0],
    [{ [restriction]: null }, /RTM_NEWADDR.* ubuntu-24\.04/u, 1],
    [{ [restriction]: "0\n" }, /RTM_NEWADDR.* ubuntu-24\.04/u, 1],
    [{ [profiles]: "bwrap (enforce)\n" }, /profile bwrap already applies/u, 1],
    [{ [profiles]: "unloaded (enforce)\n" }, /profile unloaded already applies/u, 1],
    [{ [profiles]: null }, /could not be loaded: cat: /u, 1],
    [{ "bin/apparmor_parser": "echo no abi >&2; exit 1" }, /could not be loaded: no abi/u, 2],
    [{ "bin/packaged": denied }, /RTM_NEWADDR.* ubuntu-24\.04/u, 2],
    [{ "bin/packaged": "echo 'bwrap: no space' >&2; exit 1" }, /no space/u, 1],
    [
      { "bin/packaged": "echo 'bwrap: Unknown option --disable-userns' >&2; exit 1" },
      /older than 0\.8.* ubuntu-24\.04/u,
      1,
    ],
  ])("refuses with %j", async (changed, words, changeCount) => {
    const { said, changes } = await setUp(changed);
    expect(said).toMatch(words);
    expect(changes).toHaveLength(changeCount);
  });

  it("ends a package manager that hangs", async () => {
    const hangs = { "bin/apt-get": `exec ${real("tail")} -f /dev/null` };
    expect((await setUp(hangs, {}, 0.2)).said).toMatch(/apt-get did not finish in 0\.2 s/u);
  });
});

describe.skipIf(!isolates)(`on another runner${needsBubblewrap}`, () => {
  it.each([
    ["self-hosted", {}, /does not change a self-hosted runner\. Install bubblewrap/u],
    ["self-hosted", { "bin/bwrap": denied }, /self-hosted runner\..* apparmor_parser/u],
    [undefined, {}, /does not change a self-hosted runner/u],
    ["self-hosted", { "bin/bwrap": working, ".dockerenv": "" }, /^open$/u],
  ])("(%s, %j) never calls sudo", async (RUNNER_ENVIRONMENT, changed, words) => {
    const { said, calls } = await setUp(changed, { RUNNER_ENVIRONMENT });
    expect(said).toMatch(words);
    expect(calls).toBe("");
  });

  it("refuses a work folder that tested code could read", async () => {
    const { said } = await setUp({ "bin/bwrap": working }, { RUNNER_TEMP: "/usr/share" });
    expect(said).toMatch(/\/usr\/share is below \/usr.* Move the runner/u);
  });

  it.each([
    ["darwin", "macOS"],
    ["win32", "Windows"],
  ])("names the runner to use instead of %s", async (platform, name) => {
    const open = async () => no(platformRefusal(platform, "x64"));
    const machine = { root: "/", folders: [], limitSeconds: 1 };
    const env = { RUNNER_ENVIRONMENT: "github-hosted" };
    expect(await openWithSetup(open, env, machine, log)).toEqual(
      no({
        because: expect.stringContaining(name),
        remedy: expect.stringContaining("`runs-on: ubuntu-24.04`"),
      }),
    );
  });
});
