// What `run --issue` names: one issue, or a series of issue files that is worked through as a
// backlog.
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { many } from "../core/report/numbers.ts";
import type { Sources } from "../engine/ports.ts";
import { backlogIssuesMax, type Backlog, type BacklogIssue } from "../features/backlog/model.ts";
import { readMaterial } from "../features/linked-material/engine.ts";
import { issueIn, issueOf, withTitle, type splitIssue } from "./issue-file.ts";
import { Misuse, Refusal, textsOf, type OptionValues } from "./verb.ts";

interface IssueFile {
  readonly file: string;
  readonly issue: ReturnType<typeof splitIssue>;
}

/** With parts, its own issue is their parent. */
export interface IssueSeries extends IssueFile {
  readonly parts: readonly IssueFile[];
}

/** `2.md` comes before `10.md`. */
const naturalOrder = new Intl.Collator("en", { numeric: true });

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
const isReadme = (file: string): boolean => basename(file).toLowerCase() === "readme.md";

function filesIn(folder: string): readonly string[] {
  const files = namesIn(folder)
    .filter((name) => /^[^.].*\.(?:md|markdown)$/iu.test(name))
    .toSorted(naturalOrder.compare)
    .map((name) => join(folder, name))
    .filter((path) => !isFolder(path));
  if (!files.every(isReadme)) return files;
  throw new Refusal(`${folder} holds no issue. Write each into a file NAME.md there.`);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    throw new Refusal(`${folder} cannot be read (${String(error)}). Nothing was started.`);
  }
}

/** Throws Refusal, so that a bad file is found before any issue is paid for. */
export function seriesOf(values: OptionValues): IssueSeries {
  const files = textsOf(values, "issue").flatMap((path) => (isFolder(path) ? filesIn(path) : path));
  const [first = ""] = files;
  if (files.length < 2) return { file: first, issue: issueOf({ issue: files[0] }), parts: [] };
  // Issues in folders of their own may all have that name.
  const parent = files.filter(isReadme).length === 1 ? files.find(isReadme) : undefined;
  const listed = files.filter((file) => file !== parent);
  if (listed.length > backlogIssuesMax) {
    const limit = `one run takes at most ${backlogIssuesMax}. Divide them among several runs`;
    throw new Misuse(`--issue names ${listed.length} issues, and ${limit}.`);
  }
  const paths = listed.map((file) => resolve(file));
  const repeated = listed.find((file, i) => paths.indexOf(resolve(file)) < i);
  if (repeated) throw new Misuse(`--issue names ${repeated} twice; give it once.`);
  const title = `A series of ${many(listed.length, "issue")}`;
  return {
    file: parent ?? first,
    issue: parent ? issueIn(parent) : { title, body: "" },
    parts: listed.map((file) => ({ file, issue: issueIn(file) })),
  };
}

/** One project serves the whole series, so all its texts choose it together. */
export const joinIssues = (
  { title, body }: IssueFile["issue"],
  parts: readonly Pick<IssueFile, "issue">[],
) => ({
  title,
  body: [body, ...parts.flatMap(({ issue }) => [issue.title, issue.body])].join("\n"),
});

export const seriesLines = ({ parts }: IssueSeries): readonly string[] =>
  parts.map(({ file, issue }, i) => `#${i + 1} is ${basename(file)}: ${withTitle(issue).title}`);

/** Files state no dependencies, so each issue needs the one before it. Null for a single issue. */
export async function backlogOf(
  { parts }: IssueSeries,
  sourcesOf: (file: string) => Sources,
): Promise<Backlog | null> {
  const [issues, trust] = [[] as BacklogIssue[], { author: null, until: Infinity }];
  for (const [i, part] of parts.entries()) {
    const issue = withTitle(part.issue);
    const material = await readMaterial({ number: null, ...issue }, sourcesOf(part.file), trust);
    issues.push({ issue: { number: i + 1, ...issue }, needs: i > 0 ? [i] : [], ...material });
  }
  return issues.length > 0 ? { issues, leftOut: [] } : null;
}
