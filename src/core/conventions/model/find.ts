// Finds a repository's conventions in its files and its latest commits. The settings override them.
import type { Config } from "../../config/settings.ts";
import { sanitizePlain } from "../../text/sanitize.ts";
import type { Tree } from "../../tree.ts";
import { hasFile, readText } from "../../../languages/manifests.ts";
import { changelogIn } from "./changelog.ts";
import {
  commitsByPeople,
  commitsMin,
  templateCharsMax,
  titleFormOf,
  usualIssueMark,
  wantsReferences,
  workflowsIn,
  type Conventions,
  type PastCommit,
} from "./titles-and-scopes.ts";

type Settings = NonNullable<Config["conventions"]>;

/** All but the accounts, which only the repository's host knows. */
export function conventionsIn(tree: Tree, history: readonly PastCommit[], settings: Settings = {}) {
  const titles = titleFormOf(tree, history, settings.titles);
  const demanded = wantsReferences(tree) ? " (#N)" : undefined;
  const issueMark = settings.titles === "plain" ? undefined : (usualIssueMark(history) ?? demanded);
  const templates = settings.template === false ? [] : templatesIn(tree, settings.template);
  const changelog = settings.changelog === false ? null : changelogIn(tree, guidesOf(tree));
  const found: Conventions = {
    ...(titles && { titles }),
    pastesTitles: pastesTitles(tree),
    ...(issueMark && { issueMark }),
    ...(templates.length > 0 && { templates }),
    ...(changelog && { changelog }),
    ...(settings.docs !== false && { docs: true }),
  };
  return { found, needsSignOff: settings.signOff ?? asksSignOff(tree, history) };
}

/**
 * `Name <address>` with the address that GitHub links to an account, whatever its settings.
 * @param url the repository's web address.
 */
export function noreplyAddress({ id, login }: { id: number; login: string }, url = ""): string {
  const host = /^https?:\/\/([\w.-]+)/u.exec(url)?.[1] ?? "";
  // An IP address or a bare name is a proxy, and no mail domain.
  const domain = /\.[a-z]+$/iu.test(host) ? host.replace(/^.*\.(?=ghe\.com$)/u, "") : "github.com";
  return `${login} <${id}+${login}@users.noreply.${domain}>`;
}

const guide = /^(?:\.github\/|docs\/)?(?:contributing|agents|pull_request_template)(?:\.\w+)?$/iu;

const guidesOf = (tree: Tree): string =>
  [...tree.keys()]
    .filter((path) => guide.test(path))
    .map((path) => readText(tree, path)?.slice(0, 64_000) ?? "")
    .join("\n");

const titleExpression = /\$\{\{.{0,300}?(?:title|message|msg|subject|toJSON\(\s*github)/iu;
/** Its steps cannot be read here. */
const foreignWorkflow = /\buses:.{1,300}\.ya?ml@/u;

/** A variable or an input can end in a script too, so only conditions and names count as safe. */
const pastesTitles = (tree: Tree): boolean =>
  [...tree.keys()]
    .filter((path) => /\.ya?ml$/u.test(path) && /^\.github\/|\baction\.ya?ml$/u.test(path))
    .flatMap(
      (path) =>
        readText(tree, path)
          ?.replace(/\$\{\{\s+/gu, "$${{ ")
          .split("\n") ?? [],
    )
    .filter((line) => !/^[ -]*(?:if|name|run-name):/u.test(line))
    .some((line) => titleExpression.test(line) || foreignWorkflow.test(line));

const signOffRule =
  /Signed-off-by|--signoff|git commit -s\b|sign[ -]off (?:on )?(?:your|all|each)/iu;
const dcoCheck = /^[ -]*(?:uses|run): .*(?:\bdco\b|signed-off-by)/imu;

function asksSignOff(tree: Tree, history: readonly PastCommit[]): boolean {
  const commits = commitsByPeople(history);
  const signed = commits.filter(({ message }) => /^Signed-off-by: /mu.test(message)).length;
  return (
    (signed >= commitsMin && signed * 2 > commits.length) ||
    [".github/dco.yml", "DCO", "DCO.md"].some((path) => hasFile(tree, path)) ||
    workflowsIn(tree).some((text) => dcoCheck.test(text)) ||
    signOffRule.test(guidesOf(tree))
  );
}

const template = /^(\.github\/|docs\/)?pull_request_template(?:\.md|\.txt|(\/[^/]+\.md))?$/iu;
/** Of a folder's templates, those for other work than a change of code. */
const specialTemplate = /release|backport|hotfix|translat|security|depend|revert/iu;

/** One file, or those of a folder. Source: GitHub docs, "Creating a pull request template". */
function templatesIn(tree: Tree, chosen: string | undefined) {
  const place = (path: string) => (/^\.github/iu.test(path) ? 0 : /^docs/iu.test(path) ? 2 : 1);
  const all = [...tree.keys()]
    .filter((path) => template.test(path))
    .toSorted((a, b) => place(a) - place(b) || (a < b ? -1 : 1));
  const only = chosen ?? all.find((path) => template.exec(path)?.[2] === undefined);
  const paths = only === undefined ? all.filter((path) => !specialTemplate.test(path)) : [only];
  return paths.slice(0, 5).flatMap((path) => {
    const text = sanitizePlain(readText(tree, path) ?? "")
      .replace(/<!--[^]*?(?:-->|$)/gu, "")
      .replace(/^---\n(?:\w+:.*\n)+---\n/u, "")
      .trim();
    const name = path.split("/").at(-1) ?? "";
    return text === "" || text.length > templateCharsMax ? [] : [{ name, text }];
  });
}
