// Settings in words: the check on a pull request that changes them, and the reply to `/quorum
// config`.
import type { Settings } from "../config/account-presets.ts";
import type { InvalidSettings } from "../config/file.ts";
import { defaultConfig } from "../config/settings.ts";
import type { Result } from "../kernel.ts";
import { code, fenced, flat, folded, noteMarkdown } from "./markdown.ts";

type ParsedSettings = Result<Settings, InvalidSettings>;

const sharedUnreadNote =
  "Shared settings are not read for a pull request from a fork, and may also apply.";

/**
 * @param notes about changed files that are meant as settings and will not be read.
 * @param isAlone the account's shared settings were not read.
 */
export function settingsReport(
  results: readonly ParsedSettings[],
  notes: readonly string[],
  isAlone: boolean,
) {
  const mistakes = results.flatMap((one) => (one.ok ? [] : one.error.mistakes));
  const summary = [
    ...notes.map(noteMarkdown),
    ...results.map(resultMarkdown),
    ...(isAlone ? [sharedUnreadNote] : []),
  ].join("\n\n");
  if (mistakes.length === 0 && notes.length > 0) {
    return { conclusion: "neutral", title: "A settings file will not be read", summary } as const;
  }
  if (mistakes.length === 0) {
    return { conclusion: "success", title: "The settings are valid", summary } as const;
  }
  const count = mistakes.length === 1 ? "a mistake" : `${mistakes.length} mistakes`;
  return {
    conclusion: "failure",
    title: `The settings have ${count}`,
    summary: `${summary}\n\nIf this is merged, Quorum starts no run until they are corrected.`,
  } as const;
}

/** Keys and values of the file are quoted in the mistakes. */
export const mistakeList = (mistakes: readonly string[]): string =>
  fenced(mistakes.slice(0, 20).map(bullet).join("\n"), 8000, "text");

const bullet = (mistake: string): string => `- ${flat(mistake, 300)}`;

const pathMarkdown = (path: string): string =>
  `\`${path.replace(/[^\w.:/-]/g, "?").slice(0, 120)}\``;

function resultMarkdown(result: ParsedSettings): string {
  if (!result.ok)
    return `${pathMarkdown(result.error.path)}:\n\n${mistakeList(result.error.mistakes)}`;
  const { sources } = result.value;
  const from = sources.map(pathMarkdown).join(" on top of ") || "the default settings";
  return `Once this is merged, new runs use ${from}.`;
}

const charsMax = 12_000;

/**
 * The reply to `/quorum config`: the settings that a new run would get, and where they come from.
 */
export function settingsInEffect({ config, sources, notes = [] }: Settings): string {
  const [all, usual] = [linesOf(config), linesOf(defaultConfig)];
  const changed = all.filter((line) => !usual.includes(line));
  const list = (lines: readonly string[]): string => fenced(lines.join("\n"), charsMax, "yaml");
  const origin =
    sources.length === 0
      ? "There is no `.github/quorum.yml` on the default branch, so the defaults apply."
      : `The settings come from ${sources.map((path) => code(path)).join(", which overrides ")}.`;
  return [
    `${origin} A run in progress keeps the settings that it started with.`,
    ...notes.map(noteMarkdown),
    ...(changed.length > 0 ? ["These differ from the defaults:", list(changed)] : []),
    folded("All settings", list(all)),
  ].join("\n\n");
}

/** Such as `vote.lead: 5`. */
function linesOf(group: object, prefix = ""): readonly string[] {
  return Object.entries(group).flatMap(([name, value]: [string, unknown]) => {
    const key = prefix + name;
    if (value === undefined) return [];
    const isGroup = typeof value === "object" && value !== null && !Array.isArray(value);
    return isGroup ? linesOf(value, `${key}.`) : `${key}: ${JSON.stringify(value)}`;
  });
}
