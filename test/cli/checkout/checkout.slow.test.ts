// What is read of the user's checkout: its last commit, and which command judges a change.
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { startForge } from "../../../lab/forge/forge.ts";
import { copyNameOf, openCheckout, type Checkout } from "../../../src/cli/checkout/checkout.ts";
import { settingsOf } from "../../../src/cli/checkout/settings.ts";
import { git, repository } from "../halves.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-checkout-"));
afterAll(() => rmSync(folder, { recursive: true }));

function holding(files: Readonly<Record<string, string>>): Checkout {
  const repo = mkdtempSync(join(folder, "holding-"));
  repository(repo, { "a.txt": "", ...files });
  return openCheckout(repo);
}

describe("a checkout", () => {
  it("is read at its last commit, from any folder inside, bare or not", () => {
    const repo = join(folder, "repo");
    mkdirSync(repo);
    repository(repo, { "src/a.js": "one\n" });
    const clean = openCheckout(join(repo, "src"));
    expect(clean).toMatchObject({ path: repo, dirty: false });
    writeFileSync(join(repo, "src/a.js"), "two\n");
    expect(openCheckout(repo)).toMatchObject({ head: clean.head, dirty: true });
    expect(clean.read("src/a.js")).toBe("one\n");
    expect(clean.read("src")).toBeNull();
    git(folder, "clone", "-q", "--bare", repo, "bare.git");
    const bare = openCheckout(join(folder, "bare.git"));
    expect(bare).toMatchObject({ path: join(folder, "bare.git"), head: clean.head, dirty: false });
    expect(bare.read("src/a.js")).toBe("one\n");
  });

  it("is read without running its filters or its file system monitor", () => {
    const [repo, mark] = [join(folder, "filtered"), join(folder, "ran")];
    mkdirSync(repo);
    repository(repo, { ".gitattributes": "* filter=mark\n", "a.js": "one\n" });
    git(repo, "config", "filter.mark.required", "true");
    for (const key of ["filter.mark.clean", "core.fsmonitor"])
      git(repo, "config", key, `touch '${mark}'`);
    writeFileSync(join(repo, "a.js"), "two\n");
    expect(openCheckout(repo).dirty).toBe(true);
    expect(existsSync(mark)).toBe(false);
  });

  it("without a commit, or that is none, is refused with git's own reason", () => {
    const empty = join(folder, "empty");
    git(folder, "init", "-q", empty);
    expect(() => openCheckout(empty)).toThrow(
      /as a git repository with a commit \(.+\)\. Name your checkout with --repo/,
    );
    expect(() => openCheckout("/")).toThrow(
      /^\/ cannot be read .+not a git repository.+started\.$/,
    );
    expect(() => openCheckout(join(folder, "none"))).toThrow(/cannot change to/);
  });
});

describe("a checkout that cannot be copied", () => {
  it("as its objects are named by SHA-256, is refused with what to do", () => {
    const other = join(folder, "sha256");
    git(folder, "init", "-q", "--object-format=sha256", other);
    halvesOf(other, 1);
    expect(() => openCheckout(other)).toThrow(/names its objects by SHA256, .+started\.$/);
  });
});

/** A repository with so many commits; made where there is none. */
function halvesOf(path: string, commits: number): void {
  for (let n = 1; n <= commits; n += 1) repository(path, { "a.txt": `${n}\n` });
}

describe("the copy's name", () => {
  it.each([
    ["/src/.dotf", "dotf"],
    ["/src/проект", "repository"],
    ["/src/sp ace'é", "sp-ace"],
    ["/src/--x__", "x"],
    ["/", "repository"],
    ["/src/plain.table_2", "plain.table_2"],
    [`/src/${"a".repeat(99)}-b`, "a".repeat(99)],
  ])("of %s is %s", async (path, name) => {
    expect(copyNameOf(path)).toBe(name);
    const forge = await startForge({
      dir: join(folder, `forge ${name.slice(0, 9)} ${path.length}`),
    });
    await forge.admin.createUser("ann");
    const made = forge.admin.createRepository({ owner: "ann", name, defaultBranch: "main" });
    await expect(made).resolves.toBeGreaterThan(0);
    await forge.close();
  });
});

describe("the committed settings", () => {
  it("are optional", () => {
    expect(settingsOf(holding({})).test).toBeNull();
    expect(settingsOf(holding({ ".github/quorum.yml": "test: make" })).test).toBe("make");
  });

  it("are refused with each mistake", () => {
    const files = { ".github/quorum.yml": "tset: npm test\nvote: { lead: 0 }" };
    expect(() => settingsOf(holding(files))).toThrow(
      /^The committed .+ cannot be used:\n- unknown key "tset".*"test"\?\n- .*lead.*\nCorrect/,
    );
  });
});
