// What a shell command runs: which scripts of the repository, and whether nothing else.
import { parseStoredPath, type Tree } from "../tree.ts";

const prefix = /^(?:\w+=\S* +)*(?:(?:uv|poetry|pipenv) run +|bundle exec +)?/u;
const interpreter = /^(?:(?:ba|da|z)?sh|node|python[\d.]*|ruby|perl|php)$/u;

/** The file that a single command executes, or gives to an interpreter. */
function scriptOf(command: string): string | null {
  const words = command.trim().replace(prefix, "").replace(/["']/gu, "").split(/\s+/u);
  const [program = "", ...rest] = words;
  if (!interpreter.test(program))
    return program.includes("/") ? program.replace(/^\.\//u, "") : null;
  // Other options may make the interpreter run something else, or edit the file.
  const harmless = program.endsWith("sh") ? /^-[eux]+$/u : /^-[uBw]$/u;
  const first = rest.find((word) => !harmless.test(word));
  return first === undefined || first.startsWith("-") ? null : first.replace(/^\.\//u, "");
}

/** The command may have changed its folder first, so the end of the path suffices. */
export const runsScript = (command: string, path: string): boolean =>
  command
    .split(/[;&|()\n]/u)
    .flatMap((one) => scriptOf(one) ?? [])
    .some((script) => `/${path}`.endsWith(`/${script}`));

const plainWords = /^[\w@:./ -]+$/u;
const tasks = [
  /^cd \S+$/u,
  /^(?:make|just|task|(?:bundle exec )?rake)(?: -C \S+)?(?: \w\S*)*$/u,
  /^(?:npm|pnpm|yarn|bun|composer) (?:run|test)(?: |$)/u,
  /^go generate(?: [\w.]\S*)*$/u,
];

/**
 * Whether a command only starts the repository's tasks and scripts, or stands in one of its files.
 * Any other, such as one with `sed` or a redirection, can write what its author pleases.
 */
export function isRepositoryCommand(command: string, tree: Tree): boolean {
  const isStated = (text: string) =>
    [...tree.values()].some(({ content }) => typeof content === "string" && content.includes(text));
  const isKnown = (part: string) => {
    const script = parseStoredPath(scriptOf(part) ?? "");
    const isScript = script !== null && tree.has(script);
    return plainWords.test(part) && (isScript || tasks.some((task) => task.test(part)));
  };
  return command.split("&&").every((part) => isKnown(part.trim()) || isStated(part.trim()));
}
