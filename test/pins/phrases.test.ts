// Holds the phrases against the source, and keeps all other wording out of the flows.
import { expect, it } from "vitest";
import { lineAt, sources, type Node, type Source } from "../tidy/source.ts";
import { phrases } from "./phrases.ts";

/** Fewer words in a row are common to many sentences. */
const runWords = 5;
const path = /^\S*\/\S*$/u;

function textOf({ type, value, regex }: Node): string | null {
  if (type === "TemplateElement") return (value as { cooked: string }).cooked;
  if (type !== "Literal") return null;
  return typeof value === "string" ? value : ((regex as { pattern?: string })?.pattern ?? null);
}

/** Joined, because long sentences are written in pieces. */
const stringsOf = ({ nodes }: Source): string =>
  nodes
    .filter((node) => textOf(node) !== null)
    .toSorted((one, other) => one.start - other.start)
    .map(textOf)
    .join("");

function runsIn(text: string): readonly string[] {
  const words =
    text
      .toLowerCase()
      .replace(path, "")
      .match(/[a-z']+/gu) ?? [];
  return words.slice(runWords - 1).map((_, i) => words.slice(i, i + runWords).join(" "));
}

/** The titles of tests, and what `until` says that it waits for. */
function titlesOf({ nodes, lines }: Source): readonly Node[] {
  const text = lines.join("\n");
  const isTitled = (node: Node): boolean =>
    node.type === "CallExpression" &&
    (node["arguments"] as Node[]).length > 1 &&
    /^(?:it|describe|until)\b/u.test(text.slice(node.start, node.end));
  return nodes.filter(isTitled).flatMap((call) => (call["arguments"] as Node[]).slice(0, 1));
}

const written = sources("src").map(stringsOf).join("\n");

it("finds each phrase in the source", () => {
  expect(Object.entries(phrases).filter(([, words]) => !written.includes(words))).toEqual([]);
});

it("finds no sentence of the source in a flow", () => {
  const known = new Set(runsIn(written));
  const quoted = sources("test/flows").flatMap((flow) => {
    const titles = titlesOf(flow);
    return flow.nodes.flatMap((node) => {
      const run = runsIn(textOf(node) ?? "").find((one) => known.has(one));
      if (!run || titles.some(({ start, end }) => start <= node.start && node.end <= end))
        return [];
      const line = lineAt(flow.lines.join("\n"), node.start);
      return `${flow.file}:${line} quotes "${run}": assert the event, or name the phrase`;
    });
  });
  expect(quoted).toEqual([]);
});
