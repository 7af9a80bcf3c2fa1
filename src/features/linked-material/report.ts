// Tells people which of the things that their issue refers to reached the agents, and which not.
import { code, fitLines, flat, neutral, titledList } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnreadReference } from "./model/material.ts";

/** A child run works from the same material, so it tells only what went missing since. */
function accountOf({ started: { material, parent }, features }: Run) {
  const { texts = [], images = [], unread = [], moreUnread = 0 } = material ?? {};
  const { models = [], lost = [] } = features.linkedMaterial?.unseenImages ?? {};
  const refused = `the server of ${models.join(" and of ")} refused the request with the images`;
  const unseen = images.flatMap(({ name, sha256 }): UnreadReference | [] => {
    if (lost.includes(sha256)) return { name, because: "it was deleted or changed during the run" };
    return models.length > 0 ? { name, because: refused } : [];
  });
  if (parent) return { read: [], unread: unseen, moreUnread: 0 };
  const seen = images.filter(({ name }) => !unseen.some((one) => one.name === name));
  const read = [...seen, ...texts].map(({ name }) => name);
  return { read, unread: [...unseen, ...unread], moreUnread };
}

/** Blocks for the status comment; none if the issue refers to nothing. */
export function materialNotes(run: Run): readonly string[] {
  const { read, unread, moreUnread } = accountOf(run);
  const codes = read.map((name) => code(name));
  const names = fitLines(codes, 1500, (left) => `and ${left} more`);
  const lines = unread.map(({ name, because }) => `- ${code(name)}: ${neutral(because, 300)}.`);
  const rest = (left: number): string => `- … and ${left} more`;
  const all = moreUnread > 0 ? [...lines, rest(moreUnread)] : lines;
  const restOfAll = (left: number) => rest(left - (all.length - lines.length) + moreUnread);
  return [
    ...(read.length > 0 ? [`**Read with the issue:** ${names.join(", ")}.`] : []),
    ...titledList("**Not read by the agents:**", all, 4000, restOfAll),
  ];
}

/** The same for a terminal. */
export function materialLines(run: Run): readonly string[] {
  const { read, unread, moreUnread } = accountOf(run);
  return [
    ...read.map((name) => `read with the issue: ${flat(name)}`),
    ...unread.map(({ name, because }) => `not read: ${flat(name)}: ${flat(because)}`),
    ...(moreUnread > 0 ? [`not read: ${moreUnread} more references`] : []),
  ];
}
