// A repository's own linter for commit messages, and the truthful wordings that Quorum can offer it
// and the rulesets.
import type { Tree } from "../../tree.ts";
import { field, readJson, readText, shellWord } from "../../../languages/manifests.ts";
import { isCommitlintFile } from "./titles-and-scopes.ts";

/** Each reads a message from the file `$m`. */
const linters: readonly (readonly [string, string, (tree: Tree) => boolean])[] = [
  [
    "commitlint",
    '< "$m"',
    (tree) =>
      [...tree.keys()].some(isCommitlintFile) ||
      field(readJson(tree, "package.json"), "commitlint") !== undefined,
  ],
  ["gitlint", '--msg-filename "$m"', (tree) => readText(tree, ".gitlint") !== null],
  [
    "cz",
    'check --commit-msg-file "$m"',
    (tree) =>
      [...tree.keys()].some((path) => /^\.?cz\.(?:toml|json|yaml)$/u.test(path)) ||
      readText(tree, "pyproject.toml")?.includes("[tool.commitizen") === true,
  ],
];

const passedMark = "quorum: message passed";

/** Null without a linter. The command ends at the first message that it accepts. */
export function lintCommandFor(tree: Tree, messages: readonly string[]): string | null {
  const [program, options] = linters.find(([, , isUsed]) => isUsed(tree)) ?? [];
  if (!program) return null;
  const tries = messages.map(
    (message, n) =>
      `printf '%s\\n' ${shellWord(message)} > "$m"; ` +
      `if ${program} ${options} > /dev/null; then echo '${passedMark} ${n}'; exit; fi`,
  );
  const start = `PATH="$PWD/node_modules/.bin:$PATH"; command -v ${program} || exit; m=$(mktemp)`;
  return [start, ...tries].join("\n");
}

/** The index of the accepted message; 0 if the linter took none, or could not run. */
export const acceptedIn = (output: string): number =>
  Number(new RegExp(`^${passedMark} (\\d+)$`, "mu").exec(output)?.[1] ?? 0);

/**
 * The message, then others that say the same, the smallest change first. Its trailers stay last.
 * @param typed its subject with a conventional type.
 * @param references to the issue, such as `#7` and `SHOP-12`.
 */
export function wordingsOf(message: string, typed: string, references: readonly string[]) {
  const [own = "", ...rest] = message.split("\n\n");
  const [body, trailers] = [rest.slice(0, -1), rest.slice(-1)];
  const write = (subject: string, paragraphs = body) =>
    [subject, ...paragraphs, ...trailers].join("\n\n");
  const marks: readonly ((subject: string, reference: string) => string)[] = [
    (subject, one) => write(subject, [...body, `Refs: ${one}`]),
    (subject, one) => write(`${subject} (${one})`),
    (subject, one) => write(subject.replace(/^(\w+)(?:\([^)]*\))?(?=!?: )/u, `$1(${one})`)),
    (subject, one) => write(`${one}: ${subject}`),
    (subject, one) => write(`${one} ${subject}`),
    (subject, one) => write(`[${one}] ${subject}`),
  ];
  const short = (subject: string) => subject.replace(/^(.{20,50})(?: .*|$)/u, "$1");
  // Angular's rules refuse the `!`, and read the footer that says the same.
  const unmarked = own.replace(/^(\w+(?:\([^)]*\))?)!: /u, "$1: ");
  const subjects = [own, unmarked, typed, short(own), short(typed)];
  return [
    ...new Set([
      ...subjects.map((subject) => write(subject)),
      ...subjects.flatMap((subject) =>
        marks.flatMap((mark) => references.map((one) => mark(subject, one))),
      ),
    ]),
  ];
}

const tickets = /\b(?!(?:UTF|SHA|ISO|RFC|CVE|CWE|PEP|IEEE|AES|GH)-)[A-Z][A-Z\d]{1,9}-\d{1,7}\b/gu;

/** The keys of another tracker, such as `SHOP-12`, each once. */
export const ticketsIn = (text: string): readonly string[] => [...new Set(text.match(tickets))];
