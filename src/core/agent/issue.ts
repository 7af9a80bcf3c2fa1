// The issue as agents are shown it: sanitised, as data.
import { issueText as shown, type IssueWords } from "../brief/issue.ts";
import { guidesIn } from "../context/guides.ts";
import type { Tree } from "../tree.ts";
import type { Datum } from "./envelope.ts";

export type IssueText = IssueWords;

/** The title, and the body with the comments. */
export function issueData(issue: IssueText): readonly Datum[] {
  const [title = "", , ...lines] = shown(issue).split("\n");
  return [
    ["issue title", title],
    ["issue text", lines],
  ];
}

/** What the repository's own guides say, at most 600 tokens of it. */
export const guideData = (tree: Tree): readonly Datum[] =>
  guidesIn(tree).map(({ path, lines }) => [`the repository's guide ${path}`, lines]);

/** The text that quotes must occur in: title, body and comments, whole. */
export const issueText = ({ title, body, comments = [] }: IssueText): string =>
  [title, body, ...comments.map((one) => one.body)].join("\n\n");
