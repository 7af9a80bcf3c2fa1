// What the command line must do through the image, as on a machine without bubblewrap.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { openModelServer } from "../../lab/cluster/model.ts";
import { demand, sourceOf, testOf } from "../../lab/month/program.ts";
import { everythingIn, git, nodeTest, repository, write } from "../../test/cli/halves.ts";
import type { Bench } from "./container.ts";
import { check, root, run, until } from "./programs.ts";

const first = (body: string) => ({
  "src/first.js": `export function first(text) {\n  return ${body};\n}\n`,
});
const testWith = (name: string, text: string) => ({
  [`test/${name}.test.js`]:
    'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
    'import { first } from "../src/first.js";\n\n' +
    `test("${name}", () => assert.equal(first("${text}"), "A"));\n`,
});
const files = {
  ...first("text.slice(0, 1).toUpperCase()"),
  "package.json": JSON.stringify({ name: "a", type: "module", scripts: { test: nodeTest } }),
  "src/roundCents.js": sourceOf("roundCents", 10),
  "test/roundCents.test.js": testOf("roundCents", 10),
  ...testWith("first", "ann"),
};

/** A repository with two worktrees, in a folder whose name troubles careless quoting. */
function openPlace({ folder, image }: Bench) {
  const top = join(folder, 'my "work", it\'s: here');
  const [repo, temporary] = [join(top, "main"), join(folder, "temporary")];
  mkdirSync(temporary);
  repository(repo, files);
  const changes = {
    broken: { ...first("text.trim()[0].toUpperCase()"), ...testWith("tab", "\tann") },
    sound: { ...first("text.trim().charAt(0).toUpperCase()"), ...testWith("space", " ann") },
  };
  for (const [name, change] of Object.entries(changes)) {
    git(repo, "worktree", "add", "--quiet", join(top, name));
    write(join(top, name), change);
  }
  write(top, { "issue.md": `# Add add1\n\n${demand("add1", 11)}.\n` });
  function start(args: readonly string[], more: Readonly<Record<string, string>> = {}) {
    const kept = Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_|QUORUM_|OPENAI_|ANTHROPIC_)/u.test(name),
    );
    const env = { ...Object.fromEntries(kept), QUORUM_IMAGE: image, TMPDIR: temporary, ...more };
    const child = spawn(process.execPath, [join(root, "bin/quorum.js"), ...args], {
      cwd: top,
      env,
    });
    const said = { out: "", all: "" };
    child.stdout.on("data", (text) => ((said.out += text), (said.all += text)));
    child.stderr.on("data", (text) => (said.all += text));
    const ended = once(child, "close").then(() => ({ ...said, code: child.exitCode }));
    return { child, said, ended };
  }
  return { top, repo, start };
}

export async function checkCommands(bench: Bench): Promise<void> {
  const { top, repo, start } = openPlace(bench);
  const before = everythingIn(top);
  await check(
    "check proves a regression in a linked worktree, by a probe on its input",
    async () => {
      const { child, ended } = start([
        "check",
        "--repo=broken",
        "--base=trunk",
        "--json",
        "--probe=-",
      ]);
      child.stdin.end('import { first } from "./src/first.js";\nshow(() => first(""));\n');
      const { code, out, all } = await ended;
      assert.deepEqual([code, JSON.parse(out).verdict], [1, "regression"], all);
    },
  );
  await check(
    "vote elects the worktree that breaks nothing, and its offer can be fetched",
    async () => {
      const args = ["vote", "--repo=main", "--base=trunk", "--json", "broken", join(top, "sound")];
      const { code, out, all } = await start(args).ended;
      const { winner, offer } = JSON.parse(out);
      assert.deepEqual([code, winner], [0, join(top, "sound")], all);
      assert.deepEqual(everythingIn(top), before);
      git(repo, "fetch", "--quiet", offer.repository, offer.branch);
    },
  );
  await check("Ctrl-C ends a command as usual, and a kill leaves no container", async () => {
    const { program } = bench.engine;
    const listed = () => run(program, "ps", "--all", "--quiet", "--filter=name=quorum-doctor-");
    const others = await listed();
    for (const signal of ["SIGINT", "SIGKILL"] as const) {
      const { child, said, ended } = start(["doctor", "--repo=main", "--test=sleep 600"]);
      await until("the command works", async () => said.out.includes("sleep 600"));
      child.kill(signal);
      assert.equal((await ended).code, signal === "SIGINT" ? 130 : null, said.all);
      await until("the container is gone", async () => (await listed()) === others);
    }
  });
  await check("run asks a model on the loopback, and its branch can be fetched", async () => {
    const model = await openModelServer(0, () => undefined);
    bench.atEnd(model.close);
    const env = { OPENAI_BASE_URL: model.url, OPENAI_API_KEY: "a-model-key", QUORUM_MODEL: "lab" };
    const { code, out, all } = await start(["run", "--repo=main", "--issue=issue.md"], env).ended;
    assert.equal(code, 0, all);
    assert.deepEqual(new Set(model.calls.map(({ by }) => by)), new Set(["a-model-key"]));
    await run("sh", "-ec", (out.match(/^ {2}git -C .*/gmu) ?? []).join("\n"));
    assert.match(git(repo, "ls-files"), /src\/add1\.js/u);
  });
}
