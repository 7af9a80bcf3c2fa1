// Recognizes commands that run package scripts: package managers, task runners, npm-run-all.
import { takeOptions, unquoted } from "./commands.ts";
import { isSelected, matchesParts, type Package } from "./workspace.ts";

export interface Call {
  readonly owner: Package;
  readonly script: string;
  /** Appended to the script. */
  readonly args: readonly string[];
}

const filters =
  /^(?:--filter|-F|--workspace|--scope|--include|--prefix|--cwd|--dir|-C|workspace)$/u;
const recursive = /^(?:-r|--recursive|-ws|--ws|--workspaces|workspaces|run-many)$/u;
const verbs = /^(?:-.*|\d+|run|run-script|run-many|workspaces|foreach)$/u;

/** The scripts that a command of `owner` runs, in order; none for any other command. */
export function callsOf(
  words: readonly string[],
  owner: Package,
  members: readonly Package[],
): readonly Call[] {
  const [program = "", ...args] = words;
  if (/^(?:run-[sp]|npm-run-all2?|concurrently)$/u.test(program)) return listed(args, owner);
  const isTaskRunner = /^(?:turbo|lerna|nx)$/u.test(program);
  // These are Bun's own test runner and bundler, whatever scripts there are.
  const isBun = program === "bun" && !/^(?:test|build)$/u.test(args[0] ?? "");
  const isManager = isBun || /^(?:npm|pnpm|yarn)$/u.test(program);
  if (!isTaskRunner && !isManager && !(program === "node" && args[0] === "--run")) return [];
  const end = [...args, "--"].indexOf("--");
  const own = args.slice(0, end).map((one) => (program === "npm" && one === "-w" ? "-F" : one));
  const { values, others } = takeOptions(own, filters);
  const names = others.filter((one) => !verbs.test(one));
  // npm keeps the options before `--` for itself.
  const after = others
    .slice(others.indexOf(names[0] ?? "") + 1)
    .filter((one) => !isTaskRunner && !(program === "npm" && one.startsWith("-")));
  const patterns = values.every((one) => one.startsWith("!")) ? ["**", ...values] : values;
  const owners =
    isTaskRunner || values.length > 0 || others.some((one) => recursive.test(one))
      ? members.filter(({ name, folder }) => isSelected(patterns, [name, folder]))
      : [owner];
  return (isTaskRunner ? names : names.slice(0, 1))
    .map(unquoted)
    .flatMap((script) =>
      owners
        .filter(({ scripts }) => scripts.has(script))
        .map((one) => ({ owner: one, script, args: [...after, ...args.slice(end + 1)] })),
    );
}

function listed(args: readonly string[], owner: Package): readonly Call[] {
  return args.flatMap((word) => {
    const pattern = unquoted(word).replace(/^(?:npm|pnpm|yarn|bun)(?::| run | )/u, "");
    return [...owner.scripts.keys()]
      .filter((script) => matchesParts(pattern.split(":"), script.split(":")))
      .map((script) => ({ owner, script, args: [] }));
  });
}
