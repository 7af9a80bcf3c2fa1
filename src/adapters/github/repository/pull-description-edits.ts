// How a rewrite keeps people's edits of a pull request's title and description.
import { hash } from "node:crypto";
import { compareLines } from "../../../core/patch/diff.ts";
import { redact } from "../../../engine/secrets.ts";
import { withTicksOf } from "../../../core/conventions/report.ts";
import { withoutBoxes, withoutTicks } from "../../../core/decisions/run/boxes.ts";

interface Description {
  readonly title: string;
  readonly body: string;
}

/** GitHub's limit. */
const bodyMax = 65_536;

/** The digests of the title and of each paragraph that Quorum wrote last. */
const stamp = /\n*<!-- quorum:wrote ([\da-f ]+) -->/u;
/** The digests of the lines that Quorum ticked itself. */
const tickStamp = /<!-- quorum:ticked ([\da-f ]*)-->/u;
const task = /(?<=^[ \t]*(?:[-*+]|\d+\.) +)\[([ xX])\](.*)/gmu;

/** GitHub's editor changes line endings, and a tick is no change of the text. */
const digestOf = (text: string): string =>
  hash("sha256", text.trim().replaceAll(/\[x\]/giu, "[ ]")).slice(0, 6);

const paragraphsOf = (body: string): readonly string[] =>
  body.replaceAll("\r\n", "\n").split("\n\n");

const tasksIn = (body: string) =>
  [...withoutBoxes(body).matchAll(task)].map(([, mark, words = ""]) => ({
    id: digestOf(words),
    isTicked: mark !== " ",
  }));

function withStamp(body: string, wanted: Description): string {
  const digests = [wanted.title, ...paragraphsOf(wanted.body)].map(digestOf);
  const tasks = tasksIn(wanted.body);
  const ticked = tasks.flatMap(({ id, isTicked }) => (isTicked ? `${id} ` : [])).join("");
  const ticks = tasks[0] ? `<!-- quorum:ticked ${ticked}-->` : "";
  return `${body}\n\n<!-- quorum:wrote ${digests.join(" ")} -->${ticks}`;
}

/** A box that a person has ticked or unticked stays so. The run knows the ticks on decisions. */
function keepTicks(old: string, body: string): string {
  const own = tickStamp.exec(old)?.[1];
  if (own === undefined) return withTicksOf(withoutTicks(old), body);
  const changed = tasksIn(old).filter(({ id, isTicked }) => isTicked !== own.includes(id));
  return body.replace(task, (line, _mark, words: string) => {
    const theirs = changed.find(({ id }) => id === digestOf(words));
    return theirs ? `[${theirs.isTicked ? "x" : " "}]${words}` : line;
  });
}

const redacted = ({ title, body }: Description): Description => ({
  title: redact(title),
  body: redact(body),
});

/** The description of a new pull request. */
export function stampedBody(own: Description): string {
  const wanted = redacted(own);
  const body = withStamp(wanted.body, wanted);
  return body.length > bodyMax ? wanted.body : body;
}

/** Without the boxes of decisions. The stamp follows, so that this counts as no person's edit. */
export function dropBoxes(body: string): string {
  const digests = new Map(
    paragraphsOf(body).map((one) => [digestOf(one), digestOf(withoutBoxes(one))]),
  );
  return withoutBoxes(body).replace(stamp, (old) =>
    old.replace(/[\da-f]{6}/gu, (one) => digests.get(one) ?? one),
  );
}

export const hasOwnTitle = ({ title, body }: Description): boolean =>
  stamp.exec(body)?.[1]?.startsWith(digestOf(title)) === true;

/** `own`, redacted, with a person's title and paragraphs, and without those they removed. */
export function mergeDescriptions(there: Description, own: Description): Description {
  const wanted = redacted(own);
  const [title, ...written] = stamp.exec(there.body)?.[1]?.split(" ") ?? [];
  if (title === undefined) {
    // With neither a stamp nor Quorum's summary, the description is a person's.
    if (there.body.trim() !== "" && !there.body.includes("Machine-readable summary")) return there;
    return { title: wanted.title, body: withTicksOf(there.body, stampedBody(wanted)) };
  }
  const bare = there.body.replace(tickStamp, "").replace(stamp, "");
  const [theirs, ours] = [bare, wanted.body].map((one) => editsOf(written, paragraphsOf(one)));
  const paragraphs = mergeEdits(theirs ?? [], ours ?? []);
  const body = withStamp(keepTicks(there.body, paragraphs.join("\n\n")), wanted);
  return {
    title: digestOf(there.title) === title ? wanted.title : there.title,
    body: body.length > bodyMax ? there.body : body,
  };
}

const outdatedNote =
  "> **Note:** The text above was edited by hand before a later change, and may be outdated.";

type Edits = ReturnType<typeof editsOf>;

/** Where both have changed a paragraph, the person's version stays, and a note says which holds. */
function mergeEdits(theirs: Edits, ours: Edits): readonly string[] {
  const merged: string[] = [];
  let from = 0;
  for (const [i, { kept }] of theirs.entries()) {
    const stays = kept[0] === undefined ? [] : (ours[i]?.kept ?? []);
    if (stays.length === 0 && i < theirs.length - 1) continue;
    const [manual, own] = [theirs.slice(from, i + 1), ours.slice(from, i + 1)];
    const fresh = own.flatMap(({ added }) => added);
    const edited = manual.map(({ added }) => added.filter((one) => !fresh.includes(one)));
    const isClash = manual.slice(0, -1).some((one, n) => !one.kept[0] && !own[n]?.kept[0]);
    const before = edited.flat().filter((one) => !one.startsWith(outdatedNote));
    merged.push(
      ...(isClash && before[0]
        ? [...before, outdatedNote + (fresh[0] ? " The text below holds." : ""), ...fresh]
        : edited.flatMap((some, n) => [...some, ...(own[n]?.added ?? [])])),
      ...stays,
    );
    from = i + 1;
  }
  return merged;
}

/** For each written paragraph, and for the end: what was added before it, and itself if kept. */
function editsOf(written: readonly string[], paragraphs: readonly string[]) {
  const places = [...written, ""].map(() => ({ added: Array<string>(), kept: Array<string>() }));
  let [place, next] = [0, 0];
  for (const { sign } of compareLines(written, paragraphs.map(digestOf))) {
    if (sign !== "-") places[place]?.[sign === "+" ? "added" : "kept"].push(paragraphs[next] ?? "");
    if (sign !== "-") next += 1;
    if (sign !== "+") place += 1;
  }
  return places;
}
