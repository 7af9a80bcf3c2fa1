// `node lab/bench/many-files.ts FILES`: the App solves three small issues, one after another, in a
// generated repository on the forge. Prints the processor time that each took.
import { join } from "node:path";
import { assert } from "../../src/core/kernel.ts";
import { openGithub, stateOf } from "../cluster/github.ts";
import { openModelServer } from "../cluster/model.ts";
import { freePort } from "../cluster/ports.ts";
import { startQuorum, until } from "../cluster/process.ts";
import { inScope } from "../cluster/scope.ts";
import { sourceOf } from "../month/program.ts";

const count = Number(process.argv[2]);
assert(Number.isInteger(count) && count > 0, "usage: FILES");
const limitMs = 30 * 60_000;
const files = Array.from({ length: count }, (_, n): [string, string] => [
  `src/part${Math.floor(n / 100)}/scale${n}.js`,
  `/** Adds ${n} to an amount. */\n${sourceOf(`scale${n}`, n + 10)}`,
]);

await inScope(async (scope) => {
  const { folder, stop, atEnd } = scope;
  const port = await freePort();
  const github = await openGithub(scope, 1, port);
  const [repository = ""] = github.repositories.keys();
  await github.forge.admin.pushDirectory(repository, Object.fromEntries(files), "Add the modules");
  const model = await openModelServer(0, () => {});
  atEnd(model.close);
  const quorum = startQuorum(join(folder, "app"), {
    ...github.variables,
    GITHUB_API_URL: github.forge.url,
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL: "scripted",
    QUORUM_WRITE_SPACING_MS: "0",
    PORT: String(port),
  });
  atEnd(quorum.kill);
  // Reading the usage throws if the App has ended.
  const reach = async (holds: () => boolean | Promise<boolean>) => {
    assert(await until(() => (quorum.usage(), holds()), limitMs, stop), "the App got stuck");
    return quorum.usage();
  };
  let before = await reach(() => quorum.said().includes("Quorum listens"));
  for (const issue of [1, 2, 3]) {
    await github.openIssue();
    const after = await reach(async () => (await github.attend()) === issue);
    const issues = github.threads().filter(({ pull }) => pull === null);
    assert(
      issues.map(stateOf).every((state) => state === "done"),
      "an issue was not solved",
    );
    const ms = after.cpuMs + after.childrenCpuMs - before.cpuMs - before.childrenCpuMs;
    const peakMb = Math.round(after.peakBytes / 1e6);
    console.log(`Issue ${issue}: ${(ms / 1000).toFixed(1)} processor seconds, ${peakMb} MB`);
    before = after;
  }
});
