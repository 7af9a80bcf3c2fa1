// Which checks count as CI, unlike previews, coverage services and scanners, and which systems are
// expected to report.
import type { Check, Checks } from "./ci-passed-or-failed.ts";

/** `reports` matches an app's slug, or the context of a commit status. */
const systems = [
  { name: "Jenkins", files: /^Jenkinsfile$/, reports: /jenkins/i },
  { name: "CircleCI", files: /^\.circleci\/config\.yml$/, reports: /circleci/i },
  { name: "Buildkite", files: /^\.?buildkite(\/.+)?\.(ya?ml|json)$/, reports: /buildkite/i },
  { name: "Travis CI", files: /^\.travis\.yml$/, reports: /travis/i },
  { name: "Azure Pipelines", files: /^\.?azure-pipelines\.ya?ml$/, reports: /azure-pipelines/i },
  { name: "AppVeyor", files: /^\.?appveyor\.yml$/, reports: /appveyor/i },
  { name: "Drone", files: /^\.drone\.yml$/, reports: /\bdrone\b/i },
  { name: "Woodpecker", files: /^\.woodpecker(\/.+)?\.ya?ml$/, reports: /woodpecker/i },
  { name: "Semaphore", files: /^\.semaphore\/semaphore\.yml$/, reports: /semaphore/i },
] as const;

/** Previews, coverage, scanners and bots post checks too, but they run no tests. */
const notCi = new RegExp(
  "\\b(deploy\\w*|preview|vercel|netlify|cloudflare|render|railway|heroku|github-pages|" +
    "readthedocs|mintlify|gitbook|chromatic|percy|codecov|coveralls|sonar\\w*|codacy|snyk|" +
    "gitguardian|socket-security|github-advanced-security|github-code-scanning|dependabot|" +
    "renovate|mergify|coderabbit\\w*|policy-bot|license|cla|dco|wip)\\b",
  "i",
);

const actions = "github-actions";

/** The system that posted a check; null for what is not CI. An unknown one goes by its own name. */
function systemOf({ app, name }: Check): string | null {
  const source = app === "status" ? name : app;
  const known = systems.find(({ reports }) => reports.test(source));
  if (known) return known.name;
  // A context often ends in a job or an event, which differ between branches and pull requests.
  return notCi.test(source) ? null : (source.split(/[/:]/)[0] ?? "").trim().slice(0, 60);
}

/** Only a known system is trusted to run the tests; an unknown one might merely lint. */
export const isKnownSystem = (name: string): boolean => systems.some((one) => one.name === name);

export const isCi = (check: Check): boolean => systemOf(check) !== null;

const othersAmong = (checks: Checks): readonly string[] =>
  [...new Set(checks.flatMap((check) => systemOf(check) ?? []))].filter((one) => one !== actions);

/**
 * The systems to expect on a run's commits, at most 10. Files count only where no system has
 * reported, because they outlive a move to another one.
 * @param recent the checks of the base branch's latest commits.
 */
export function otherSystems(recent: Checks, paths: readonly string[]): readonly string[] {
  const reporting = othersAmong(recent);
  if (reporting.length > 0) return reporting.toSorted().slice(0, 10);
  return systems.filter(({ files }) => paths.some((one) => files.test(one))).map((s) => s.name);
}

/** The known systems that are in use. An unknown one may only deploy the base branch. */
export const activeSystems = (recent: Checks): readonly string[] =>
  othersAmong(recent).filter(isKnownSystem);

/** Those of the expected systems that have posted nothing. */
export function unheardSystems(expected: readonly string[], checks: Checks): readonly string[] {
  const heard = othersAmong(checks);
  return expected.filter((name) => !heard.includes(name));
}
