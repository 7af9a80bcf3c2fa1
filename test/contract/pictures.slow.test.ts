// `keepPictures` of the Repository port: in a local run, for the App and for the Action.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { openRunner } from "../../lab/forge/actions/runner.ts";
import { openSite } from "../../lab/forge/site/site.ts";
import { machineClock } from "../../src/adapters/clock.ts";
import { connectJob } from "../../src/adapters/github/action/workflow-or-app-token.ts";
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { gitHost } from "../../src/cli/local-run.ts";
import { assert, sha } from "../../src/core/kernel.ts";
import type { Image } from "../../src/core/prompts/prompt.ts";
import { evidenceFile } from "../../src/cli/ending.ts";
import type { Repository } from "../../src/engine/ports.ts";
import { hasChromium, useChromium } from "../adapters/dashboard/chromium.ts";
import { smallCopy } from "../adapters/git/copy.ts";
import { draft, name, stage, steps, tearDown, value } from "../adapters/github/stage.ts";
import { repo, silence } from "../adapters/github/world.ts";

afterEach(tearDown);
const openPage = useChromium();

const set = "12/3fa9c0d1e2b4";
const picture = (file: string, bytes: Buffer = randomBytes(100)): Image => ({
  name: file,
  mediaType: "image/jpeg",
  base64: bytes.toString("base64"),
});
const git = (dir: string, ...args: string[]) =>
  execFileSync("git", ["-C", dir, ...args], { encoding: "utf8" }).trim();

function keep(repository: Repository, pictures: readonly Image[], as = set) {
  assert(repository.keepPictures !== undefined, "this repository keeps no pictures");
  return repository.keepPictures(as, pictures);
}

async function local() {
  const checkout = dirname((await smallCopy()).dir);
  const folder = join(checkout, "run");
  return {
    repository: gitHost(folder, openCheckout(checkout)).repository(repo),
    read: async (address: string) =>
      readFileSync(new URL(address, pathToFileURL(evidenceFile(folder)))),
    list: () => readdirSync(join(folder, "pictures", set)),
  };
}

async function app(...faults: Parameters<typeof stage>) {
  const staged = await stage(...faults);
  const dir = staged.forge.repositoryDir(name);
  return {
    ...staged,
    dir,
    read: async (address: string) => Buffer.from(await (await fetch(address)).arrayBuffer()),
    list: () => git(dir, "ls-tree", "--name-only", `refs/quorum/pictures/${set}`).split("\n"),
  };
}

async function action(fetcher = fetch, api = "") {
  const opened = await app();
  const token = await opened.forge.admin.createWorkflowToken(name, { contents: "write" });
  const pacing = { ...defaultPacing, spacingMs: 0 };
  const about = { owner: "octo", name: "hello", labels: defaultLabels, pacing, fetch: fetcher };
  const given = { apiUrl: opened.forge.url + api, token, event: { name: "", payload: {} } };
  const job = await connectJob({ ...about, ...given, app: null }, machineClock, silence);
  return { ...opened, repository: job.unfenced().repository };
}

describe.each([
  ["a local run", local],
  ["the App", app],
  ["the Action", action],
] as const)("the pictures of %s", (_, open) => {
  it("are at their addresses, in their order, and replace those of the same name", async () => {
    const { repository, read, list } = await open();
    const large = [6, 5, 4, 3, 2, 1].map((n) => picture(`${n}-after.jpg`, randomBytes(600_000)));
    const addresses = await keep(repository, large);
    expect(await keep(repository, large)).toEqual(addresses);
    await keep(repository, [picture("1-after.jpg")], `${set}0`);
    const found = await Promise.all(addresses.map(({ image }) => read(image)));
    expect(found.map((bytes, i) => bytes.toString("base64") === large[i]?.base64)).toEqual(
      large.map(() => true),
    );
    await keep(repository, [picture("1-before.jpg")]);
    expect(list()).toEqual(["1-before.jpg"]);
    expect(await keep(repository, [])).toEqual([]);
  });

  it("have only plain names, each once", async () => {
    const { repository } = await open();
    for (const bad of ["", "12", "../journal", "12/a b", "12/a\n"]) {
      await expect(keep(repository, [picture("a.jpg")], bad)).rejects.toThrow(/unusual name/);
    }
    for (const bad of ["../a.jpg", "a.html", "a b.jpg"]) {
      await expect(keep(repository, [picture(bad)])).rejects.toThrow(/unusual name/);
    }
    await expect(keep(repository, [picture("a.jpg"), picture("a.jpg")])).rejects.toThrow(/same/);
  });
});

describe("on GitHub", () => {
  const pictures = [picture("1-before.jpg")];

  it("one push makes one commit without a parent, also when its answer is lost", async () => {
    let pushes = 0;
    const { repository, dir, forge } = await app({
      api: ({ path }) =>
        path.endsWith("receive-pack") && ++pushes ? { kind: "broken", when: "after" } : null,
    });
    await expect(keep(repository, pictures)).rejects.toMatchObject({ outcome: "unknown" });
    const addresses = await keep(repository, pictures);
    const ref = `refs/quorum/pictures/${set}`;
    const page = `${forge.url}/${name}/blob/${git(dir, "rev-list", ref)}/1-before.jpg`;
    expect([addresses, pushes]).toEqual([[{ page, image: `${page}?raw=true` }], 1]);
    expect(git(dir, "for-each-ref", "--format=%(refname)")).toBe(`refs/heads/main\n${ref}`);
  });

  it("a rule's refusal lasts, and is named", async () => {
    const because = "push declined due to repository rule violations";
    const report = `000eunpack ok\n005cng refs/quorum/pictures/${set} ${because}\n0000`;
    const { repository } = await action(async (url, init) =>
      typeof url === "string" && url.endsWith("receive-pack")
        ? new Response(report)
        : await fetch(url, init),
    );
    const message = expect.stringMatching(/rule violations\)\. Check .* refs\/quorum\/pictures/);
    await expect(keep(repository, pictures)).rejects.toMatchObject({ lasting: true, message });
  });

  it("Enterprise Server gets its own form of address", async () => {
    const { repository, read } = await action(
      (url, init) => fetch(typeof url === "string" ? url.replace("/api/v3", "") : url, init),
      "/api/v3",
    );
    const [{ image, page } = { image: "", page: "" }] = await keep(repository, pictures);
    expect(image).toBe(page.replace("/blob/", "/raw/"));
    expect((await read(image)).toString("base64")).toBe(pictures[0]?.base64);
  });

  it.runIf(hasChromium)("a pull request's page shows them, and links to each", async () => {
    const [{ repository, forge, ...opened }, tab] = [await app(), await openPage()];
    const runner = openRunner(forge, { resolve: () => null, invalid: () => {} });
    onTestFinished(() => runner.close());
    openSite({ forge, runner, name, draft: { title: "", body: "" } });
    await tab.setContent("<body style='background: wheat'><h1>Beans</h1>");
    const shot = picture("1-before.jpg", await tab.screenshot({ type: "jpeg" }));
    const [{ image, page } = { image: "", page: "" }] = await keep(repository, [shot]);
    const wide = `[![Before](${image})](${page})`;
    const phone = `<a href="${page}"><img src="${image}" alt="Before" width="240"></a>`;
    const body = `| A | B |\n|-|-|\n| ${wide} | ${wide} |\n\n| A |\n|-|\n| ${phone} |`;
    const base = sha(opened.base ?? "");
    await repository.createBranch(draft.base, base);
    await steps(repository, base).commit();
    const pull = value(await repository.propose({ ...draft, body }));
    await tab.goto(`${forge.url}/${name}/pull/${pull}`);
    const widths = `[...document.images].map((one) => [one.naturalWidth, one.width])`;
    const fitted = [1280, expect.toSatisfy((width: number) => width > 300 && width < 432)];
    expect(await tab.evaluate(widths)).toEqual([fitted, fitted, [1280, 240]]);
    await tab.getByRole("link", { name: "Before" }).last().click();
    await tab.waitForURL(page);
    expect(await tab.evaluate(widths)).toEqual([[1280, 1280]]);
  });
});
