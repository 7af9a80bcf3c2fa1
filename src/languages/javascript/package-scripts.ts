// Follows a script through the scripts that it calls, and says what each of its commands is for.
import { callsOf, type Call } from "./calls.ts";
import { commandsOf, textOf, type Command } from "./commands.ts";
import { programOf, withReport } from "./reporting.ts";
import type { Package, Workspace } from "./workspace.ts";

export interface Step {
  /** A check is a linter, formatter, type check or audit: no test depends on it. */
  readonly kind: "runner" | "check" | "other";
  readonly folder: string;
  /** For a runner, with the options for its report. */
  readonly text: string;
  /** As the script has it. */
  readonly shown: string;
}

const checkPrograms = new Set(
  `eslint oxlint tslint jshint xo standard semistandard ts-standard biome prettier oxfmt dprint
  stylelint markdownlint remark evalmd eclint cspell tsd tstyche dtslint attw publint knip flow
  size-limit codecov coveralls audit husky simple-git-hooks lefthook`.split(/\s+/u),
);
const checkScripts = /lint|format|prettier|spell|audit|type-?check|^check\b|^test\Wtypes?$/u;

/** Scripts that one command may lead to; they can call each other without end. */
const callsMax = 1000;

interface Scope {
  readonly owner: Package;
  /** Shell text that applies to every command: variables, `export` and `cd`. */
  readonly context: string;
  /** The calls that led here. */
  readonly above: readonly Call[];
}

/** The steps of a command at the top of the repository, in order. */
export function stepsOf(command: string, { root, members }: Workspace): readonly Step[] {
  let callsLeft = callsMax;

  function ofScript(script: string, scope: Scope): readonly Step[] {
    let { context } = scope;
    return commandsOf(script).flatMap((one) => {
      if (!/^(?:cd|export|set|unset|\.|)$/u.test(one.words[0] ?? "")) {
        return ofCommand(one, { ...scope, context });
      }
      context += `${textOf(one)} && `;
      return [];
    });
  }

  function ofCall(call: Call, { context, above }: Scope): readonly Step[] {
    const { owner, script, args } = call;
    const isLoop = above.some((one) => one.owner === owner && one.script === script);
    if (isLoop || above.length > 20 || --callsLeft < 0) return [];
    const text = (name: string): string => owner.scripts.get(name) ?? "";
    return [text(`pre${script}`), [text(script), ...args].join(" "), text(`post${script}`)]
      .flatMap((one) => ofScript(one, { owner, context, above: [...above, call] }))
      .map((one) =>
        one.kind === "other" && checkScripts.test(script) ? { ...one, kind: "check" } : one,
      );
  }

  function ofCommand(one: Command, scope: Scope): readonly Step[] {
    const { owner, context } = scope;
    const step = (kind: Step["kind"], written: Command): readonly Step[] => [
      { kind, folder: owner.folder, text: context + textOf(written), shown: one.words.join(" ") },
    ];
    const words = withoutLauncher(one.words, owner);
    const calls = /(?:^| )cd /u.test(context) ? [] : callsOf(words, owner, members);
    if (calls.length > 0) {
      const variables = one.prefix.filter((word) => word.includes("=")).join(" ");
      const inner = { ...scope, context: context + (variables && `export ${variables} && `) };
      const steps = calls.flatMap((call) => ofCall(call, inner));
      const has = (kind: Step["kind"]): boolean => steps.some((found) => found.kind === kind);
      // A build stays with its manager, which knows the order of packages and sets variables.
      const isSplit = has("check") && calls.every((call) => call.owner === owner);
      return has("runner") || !has("other") || isSplit ? steps : step("other", one);
    }
    const reporting = withReport(words, [owner, root]);
    if (reporting !== null) return step("runner", { ...one, words: reporting, rest: [] });
    const isCheck =
      checkPrograms.has(programOf(words[0] ?? "")) ||
      /^(?:c8|nyc|tap) report\b/u.test(words.join(" ")) ||
      words.some((word) => /^(?:--noEmit|audit|check-coverage)$/u.test(word));
    return step(isCheck ? "check" : "other", one);
  }

  return ofScript(command, { owner: root, context: "", above: [] });
}

/** `npx jest` and `yarn jest` as `jest`; `c8 npm run unit` as `npm run unit`. */
function withoutLauncher(words: readonly string[], owner: Package): readonly string[] {
  const [first = "", second = ""] = words;
  const from = (start: number): readonly string[] =>
    words.slice(words.findIndex((word, i) => i >= start && !word.startsWith("-")));
  const manager = words.findIndex((word) => /^(?:npm|pnpm|yarn)$/u.test(word));
  if (/^(?:c8|nyc)$/u.test(first) && manager > 0) return words.slice(manager);
  if (first === "npx" || (first === "bunx" && second !== "--bun")) return from(1);
  if (manager !== 0) return words;
  if (second === "exec") return from(2);
  const isOwnVerb = first === "npm" || /^(?:-|run$|workspaces?$)/u.test(second);
  return isOwnVerb || owner.scripts.has(second) ? words : from(1);
}
