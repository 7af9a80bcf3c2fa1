// How a rewrite keeps people's edits of a pull request's title and description.
import { hash } from "node:crypto";
import { compareLines } from "../../../core/patch/diff.ts";
import { redact } from "../../../engine/secrets.ts";
import { withTicksOf } from "../../../features/conventions/report.ts";
import { withoutBoxes, withoutTicks } from "../../../features/decisions/run/boxes.ts";

interface Description {
  readonly title: string;
  readonly body: string;
}

/** GitHub's limit. */
const bodyMax = 65_536;

/** The digests of the title and of each paragraph that Quorum wrote last. */
const stamp = /\n*<!-- quorum:wrote ([\da-f ]+) -->/u;

/** GitHub's editor changes line endings, and a tick is no change of the text. */
const digestOf = (text: string): string =>
  hash("sha256", redact(text).trim().replaceAll(/\[x\]/giu, "[ ]")).slice(0, 6);

const paragraphsOf = (body: string): readonly string[] =>
  body.replaceAll("\r\n", "\n").split("\n\n");

function withStamp(body: string, wanted: Description): string {
  const digests = [wanted.title, ...paragraphsOf(wanted.body)].map(digestOf);
  return `${body}\n\n<!-- quorum:wrote ${digests.join(" ")} -->`;
}

/** The description of a new pull request. */
export function stampedBody(wanted: Description): string {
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

/** `wanted`, with a person's title, their paragraphs, and without those that they removed. */
export function mergeDescriptions(there: Description, wanted: Description): Description {
  const [title, ...written] = stamp.exec(there.body)?.[1]?.split(" ") ?? [];
  if (title === undefined) {
    // An earlier version left no stamp. Without its summary, a person replaced the description.
    if (there.body.trim() !== "" && !there.body.includes("Machine-readable summary")) return there;
    return { title: wanted.title, body: withTicksOf(there.body, stampedBody(wanted)) };
  }
  const theirs = editsOf(written, paragraphsOf(there.body.replace(stamp, "")));
  const ours = editsOf(written, paragraphsOf(wanted.body));
  const paragraphs = theirs.flatMap(({ added, kept }, i) => [
    ...added.filter((one) => !ours[i]?.added.includes(one)),
    ...(ours[i]?.added ?? []),
    ...(kept.length > 0 ? (ours[i]?.kept ?? []) : []),
  ]);
  // The run knows which ticks on decisions count, so `wanted` has those.
  const body = withStamp(withTicksOf(withoutTicks(there.body), paragraphs.join("\n\n")), wanted);
  return {
    title: digestOf(there.title) === title ? wanted.title : there.title,
    body: body.length > bodyMax ? there.body : body,
  };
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
