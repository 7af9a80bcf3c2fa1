// The form of a repository's titles, from its commitlint rules and its latest commits.
import { field, readJson, readText, readYaml, stringsOf } from "../../../languages/manifests.ts";
import type { Tree } from "../../../core/tree.ts";
import { word, type PastCommit, type TitleForm } from "./conventions.ts";

const standardTypes = "build chore ci docs feat fix perf refactor revert style test".split(" ");
const prefixed = /^([\w./-]+)(?:\(([^)]*)\))?!?: +(\S.*)$/u;
/** Fewer commits show no habit. */
export const commitsMin = 3;
const recentMax = 50;

/** Bots, merges and releases have forms of their own. */
export const byPeople = (history: readonly PastCommit[]): readonly PastCommit[] =>
  history
    .filter(({ isMerge, author }) => !isMerge && !/\[bot\]$|\bbot$/iu.test(author))
    .filter(({ message }) => !/^(?:Revert "|Merge |Initial commit|v?\d+\.\d+\S*$)/u.test(message))
    .slice(0, recentMax);

/** The type, scope and subject of a title in the form of Conventional Commits. */
export function conventionalParts(title: string, types: readonly string[] = []) {
  const [, type = "", scope = "", subject = ""] = prefixed.exec(title) ?? [];
  const isKnown = standardTypes.includes(type.toLowerCase()) || types.includes(type);
  return isKnown ? { type, scope, subject } : null;
}

/** @param chosen by the settings. @returns null where titles are plain sentences. */
export function titleFormOf(
  tree: Tree,
  history: readonly PastCommit[],
  chosen?: TitleForm["form"] | "plain",
): TitleForm | null {
  const titles = byPeople(history).map(({ message }) =>
    (message.split(/\r?\n/u, 1)[0] ?? "").replace(/ \(#\d+\)$/u, ""),
  );
  const isMost = (count: number) => count >= commitsMin && count * 2 > titles.length;
  const lint = commitlintIn(tree);
  const typed = titles.flatMap((title) => conventionalParts(title, lint?.types) ?? []);
  const areas = titles.flatMap((title) => {
    const [, scope = "", , subject = ""] = prefixed.exec(title) ?? [];
    return scope === "" || conventionalParts(title) ? [] : [{ type: "", scope, subject }];
  });
  const isTyped = lint !== null || isMost(typed.length) || checksTitles(tree);
  const form = chosen ?? (isTyped ? "conventional" : isMost(areas.length) ? "area" : "plain");
  if (form === "plain") return null;
  const parts = form === "area" ? areas : typed;
  const mostly = (is: (one: (typeof parts)[number]) => boolean, share = 0.5): boolean =>
    parts.filter(is).length > parts.length * share;
  const longest = Math.max(72, ...titles.map(({ length }) => length));
  const habit: TitleForm = {
    form,
    types: mostly(({ type }) => /^[A-Z]/u.test(type)) ? standardTypes.map(capitalize) : [],
    scopes: byFrequency(parts.flatMap(({ scope }) => scope.split(/, ?/u))),
    scoping: form === "area" || mostly(({ scope }) => scope !== "", 0.9) ? "always" : "known",
    capitalized: mostly(({ subject }) => /^[A-Z][a-z]/u.test(subject)),
    lengthMax: Math.min(100, longest),
  };
  return form === "conventional" ? { ...habit, ...lint } : habit;
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const byFrequency = (all: readonly string[]): readonly string[] =>
  [...Map.groupBy(usable(all), (one) => one)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([one]) => one);

const usable = (all: readonly string[]) => all.filter((one) => word.test(one)).slice(0, 100);

/** The texts of the repository's workflows. */
export const workflowsIn = (tree: Tree): readonly string[] =>
  [...tree.keys()]
    .filter((path) => /^\.github\/workflows\/[^/]+\.ya?ml$/u.test(path))
    .map((path) => readText(tree, path) ?? "");

const checksTitles = (tree: Tree): boolean =>
  workflowsIn(tree).some((text) => /^[ -]*uses: *\S*action-semantic-pull-request@/mu.test(text));

const lintFile = /^(?:\.commitlintrc(?:\.\w+)?|commitlint\.config\.\w+)$/u;

/** A configuration that is a program is not run: only its literal rules are read. */
function commitlintIn(tree: Tree): Partial<TitleForm> | null {
  const path = [...tree.keys()].find((one) => lintFile.test(one));
  const isProgram = path !== undefined && /\.[cm]?[jt]s$/u.test(path);
  const data = path ? readYaml(tree, path) : field(readJson(tree, "package.json"), "commitlint");
  const text = (isProgram ? readText(tree, path) : JSON.stringify(data)) ?? "";
  const rule = (name: string, when = "always"): string | undefined =>
    new RegExp(
      String.raw`${name}["']\s*:\s*\[\s*(?:2|[\w.]+Error)\s*,\s*["']${when}["']\s*,?\s*([^\]]*)`,
      "u",
    ).exec(text)?.[1];
  const listed = (name: string): readonly string[] =>
    usable(stringsOf(rule(name)?.match(/(?<=["'])[^"',\s]+(?=["'])/gu)));
  const [types, scopes] = [listed("type-enum"), listed("scope-enum")];
  if (types.length === 0 && !/config-(?:conventional|angular)/u.test(text)) return null;
  const length = Number.parseInt(rule("header-max-length") ?? "", 10);
  const usual = text.includes("config-angular") ? 72 : 100;
  return {
    types,
    ...(rule("scope-empty", "never") !== undefined && { scoping: "always" }),
    ...(scopes.length > 0 && { scopes, scoping: "listed" }),
    ...(!/subject-case["']\s*:\s*\[\s*0/u.test(text) && {
      capitalized: listed("subject-case").join() === "sentence-case",
    }),
    lengthMax: Math.max(30, Math.min(120, length || usual)),
  };
}
