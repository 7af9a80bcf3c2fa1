// Explains how an install ended: the cause, what to do, and whether a retry can help.
import { stripVTControlCharacters } from "node:util";
import { shortList } from "../../../core/verify/compare-reports.ts";
import type { PrepareFailure, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import type { Install } from "../../../languages/tooling.ts";
import { mebibyte, routeRequest, type InstallSettings, type Route } from "./registries.ts";
import type { DownloadProblem } from "./registry-proxy.ts";

type Problems = ReadonlyMap<string, DownloadProblem>;

const outputCharactersMax = 6000;
const failedBuildsMax = 10;
/** Patterns that find the most telling line of a failed build, best first. */
const causePatterns = [
  /^timeout: /u,
  /fatal error|: error[: ]|: not found$|No such file/u,
  /(?:Error|Exception): /u,
  /\b(?:error|failed)\b/iu,
];

export const installFailure = (
  install: Install,
  cause: string,
  lasting: boolean,
): PrepareFailure => ({
  because: `${install.manager} could not install the dependencies (${install.source}). ${cause}`,
  lasting,
});

export function tooLargeFailure(install: Install, settings: InstallSettings): PrepareFailure {
  const size = settings.installBytesMax / mebibyte;
  return installFailure(install, `They take more than ${size} MiB. Raise QUORUM_INSTALL_MB.`, true);
}

export const hasOutage = (problems: Problems): boolean =>
  [...problems.values()].some(({ kind }) => kind === "outage");

/**
 * @param mayPass one of the causes is an outage.
 * @returns null if the step succeeded.
 */
export function failureOf(
  install: Install,
  outcome: SandboxOutcome,
  settings: InstallSettings,
  causes: readonly string[],
  mayPass = false,
): PrepareFailure | null {
  if (outcome.kind === "unavailable") {
    return installFailure(install, outcome.because, outcome.lasting ?? false);
  }
  if (outcome.kind === "finished" && outcome.code === 0) return null;
  const limits = {
    wall: `It took more than ${settings.limitMs / 1000} s. Raise QUORUM_INSTALL_SECONDS.`,
    memory: "It reached the sandbox's memory limit. Raise QUORUM_SANDBOX_MEMORY_MB.",
    output: "It reached the sandbox's output limit.",
  };
  const ending =
    outcome.kind === "limit"
      ? limits[outcome.which]
      : `It exited with ${outcome.code}: ${errorLines(outcome.output) || "no output"}`;
  const text = [...causes, ending].join(" ");
  const isDiskFull = /ENOSPC|No space left on device/iu.test(outcome.output);
  const output = stripVTControlCharacters(outcome.output.slice(-outputCharactersMax));
  return { ...installFailure(install, text, !mayPass && !isDiskFull), output };
}

export function describeScripts(install: Install, output: string): string[] {
  const names = shortList(install.skippedScripts?.(output) ?? []);
  const remedy = "If they are needed, set `install.scripts: true` in .github/quorum.yml.";
  return names === "" ? [] : [`The install scripts of ${names} were not run. ${remedy}`];
}

/** Installs print `Build failed: NAME` and that build's output, and go on without the package. */
export function describeFailedBuilds(outcome: SandboxOutcome): string[] {
  const output = "output" in outcome ? stripVTControlCharacters(outcome.output) : "";
  return output
    .split(/^Build failed: (?=[\w@./-]{1,214}$)/mu)
    .slice(1, 1 + failedBuildsMax)
    .map((part) => {
      const [name, ...lines] = part.split(/[\r\n]+/u).map((line) => line.trim().slice(0, 200));
      const [cause = lines.findLast(Boolean) ?? "no output"] = causePatterns.flatMap(
        (pattern) => lines.find((line) => pattern.test(line)) ?? [],
      );
      const remedy = cause.startsWith("timeout:") ? " Raise QUORUM_INSTALL_SECONDS." : "";
      const what = `The build or install script of ${name} failed`;
      return `${what}, so tests that need it will fail (${cause}).${remedy}`;
    });
}

/** Installs print `Not downloaded: NAME from SOURCE`, and go on without the package. */
export function describeLeftOut(outcome: SandboxOutcome): string[] {
  const output = "output" in outcome ? outcome.output : "";
  const lines = output.match(/(?<=^Not downloaded: )[\w@./-]{1,214} from \S{1,200}/gmu) ?? [];
  // npm names a package twice, by different forms of its address.
  const byName = new Map(lines.toReversed().map((line) => [line.split(" ")[0], line]));
  return [...byName.values()]
    .toSorted()
    .slice(0, failedBuildsMax)
    .map((line) => `${line} could not be downloaded, so tests that need it will fail.`);
}

/** The addresses that a step without a network asked for, and the settings that allow them. */
export function describeWantedAddresses(
  outcome: SandboxOutcome,
  problems: Problems,
  routes: readonly Route[],
): string[] {
  // A script that ignores the proxy fails to look its host up.
  const output = "output" in outcome ? outcome.output : "";
  const hosts =
    output.match(/(?<=(?:EAI_AGAIN|ENOTFOUND|not resolve host:) )[a-z\d.-]{1,253}/gu) ?? [];
  const urls = [...problems.keys(), ...hosts.map((host) => `https://${host}/`)].flatMap(
    (url) => URL.parse(url) ?? [],
  );
  const wanted = [
    ...new Map(urls.toReversed().map((url) => [url.origin, url])).values(),
  ].toReversed();
  if (wanted.length === 0) return [];
  const addresses = shortList(wanted.map(({ href }) => href.slice(0, 150)));
  const entries = wanted
    .filter((url) => routeRequest(routes, url) === null)
    .map((url) => `\`- url: ${new URL(".", url).href.slice(0, 150)}\``);
  const allow =
    entries.length === 0
      ? ""
      : `, and add ${shortList(entries)} to the file in QUORUM_REGISTRIES_PATH`;
  return [
    `Install scripts have no network, and asked for ${addresses}. ` +
      `If the tests need that, set \`install.scripts: true\` in .github/quorum.yml${allow}.`,
  ];
}

const isOnGithub = (url: string): boolean =>
  /^https:\/\/(?:(?:codeload\.)?github|raw\.githubusercontent)\.com\//u.test(url);

/** The host, or on GitHub the repository. */
function placeOf(url: string): string {
  const [, , host = "", owner, name = ""] = url.split("/");
  return isOnGithub(url) ? `${owner}/${name.replace(/\.git$/u, "")}` : host;
}

/** One explanation for each kind of problem, with one URL for each place. */
export function describeProblems(
  install: Pick<Install, "registries">,
  problems: Problems,
  settings: InstallSettings,
): string[] {
  const explain = (url: string, { kind }: DownloadProblem): string => {
    const isPublic = isOnGithub(url) || install.registries.some((one) => url.startsWith(one));
    const isOff = isPublic && !settings.allowsPublic;
    const blocked = isOnGithub(url)
      ? "Not one of the base's own dependencies from GitHub that Quorum installs, so it is " +
        "blocked until the file in QUORUM_REGISTRIES_PATH allows it"
      : "Blocked until the file in QUORUM_REGISTRIES_PATH allows it for this repository";
    return {
      blocked: isOff ? "Blocked because QUORUM_PUBLIC_REGISTRIES is 0" : blocked,
      denied: isOnGithub(url)
        ? "Private or deleted; a private repository needs credentials in QUORUM_REGISTRIES_PATH"
        : "Denied by the registry; check the credentials in QUORUM_REGISTRIES_PATH",
      untrusted: "The certificate is not trusted; name its authority in NODE_EXTRA_CA_CERTS",
      outage: "The registry is unavailable; check the network and HTTPS_PROXY",
    }[kind];
  };
  const groups = new Map<string, Map<string, string>>();
  for (const [asked, problem] of problems) {
    const url = asked.replace(/\/(?:info\/refs|git-upload-pack)$/u, "");
    const text = url.slice(0, 150) + (problem.kind === "blocked" ? "" : ` (${problem.detail})`);
    const hosts = groups.get(explain(url, problem)) ?? new Map<string, string>();
    groups.set(explain(url, problem), hosts.set(placeOf(url), text));
  }
  return [...groups].map(([cause, hosts]) => `${cause}: ${shortList([...hosts.values()])}.`);
}

/** The lines from the first error on, or else the last ones. */
function errorLines(output: string): string {
  const lines = stripVTControlCharacters(output.slice(-100_000))
    .split(/[\r\n]+/u)
    .map((line) => line.trim().slice(0, 300))
    .filter((line) => /\w/u.test(line) && !/^\W*(?:\w+ )?(?:warn|notice|error\W*$)/iu.test(line));
  const error = /(?:^|[\s[])(?:error[\s:\]]|ERR[_!]|fatal:|×)|\wError:|not found$|went wrong:$/iu;
  const first = lines.findIndex((line) => error.test(line));
  return (first < 0 ? lines.slice(-5) : lines.slice(first, first + 5)).join(" · ");
}
