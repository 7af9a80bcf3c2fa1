// Three repositories with different habits, the people who work in them, and their CI.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { Admin } from "../forge/admin.ts";
import type { CiJob, CiResult } from "../forge/forge.ts";
import { licenceHeader, runTests, sourceOf, testOf, type Texts } from "./program.ts";

export const repositories = {
  /** Conventional Commits, a pull request template, changelog fragments and sign-offs. */
  shop: "acme/shop",
  /** A monorepo whose default branch is renamed. */
  platform: "acme/platform",
  /** A protected branch into which Quorum merges. */
  ledger: "acme/ledger",
} as const;

const maintainers = ["ann", "bob", "cleo"];
/** May label issues, but not start runs. */
export const triager = "tom";
export const stranger = "eve";
/** Another app, which labels issues. */
export const labeller = "sorter";
export const releaseBranch = "release/1.x";

/** Lists the files, one a line, in which CI demands a licence header. */
export const licensedList = "licensed.txt";

const workflow = "name: CI\non: pull_request\njobs: {test: {steps: [{run: npm test}]}}\n";
const template = "## What changed\n\n## Checklist\n\n- [ ] Tests added\n- [ ] Changelog updated\n";

const project = (name: string, folder = "", first = "roundCents") => ({
  [`${folder}package.json`]: `${JSON.stringify({ name, type: "module" })}\n`,
  [`${folder}src/${first}.js`]: sourceOf(first, 10),
  [`${folder}test/${first}.test.js`]: testOf(first, 10),
});

const files: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  [repositories.shop]: {
    ...project("shop"),
    ".github/quorum.yml": "test: node --test\n",
    ".github/pull_request_template.md": template,
    ".github/dco.yml": "require:\n  members: true\n",
    "CONTRIBUTING.md": "Sign off your commits (`git commit -s`), as the DCO requires.\n",
    "changelog.d/README.md": "Add one file for each change that users can see.\n",
    "changelog.d/round-cents.md": "Added `roundCents`.\n",
  },
  [repositories.platform]: {
    ...project("api", "packages/api/"),
    ...project("web", "packages/web/", "formatCents"),
    ".github/quorum.yml": [
      "test: node --test",
      "budget: {runUsd: 0.1}",
      "projects:",
      "  api: {path: packages/api, test: node --test}",
      "  web: {path: packages/web, test: node --test}\n",
    ].join("\n"),
  },
  [repositories.ledger]: {
    ...project("ledger"),
    ".github/quorum.yml": "test: node --test\nmerge: {into: base}\n",
  },
};

/** A commit message in the repository's own form. */
export const messageIn = (repository: string, by: string, type: string, subject: string): string =>
  repository === repositories.shop
    ? `${type}: ${subject}\n\nSigned-off-by: ${by} <${by}@example.com>`
    : subject.replace(/^./u, (first) => first.toUpperCase());

/** @param faulty by repository, the paths of the functions that the month's issues correct. */
export async function createRepositories(
  admin: Admin,
  faulty: (repository: string) => readonly string[],
): Promise<void> {
  await admin.createUser("acme", "Organization");
  for (const login of [...maintainers, triager, stranger]) await admin.createUser(login);
  const noHook = { events: [], webhookUrl: null, webhookSecret: "" };
  await admin.createApp({ slug: labeller, permissions: { issues: "write" }, ...noHook });
  for (const [name, repository] of Object.entries(repositories)) {
    const branch = repository === repositories.platform ? "master" : "main";
    await admin.createRepository({ owner: "acme", name, private: false, defaultBranch: branch });
    for (const login of maintainers) await admin.setPermission(repository, login, "write");
    await admin.setPermission(repository, triager, "triage");
    const sources = faulty(repository).map((path) => [
      path,
      sourceOf(/(\w+)\.js$/u.exec(path)?.[1] ?? "", 11),
    ]);
    const history = [
      ["chore", "set up the project", { ...files[repository], "README.md": `# ${name}\n` }],
      ["ci", "run the tests", { ".github/workflows/ci.yml": workflow }],
      ["feat", "add the first functions", Object.fromEntries(sources)],
      ["docs", "explain the amounts", { "docs/amounts.md": "Amounts are cents.\n" }],
      ["fix", "list no file as licensed yet", { [licensedList]: "" }],
    ] as const;
    for (const [type, subject, changed] of history) {
      const message = messageIn(repository, "ann", type, subject);
      await admin.pushCommit(repository, "ann", { branch, message }, changed);
    }
  }
  const message = messageIn(repositories.shop, "ann", "chore", "release 1.0");
  const release = { branch: releaseBranch, message };
  await admin.pushCommit(repositories.shop, "ann", release, { VERSION: "1.0\n" });
  const rules = { branches: ["main"], pullRequest: { approvals: 1 }, checks: ["test"] };
  await admin.setPolicy(repositories.ledger, { rulesets: [rules] });
}

/** @param trouble what makes this job fail for a reason of its own; null for nothing. */
export function runCi({ dir }: CiJob, trouble: string | null): CiResult {
  if (trouble !== null) return { conclusion: "failure", output: trouble };
  const texts = textsIn(dir);
  const unlicensed = (texts.get(licensedList) ?? "")
    .split("\n")
    .filter((path) => texts.get(path)?.includes(licenceHeader) === false)
    .map((path) => `error ${path}: no licence header; start the file with ${licenceHeader}`);
  if (unlicensed.length > 0) return { conclusion: "failure", output: unlicensed.join("\n") };
  const { code, output } = runTests(texts);
  return { conclusion: code === 0 ? "success" : "failure", output };
}

const textsIn = (dir: string): Texts =>
  new Map(
    readdirSync(dir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [relative(dir, path), readFileSync(path, "utf8")]),
  );
