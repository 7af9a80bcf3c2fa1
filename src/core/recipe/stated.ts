// The recipe that a repository states itself, in its settings and its workflows, read at no cost.
import { supported } from "../../languages/table.ts";
import type { Setup } from "../../languages/testing.ts";
import { subtree } from "../../languages/folder.ts";
import type { ToolchainNeed } from "../../languages/tooling.ts";
import type { Tree } from "../tree.ts";
import type { Step } from "./job.ts";
import type { Recipe, Service } from "./recipe.ts";
import {
  envShape,
  servicesMax,
  setups,
  portOf,
  variablesMax,
  type RecipeFields,
} from "./schema.ts";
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
  const used = [...needs, ...tested].map(({ program }) => program);
  const toolchains = setups
    .filter(({ program }) => Object.hasOwn(job.versions, program))
    .flatMap((setup) => {
      // A second language in the job usually serves only a tool, so its version does not matter.
      const isTool = used.length > 0 && !used.includes(setup.program);
      const range = isTool && setup.allowsNewer !== "always" ? "*" : rangeFor(setup, job, needs);
      return range === null ? [] : [[setup.program, range] as const];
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

/** Without the patch level, which conda-forge may lack. `stable` and `3.x` name no release. */
const usualRelease = /^v?(\d{1,3}\.\d{1,3})\b/u;

/**
 * As wide as the workflow allows, so that a toolchain which the host has is not downloaded in
 * another version. Null leaves the choice to the manifests.
 */
function rangeFor(setup: Setup, job: TestJob, needs: readonly ToolchainNeed[]): string | null {
  const { program, release = usualRelease, allowsNewer } = setup;
  const need = needs.find((one) => one.program === program);
  const isNamed = !!need?.version;
  const isPinned = /^[=~]?\d[\d.x]*$/u.test(need?.version?.range ?? "");
  if (isPinned || (isNamed && allowsNewer === "always")) return null;
  const named = job.allVersions.map(
    (versions) => release.exec(versions[program] ?? "")?.[1] ?? null,
  );
  const releases = [...new Set(named.filter((one) => one !== null))].sort((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const [oldest, newest] = [releases[0], releases.at(-1)];
  if (oldest === undefined) return need ? null : "*";
  const isOpen =
    allowsNewer === "always" || named.includes(null) || (allowsNewer && oldest !== newest);
  if (isOpen) return isNamed && need?.version?.source !== "a workflow" ? null : `>=${oldest}`;
  return oldest === newest ? oldest : `>=${oldest} <=${newest}`;
}

function servicesOf(job: TestJob) {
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

/** Variables for CI itself and for tools, which say nothing about the repository's own code. */
const forTools = [
  /^(?:CI|TERM|\w*COLORS?|CLICOLOR\w*)$/u,
  /^(?:GITHUB|GH|RUNNER|ACTIONS|CODECOV|COVERALLS|COVERAGE|SONAR|QUORUM|XDG|SSL_CERT)_/u,
  ...supported.map(({ testing }) => testing.inWorkflows.toolVariables),
];

/** With such a name or value, a variable may make tests rewrite the results that they expect. */
const rewriting = {
  name: /(?:^|_)(?:UPDATE|OVERWRITE|REWRITE|REGEN|SNAP|GOLDEN|(?:RECORD|BLESS|INSTA)(?:_|$))/iu,
  value: /^(?:overwrite|update|record|bless)$/iu,
};

/** For Mocha, `-u` names the interface. */
const rewritingOption = new RegExp(
  String.raw`\b(?:jest|vitest|test)\b[^;&|\n]* -u\b(?! (?:bdd|tdd|qunit|exports)(?!\S))|` +
    String.raw`--(?:update-?snapshots?|snapshot-update|bless)\b`,
  "iu",
);

/** The variable or option that clearly makes tests rewrite the results that they expect. */
export function rewritingIn(env: Readonly<Record<string, string>>, command: string): string | null {
  const isOn = ([name, value]: readonly [string, string]): boolean =>
    rewriting.value.test(value) ||
    (rewriting.name.test(name) &&
      !/(?:^|_)(?:NO|DISABLE|SKIP)_/u.test(name) &&
      /^(?:1|true|yes|on|all|always)$/iu.test(value));
  const inline = [...command.matchAll(/\b(\w+)=["']?(\w+)/gu)].map(
    ([, name = "", value = ""]) => [name, value] as const,
  );
  const texts = [command, ...Object.values(env)].join("\n");
  return (
    [...Object.entries(env), ...inline].find(isOn)?.[0] ?? rewritingOption.exec(texts)?.[0] ?? null
  );
}

/** Those of a step's variables that a recipe takes over. */
export function variablesOf({ env }: Step): Readonly<Record<string, string>> {
  const taken = Object.entries(env).filter(
    ([name, value]) =>
      ![...forTools, rewriting.name].some((one) => one.test(name)) &&
      !rewriting.value.test(value) &&
      envShape.safeParse({ [name]: value }).success,
  );
  return Object.fromEntries(taken.slice(0, variablesMax));
}
