// Chooses the host's toolchain for a repository: the version that it names, else the user's own.
import { basename } from "node:path";
import semver from "semver";
import type { ToolchainNeed } from "../../core/project/tooling.ts";
import type { Prepared } from "../../core/verify/sandboxing.ts";
import { insideNode } from "../command.ts";
import { combined, type Provision, type Workshop } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { expose } from "./expose.ts";
import {
  installationsOf,
  rootOf,
  type Search,
  setUpByWorkflow,
  versionOf,
} from "./installations.ts";
import { kitOf } from "./kits.ts";
import { once } from "./once.ts";
import type { Screen } from "./screen.ts";

export type Part = Prepared & { readonly provision: Provision };

/** The versions of Node that Quorum's own scripts run on. */
const helperRange = "^22.20 || >=24";

interface Need extends ToolchainNeed {
  /** The project has packages of its own, so it needs none that are installed globally. */
  readonly hasPackages: boolean;
}

interface Chosen {
  readonly file: string;
  readonly version: string;
  readonly provision: Provision;
}

/**
 * @param ownNode the real path of the Node that every job has anyway.
 * @param workflow in a workflow job, whose own choice of a toolchain comes first.
 */
export function openToolchains(
  stage: Stage,
  run: Workshop["run"],
  search: Search,
  ownNode: string,
  workflow: { readonly screen: Screen } | null,
) {
  const versions = once<string | null>();
  const exposed = once<Provision | null>();
  const parts = once<Part>();

  /** Null if it does not start inside, as when its libraries lie elsewhere on the host. */
  async function provide({ program, hasPackages }: Need, file: string): Promise<Provision | null> {
    // In a package, it has no npm beside it, and nothing else to add.
    if (file === ownNode && file.includes("/node_modules/")) return combined();
    const provision = await expose(stage, program, file, hasPackages, workflow?.screen ?? null);
    const { version, versionIn } = kitOf(program);
    if (file.startsWith("/usr/") || versionIn) return provision;
    const command = `/opt/toolchains/${program}/${program} ${version}`;
    const outcome = await run({ tree: new Map(), command, limitMs: 30_000 }, provision);
    return outcome.kind === "finished" && outcome.code === 0 ? provision : null;
  }

  async function* candidates(program: string): AsyncGenerator<string> {
    yield* installationsOf(program, search);
    if (program === "node") yield ownNode;
  }

  const at = (need: Need, file: string) =>
    exposed(`${need.hasPackages} ${file}`, () => provide(need, file));

  async function choose(need: Need): Promise<Part> {
    const { program } = need;
    const broken = new Set<string>();
    const versionAt = (file: string) => versions(file, () => versionOf(program, file, search));
    // The workflow's packages were built for it, and it is what the repository's CI would use.
    const setUp = workflow && setUpByWorkflow(program, search.env);
    const its = setUp && (await versionAt(setUp));
    if (setUp && its) {
      const provision = await at(need, setUp);
      const asked = { ...need, version: { range: its, source: "the workflow" } };
      if (provision) return described(asked, { file: setUp, version: its, provision }, broken);
      broken.add(setUp);
    }
    for (const range of widening(need.version?.range ?? "*")) {
      for await (const file of candidates(program)) {
        const version = await versionAt(file);
        if (version === null || !satisfies(file, version, range)) continue;
        const provision = await at(need, file);
        if (provision !== null) return described(need, { file, version, provision }, broken);
        broken.add(file);
      }
    }
    return described(need, null, broken);
  }

  return { at, choose: (need: Need) => parts(JSON.stringify(need), () => choose(need)) };
}

/** A channel, such as rustup's `nightly`, is the start of the installation's name. */
const satisfies = (file: string, version: string, range: string): boolean =>
  semver.satisfies(version, range) || basename(rootOf(file)).startsWith(`${range}-`);

/** The range itself, then the same minor version, the same major one, a newer one, and any. */
function widening(range: string): ReadonlySet<string> {
  const least = semver.validRange(range) && range !== "*" ? semver.minVersion(range) : null;
  if (least === null) return new Set([range, "*"]);
  const { major, minor, version } = least;
  return new Set([range, `${major}.${minor}`, `^${version}`, `${major}`, `>=${version}`, "*"]);
}

function described(need: ToolchainNeed, chosen: Chosen | null, broken: ReadonlySet<string>): Part {
  const { title } = kitOf(need.program);
  const warnings = [...broken].map((file) => `${file} does not start in the sandbox.`);
  const remedy = "Install it on the machine that runs Quorum, then start Quorum again.";
  if (chosen === null) {
    warnings.push(`${title} was not found. ${remedy}`);
    return { provision: combined(), lines: [], warnings };
  }
  const { file, version } = chosen;
  const isTooOld = need.program === "node" && !semver.satisfies(version, helperRange);
  const provision = combined(
    chosen.provision,
    isTooOld ? { env: { QUORUM_NODE: insideNode } } : {},
  );
  const { range, source } = need.version ?? { range: "*", source: null };
  const fits = satisfies(file, version, range);
  if (!fits) {
    const missing = `${source} asks for ${title} ${range}, which was not found`;
    warnings.push(`${missing}; tests run with ${version}. ${remedy}`);
  }
  const reason = fits && source !== null ? ` (${source} asks for ${range})` : "";
  return {
    provision,
    lines: [`toolchain: ${title} ${version} from ${rootOf(file)}${reason}`],
    warnings,
  };
}
