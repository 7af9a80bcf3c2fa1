// The recipe that a repository states itself, in its settings and its workflows, read at no cost.
import { supported } from "../language/table.ts";
import { subtree } from "../project/folder.ts";
import type { ToolchainNeed } from "../project/tooling.ts";
import type { Tree } from "../tree.ts";
import type { Step } from "./job.ts";
import type { Recipe, Service } from "./recipe.ts";
import { envShape, servicesMax, usualPorts, variablesMax, type RecipeFields } from "./schema.ts";
import { mainTestJob, testsOf, type TestJob } from "./workflows.ts";

export interface RecipeSettings {
  readonly recipe?: RecipeFields | undefined;
  readonly project?: { readonly path: string } | undefined;
}

/** Each field of the settings replaces that of the workflow. */
export function statedRecipe(tree: Tree, settings: RecipeSettings): Recipe {
  const own = settings.recipe ?? {};
  const folder = settings.project?.path ?? "";
  const job = mainTestJob(tree, folder);
  const read = Object.entries(job ? fieldsOf(job, tree, folder) : {}).filter(
    ([key, value]) =>
      Object.keys(value).length > 0 && !Object.hasOwn(own, key === "lacks" ? "services" : key),
  );
  const sources = [
    ...(Object.keys(own).length > 0 ? ["the settings"] : []),
    ...(job && read.length > 0 ? [job.source] : []),
  ];
  return { source: sources.join(" and ") || "the manifests", ...Object.fromEntries(read), ...own };
}

function fieldsOf(job: TestJob, tree: Tree, folder: string) {
  const needs = [...new Set([folder, ""])].flatMap((one) => needsIn(tree, one));
  const tested = [...new Set(testsOf(job, folder).map((step) => step.folder))].flatMap((one) =>
    needsIn(tree, one),
  );
  const toolchains = Object.keys(job.versions).flatMap((program) => {
    // A second language in the job usually serves only a tool, so its version does not matter.
    const all = [...needs, ...tested];
    const isTool =
      all.length > 0 && !compatible.has(program) && !all.some((one) => one.program === program);
    const range = isTool ? "*" : rangeFor(program, job, needs);
    return range === null ? [] : [[program, range] as const];
  });
  const [first] = testsOf(job, folder);
  return {
    toolchains: Object.fromEntries(toolchains),
    ...servicesOf(job),
    env: first ? variablesOf(first) : {},
  };
}

function needsIn(tree: Tree, folder: string): readonly ToolchainNeed[] {
  const inner = subtree(tree, folder);
  return supported.flatMap(({ tooling }) => tooling?.toolchains?.(inner) ?? []);
}

/** Their newer releases build what older ones did. */
const compatible = new Set(["go", "cargo", "cmake", "bun", "deno"]);

/**
 * As wide as the workflow allows, so that a toolchain which the host has is not downloaded in
 * another version. Null leaves the choice to the manifests.
 */
function rangeFor(program: string, job: TestJob, needs: readonly ToolchainNeed[]): string | null {
  const need = needs.find((one) => one.program === program);
  const isNamed = !!need?.version;
  const isPinned = /^[=~]?\d[\d.x]*$/u.test(need?.version?.range ?? "");
  if (isPinned || (isNamed && compatible.has(program))) return null;
  const named = job.allVersions.map((versions) => releaseIn(program, versions[program] ?? ""));
  const releases = [...new Set(named.filter((one) => one !== null))].sort((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const [oldest, newest] = [releases[0], releases.at(-1)];
  if (oldest === undefined) return need ? null : "*";
  // Who tests several versions of Node means to support the next one too.
  const isOpen =
    compatible.has(program) || named.includes(null) || (program === "node" && oldest !== newest);
  if (isOpen) return isNamed && need?.version?.source !== "a workflow" ? null : `>=${oldest}`;
  return oldest === newest ? oldest : `>=${oldest} <=${newest}`;
}

/** Without the patch level, which conda-forge may lack. Null for `stable`, `3.x` and the like. */
function releaseIn(program: string, version: string): string | null {
  if (program === "java") return /^(?:1\.)?(\d{1,3})\b/u.exec(version)?.[1] ?? null;
  const pattern = program === "node" ? /^v?(\d{1,3})\b/u : /^v?(\d{1,3}\.\d{1,3})\b/u;
  return pattern.exec(version)?.[1] ?? null;
}

function servicesOf(job: TestJob) {
  const portOf = ({ kind, port }: Service): number => port ?? usualPorts[kind];
  const services: Service[] = [];
  const lacks: string[] = [];
  for (const { names, service } of job.services) {
    const fits =
      service !== null &&
      services.length < servicesMax &&
      !services.some((other) => portOf(other) === portOf(service));
    if (fits) services.push(service);
    else lacks.push([...new Set(names)].join(": ").slice(0, 100));
  }
  return { services, lacks: lacks.slice(0, servicesMax) };
}

/**
 * Variables that steer a toolchain, an install or CI's own reports. Quorum makes those choices
 * itself: with `-Dwarnings`, for example, a newer compiler would fail the build.
 */
const forTools =
  /^(?:CI|TERM|\w*COLORS?|CLICOLOR\w*|(?:GITHUB|GH|RUNNER|ACTIONS|CARGO|RUSTUP|PIP|UV|POETRY|PDM|HATCH|NPM|YARN|PNPM|COREPACK|BUNDLE|MAVEN|GRADLE|JAVA|TURBO|NX|SCCACHE|CODECOV|COVERALLS|COVERAGE|SONAR|QUORUM|XDG|SSL_CERT)_\w*|RUST(?:C|DOC|FLAGS)\w*|TOX\w*|PYTEST_ADDOPTS|PYTHON(?:HOME|WARNINGS)|GO(?:111MODULE|ARCH|OS|FLAGS|PATH|ROOT|PROXY|SUMDB|TOOLCHAIN|CACHE|MODCACHE|BIN)|CGO_\w*|CC|CXX|(?:C|CXX|CPP|LD)FLAGS)$/iu;

/** Those of a step's variables that a recipe takes over. */
export function variablesOf({ env }: Step): Readonly<Record<string, string>> {
  const taken = Object.entries(env).filter(
    ([name, value]) => !forTools.test(name) && envShape.safeParse({ [name]: value }).success,
  );
  return Object.fromEntries(taken.slice(0, variablesMax));
}
