// GitHub's advisory database. Source: GitHub docs, REST API, "List global security advisories".
import { z } from "zod";
import type { Advisory, AdvisoryQuery } from "../../../languages/packages.ts";
import type { Api } from "../api/request.ts";

/** The worst first. */
const severities = ["critical", "high", "medium", "low", "unknown"] as const;

const shape = z.array(
  z.object({
    ghsa_id: z.string().regex(/^GHSA(?:-[a-z\d]{4}){3}$/u),
    html_url: z.string().regex(/^https?:\/\/[\w.:/-]{1,200}$/u),
    severity: z.enum(severities).catch("unknown"),
    withdrawn_at: z.string().nullable(),
  }),
);

/** Malware first, then by severity. Throws OutsideError. */
export async function readAdvisories(
  api: Api,
  { ecosystem, name, versions }: AdvisoryQuery,
): Promise<readonly Advisory[]> {
  const affects = versions.map((version) => `${name}@${version}`).join(",");
  const found: Advisory[] = [];
  // Malware is listed only if it is asked for.
  for (const type of ["malware", "reviewed"] as const) {
    const listed = await api.want({
      route: "GET /advisories",
      doing: `looking for advisories on ${name}`,
      parameters: { ecosystem, affects, type, per_page: 100 },
      shape,
    });
    const standing = listed
      .filter((one) => one.withdrawn_at === null)
      .sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
    for (const { ghsa_id: id, html_url: url, severity } of standing) {
      found.push({ id, url, severity: type === "malware" ? type : severity });
    }
  }
  return found;
}
