// A thread as Markdown, in the order and with the details that a maintainer sees.
import { dayAt } from "./calendar.ts";
import { needsIn, type Post, type Thread } from "./threads.ts";

const when = (at: number): string =>
  `day ${Math.floor(dayAt(at))}, ${new Date(at).toISOString().slice(11, 16)}`;

export function threadMarkdown(thread: Thread): string {
  const { title, number, by, at, body, closedAt, pull, posts, events } = thread;
  const state = pull?.isMerged ? "merged" : closedAt === null ? "open" : "closed";
  const timeline = [
    ...events.map((one) => ({ at: one.at, text: `_${one.by} ${one.what} · ${when(one.at)}_` })),
    ...posts.map((one) => ({ at: one.at, text: postMarkdown(one) })),
  ].toSorted((a, b) => a.at - b.at);
  const checks = pull?.checks.map((one) => `- ${one.name}: ${one.result} (${one.title})`) ?? [];
  return `${[
    `# ${title} #${number}`,
    pull ? `${state}${pull.isDraft ? " draft" : ""} · ${pull.head} into ${pull.base}` : state,
    `### ${by} · ${when(at)}`,
    body,
    ...timeline.map(({ text }) => text),
    ...(pull ? ["### Checks", checks.join("\n")] : []),
  ].join("\n\n")}\n`;
}

function postMarkdown({ by, at, body, review, revisions, reactions }: Post): string {
  const heading = [by, when(at), ...(review ? [review] : []), ...reactions].join(" · ");
  const history = revisions.map((one) => `- ${when(one.at)}: ${gistOf(one.body)}`).join("\n");
  const edits = `<details><summary>Edit history</summary>\n\n${history}\n\n</details>`;
  return [`### ${heading}`, body, ...(revisions.length > 1 ? [edits] : [])].join("\n\n");
}

/** The first two paragraphs and what is asked of people, in one line. */
function gistOf(body: string): string {
  const paragraphs = body
    .replace(/<!--.*?-->/gu, "")
    .trim()
    .split("\n\n");
  return [...paragraphs.slice(0, 2), needsIn(body)].join(" ").replaceAll("\n", " ").trim();
}
