// The advisory database. Source: GitHub docs, REST API, "List global security advisories".
import { satisfies } from "semver";
import { answer, open, type Route } from "../route.ts";
import type { Advisory, World } from "../world.ts";

export const advisoryRoutes: readonly Route[] = [
  open("GET /advisories", ({ world, query }) => {
    const [ecosystem, affects] = [query.get("ecosystem"), query.get("affects")];
    const listed = world.advisories.filter(
      (one) =>
        (one.type ?? "reviewed") === (query.get("type") ?? "reviewed") &&
        (ecosystem === null || one.ecosystem === ecosystem) &&
        (affects?.split(",").some((spec) => isAffected(one, spec)) ?? true),
    );
    return answer(listed.map((one) => present(world, one)));
  }),
];

/** @param spec `package` or `package@version`. */
function isAffected({ name, range }: Advisory, spec: string): boolean {
  if (!spec.startsWith(`${name}@`)) return spec === name;
  return satisfies(spec.slice(name.length + 1), range.replaceAll(",", ""), { loose: true });
}

function present(world: World, advisory: Advisory) {
  const { id, ecosystem, name, range, severity, type = "reviewed", isWithdrawn } = advisory;
  const at = new Date(world.now()).toISOString();
  return {
    ghsa_id: id,
    cve_id: null,
    url: `${world.url}/advisories/${id}`,
    html_url: `https://github.com/advisories/${id}`,
    repository_advisory_url: null,
    summary: `A weakness in ${name}`,
    description: null,
    type,
    severity,
    source_code_location: null,
    identifiers: [{ type: "GHSA", value: id }],
    references: [],
    published_at: at,
    updated_at: at,
    github_reviewed_at: at,
    nvd_published_at: null,
    withdrawn_at: isWithdrawn ? at : null,
    vulnerabilities: [
      {
        package: { ecosystem, name },
        vulnerable_version_range: range,
        first_patched_version: null,
        vulnerable_functions: [],
      },
    ],
    cvss: null,
    cwes: [],
    credits: [],
  };
}
