// People's edits of a pull request's title and description: who made them, and how a rewrite keeps
// them.
import { hash } from "node:crypto";
import { z } from "zod";
import { compareLines } from "../../../core/patch/diff.ts";
import { redact } from "../../../engine/secrets.ts";
import { withTicksOf } from "../../../features/conventions/report.ts";
import { withoutBoxes, withoutTicks } from "../../../features/decisions/run/boxes.ts";
import type { GraphqlClient } from "./pull-record.ts";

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

const versionShape = z.object({
  editedAt: z.string(),
  /** Despite its name, the whole text after the edit. Null if somebody deleted that version. */
  diff: z.string().nullable(),
  /** Only a person has the id. */
  editor: z.object({ login: z.string(), databaseId: z.number().nullish() }).nullable(),
});

/** Oldest first. Empty where GitHub rejects the query. Throws OutsideError. */
export async function readDescriptions(graph: GraphqlClient, number: number) {
  const edits = z.object({ nodes: z.array(versionShape.nullable()) }).nullable();
  const found = await graph.read({
    doing: `reading who edited #${number}`,
    fields:
      "pullRequest(number: $number) { userContentEdits(first: 50) " +
      "{ nodes { editedAt diff editor { __typename login ... on User { databaseId } } } } }",
    variables: { number },
    shape: z.object({ pullRequest: z.object({ userContentEdits: edits }).nullable() }),
  });
  const nodes = found.ok ? (found.value.pullRequest?.userContentEdits?.nodes ?? []) : [];
  const versions = nodes.toReversed().map((one) => {
    const { databaseId: id, login = "" } = one?.editor ?? {};
    return {
      by: id ? { id, login } : null,
      at: Date.parse(one?.editedAt ?? ""),
      body: one?.diff ?? "",
    };
  });
  // With a gap or in another order, one person's tick could be taken for another's.
  return versions.every(({ at }, i) => at >= (versions[i - 1]?.at ?? 0)) ? versions : [];
}
