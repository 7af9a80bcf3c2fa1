// The suites that the test command does not run, because they are written in another language.
import { hasFile, isInFolder } from "../../languages/manifests.ts";
import { supportAt, supportedLanguages } from "../../languages/table.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { hasNoCallers, isVendored } from "../context/vendored-files.ts";
import { firstOfEach } from "../kernel.ts";
import { testedBy } from "../recipe/job.ts";
import { testJobsIn, testsOf } from "../recipe/workflows.ts";
import type { Path, Tree } from "../tree.ts";
import { suiteFilesIn } from "./affected-tests.ts";

export interface OtherSuite {
  /** One of its test files, which also tells its language. */
  readonly example: Path;
  /** The folder whose code it tests. Empty for the top. */
  readonly folder: string;
  /** A workflow runs tests of that language on every change. */
  readonly isInWorkflows: boolean;
}

const suitesMax = 20;
const fixture = /(?:^|\/)(?:_*fixtures?_*|testdata)\//u;

interface TriedCommand {
  readonly test: FoundCommand;
  /** Its runner shows what a script has started. */
  readonly report: { readonly runner: string };
}

/** None if the command does not show which languages it tests. */
export function findOtherSuites(
  tree: Tree,
  project: string,
  { test, report }: TriedCommand,
): readonly OtherSuite[] {
  const named = [test.command, test.shown ?? ""].flatMap((one) => testedBy(one, project, tree));
  if (named.length === 0) return [];
  const reported = supportedLanguages.filter(({ testing }) =>
    testing.runners.some(({ id }) => report.runner.split("+").includes(id)),
  );
  const steps = testJobsIn(tree).flatMap((job) => (job.guardsChanges ? testsOf(job, project) : []));
  const inWorkflows = steps.flatMap((step) => testedBy(step.program, step.folder, tree));
  const suites = suiteFilesIn(tree, project).flatMap((example) => {
    const language = supportAt(example);
    if (!language || named.includes(language) || reported.includes(language)) return [];
    if (isVendored(example) || hasNoCallers(example, tree) || fixture.test(example)) return [];
    const folder = packageOf(example, tree);
    return { example, folder, isInWorkflows: inWorkflows.includes(language) };
  });
  const keyOf = ({ example, folder }: OtherSuite) =>
    `${supportedLanguages.findIndex((one) => one === supportAt(example))} ${folder}`;
  return firstOfEach(suites, keyOf).slice(0, suitesMax);
}

const packageFiles = [
  "package.json",
  "deno.json",
  "pyproject.toml",
  "setup.cfg",
  "Cargo.toml",
  "composer.json",
];

/** The outermost folder with a manifest of the file's language, so that workspaces count as one. */
function packageOf(path: Path, tree: Tree): string {
  const manifest = supportAt(path)?.redFlags.manifests;
  const folders = path.split("/").map((_, i, names) => names.slice(0, i).join("/"));
  const isPackage = (folder: string) =>
    packageFiles.some(
      (file) => manifest?.test(file) && hasFile(tree, `${folder && `${folder}/`}${file}`),
    );
  return folders.find(isPackage) ?? "";
}

/** The suites whose code or tests are among the changed files. */
export function suitesTouchedBy(changed: readonly string[], suites: readonly OtherSuite[] = []) {
  const code = changed.filter((path) => !hasNoCallers(path, new Map()));
  return suites.filter(({ example, folder }) =>
    code.some(
      (path) =>
        isInFolder(folder, path) &&
        supportAt(path.replace(/\.(?:vue|svelte|astro)$/u, ".js")) === supportAt(example),
    ),
  );
}
