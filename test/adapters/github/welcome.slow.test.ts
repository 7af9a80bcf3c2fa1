// Labels and one welcome issue for a newly installed repository: once, and in nobody's way.
import { afterEach, expect, it } from "vitest";
import { permissions } from "../../../src/adapters/github/app-manifest.ts";
import { openWelcomes } from "../../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import { expectLeast } from "../../flows/least.ts";
import { faults, injector } from "../../flows/matrix/faults.ts";
import { operationIn, operationsInSource } from "../../flows/matrix/operations.ts";
import { name, tearDown } from "../../flows/stage.ts";
import { minute } from "../../flows/virtual.ts";
import { welcomeStage } from "./welcome-stage.ts";

afterEach(tearDown);

const allLabels = ["quorum", "quorum:auto", "quorum:check"];

it("creates the labels and one welcome issue that shows what was found", async () => {
  const files = { "package.json": '{"scripts":{"test":"node --test"}}', "a.test.js": "" };
  const s = await welcomeStage({
    files,
    policy: { rulesets: [{ branches: "all", pullRequest: { approvals: 2 } }] },
    permissions: Object.fromEntries(Object.entries(permissions).filter(([n]) => n !== "actions")),
  });
  await s.admin.createIssue(name, "ann", { title: "Old", labels: ["Quorum"] });
  await s.admin.unlabelIssue(name, "ann", 1, "Quorum");
  await s.admin.install("quorum", [name]);
  await s.within(minute, () => s.issues().length === 2);
  expect(s.labels()).toEqual(["Quorum", "quorum:auto", "quorum:check"]);
  expectLeast(s, "issues");
  expect(s.issues()[1]?.body).toMatchInlineSnapshot(`
    "Quorum turns an issue into a tested pull request. It starts only when somebody with write access asks for it.

    ### What it found

    - **Test command:** \`npm test\`, from the test script of package.json; not run yet.
    - **CI:** checks run on each of Quorum's pull requests.
    - **Merging into \`main\` needs:** 2 approving reviews.
    - **Settings:** \`.github/quorum.yml\`.

    ### What needs attention

    - The app lacks the permission \`actions: read\`. Its owner adds each under *Permissions & events* in the app's settings, and an owner of this account then accepts the request.
    - Rules on Quorum's own branches can block its runs: it cannot push a second commit to a branch; each unit needs a review. Exclude \`quorum/**\` from the ruleset, or add the app to its bypass list.

    ### How to start

    1. Open an issue that describes a small change.
    2. Add the label \`quorum\`. Quorum posts its plan and waits for \`/quorum approve\`. The label \`quorum:auto\` skips that approval.
    3. Review the pull request. \`/quorum help\` lists all commands.

    This issue is not updated. Close it when you have read it; it will not come back.

    <!-- quorum:welcome -->"
  `);
  expect(s.edge.figures().writes).toBe(3);
});

it("names a settings file that is not read", async () => {
  const s = await welcomeStage({ files: { ".github/quorum.YML": "budget: {runUsd: 2}\n" } });
  await s.admin.install("quorum", [name]);
  await s.within(minute, () => s.issues().length === 1);
  expect(s.issues()[0]?.body).toMatch(/needs attention[^]*- `\.github\/quorum\.YML` is not read/u);
});

it("never welcomes again once the issue is closed or deleted", async () => {
  const s = await welcomeStage();
  let installation = await s.admin.install("quorum", [name]);
  const reinstall = async (): Promise<void> => {
    await s.admin.uninstall(installation);
    installation = await s.admin.install("quorum", [name]);
    await s.pass(3 * minute);
  };
  await s.pass(minute);
  await s.admin.closeIssue(name, "ann", 1);
  await s.edge.drain();
  // The data folder is lost, too.
  s.start(openWelcomes(":memory:"));
  await reinstall();
  expect(s.issues().map(({ state }) => state)).toEqual(["closed"]);
  await s.admin.deleteIssue(name, "octo", 1);
  await reinstall();
  expect(s.issues()).toEqual([]);
});

it("opens no second issue after a crash that followed the first", async () => {
  let left: readonly string[] = [];
  const s = await welcomeStage({
    readLagMs: 20_000,
    wrap: (send) => async (url, init) => {
      const response = await send(url, init);
      if (init?.method === "POST" && typeof url === "string" && url.endsWith("/issues")) {
        left = s.store.waiting();
      }
      return response;
    },
  });
  await s.pass(minute);
  await s.admin.install("quorum", [name]);
  await s.within(minute, () => left.length > 0);
  await s.edge.drain();
  const store = openWelcomes(":memory:");
  store.put(left.map((json) => [s.id, json]));
  s.start(store);
  await s.within(5 * minute, () => store.waiting().length === 0);
  expect([left.length, s.issues().length]).toEqual([1, 1]);
});

it("reports an empty repository, and skips archived ones and those without issues", async () => {
  const s = await welcomeStage();
  const [empty = "", archived = "", closed = ""] = await s.create(3);
  await s.admin.install("quorum", [name]);
  await s.admin.setArchived(archived, true);
  await s.admin.disableIssues(closed);
  await s.admin.install("quorum", [empty, archived, closed]);
  await s.pass(2 * minute);
  expect(s.issues(empty)[0]?.body).toMatch(/A run would now be refused:\s+> .*main/);
  expect([s.labels(archived), s.labels(closed), s.store.waiting()]).toEqual([[], [], []]);
  expect(s.logged).toEqual([]);
});

it("names a permission without which no run can start", async () => {
  const s = await welcomeStage({ permissions: { metadata: "read", issues: "write" } });
  await s.admin.install("quorum", [name]);
  await s.within(minute, () => s.issues().length === 1);
  expect(s.issues()[0]?.body).toContain("The app lacks the permission `contents: write`");
});

it("writes nothing for an account that is not allowed", async () => {
  const s = await welcomeStage({ accounts: ["acme"] });
  await s.admin.install("quorum", [name]);
  await s.pass(2 * minute);
  expect([s.labels(), s.store.waiting()]).toEqual([[], []]);
});

it("gives many repositories only labels, with a quarter of the hour's writes", async () => {
  const s = await welcomeStage();
  const all = await s.create(54);
  await s.admin.install("quorum", all);
  await s.pass(30 * minute);
  // The repository that reaches the 100th write gets all three labels.
  expect(s.edge.figures().writes).toBe(102);
  await s.within(60 * minute, () => s.store.waiting().length === 0);
  expect(all.map((one) => [s.labels(one), s.issues(one)])).toEqual(all.map(() => [allLabels, []]));
});

it("waits while something else is being written", async () => {
  const s = await welcomeStage();
  const installation = await s.admin.install("quorum", [name]);
  const id = await s.admin.createIssue(name, "ann", { title: "A" });
  const repository = s.edge.repository({ installation, id: s.id, owner: "octo", name: "hello" });
  const write = async (): Promise<void> => {
    for (let i = 0; i < 20; i += 1) await repository.comment(id, `<!-- ${i} -->`, "a");
  };
  await Promise.all([write(), s.pass(2 * minute)]);
  const posts = s.admin.requests().filter(({ method }) => method === "POST");
  const kinds = posts.flatMap(({ path }) => /\/(comments|labels)$/.exec(path)?.[1] ?? []);
  expect(kinds.slice(19)).toEqual(["comments", "labels", "labels", "labels"]);
});

const operations = operationsInSource((file) => file === "welcome.ts");
const passing = Object.entries(faults).filter(([, fault]) => !fault.named);

it.each(passing)("welcomes once although its requests meet %s", async (_, fault) => {
  const faulty = injector(fault);
  const s = await welcomeStage({
    readLagMs: fault.readLagMs ?? 0,
    wrap: (send) => (url, init) => {
      const { pathname } = new URL(url instanceof Request ? url.url : url);
      const isOwn = operations.includes(operationIn(init?.method ?? "GET", pathname, ""));
      return (isOwn ? faulty.wrap(send) : send)(url, init);
    },
  });
  await s.pass(minute);
  await s.admin.install("quorum", [name]);
  await s.pass(45 * minute);
  expect(operations).not.toEqual([]);
  expect([...new Set(faulty.fired)].toSorted()).toEqual(operations);
  expect([s.labels(), s.issues().length, s.store.waiting()]).toEqual([allLabels, 1, []]);
});
