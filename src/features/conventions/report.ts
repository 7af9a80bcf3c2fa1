// Fills in a repository's pull request template. It closes no other issue and mentions nobody.
import { typeOf } from "./model/title.ts";
import type { Run } from "../../core/run/state.ts";
import { describedBy } from "./run.ts";
import { isProven, shownBy, type Shown } from "./report/boxes.ts";
import { fit } from "../../core/report/markdown.ts";
import { many, winnerOf } from "../../core/report/numbers.ts";
import { code, prose, sentence } from "../../core/report/prose.ts";
import { summaryOf } from "../summary/report.ts";

const topics = [
  ["type", /\b(?:types?|kind) of\b|\b(?:change|pr) type/iu],
  ["none", /check ?list|breaking|screenshot|user.facing|\bai\b|reviewer|additional|other/iu],
  ["testing", /\btest|\bverif|\bvalidat/iu],
  ["issue", /\bissues?\b|\btickets?\b|^related\b|^references?\b/iu],
  ["entry", /change ?log|release notes?/iu],
  ["description", /descri|summary|overview|^what\b|solution/iu],
  ["why", /motivation|^why\b|problem|context|purpose|background/iu],
  ["changes", /\bchanges\b/iu],
] as const;

type Topic = (typeof topics)[number][0];

const keyword = String.raw`\b(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?)\W{0,4}?\s*`;
const repository = String.raw`(?:[\w.-]+\/[\w.-]+)`;
const closing = new RegExp(
  String.raw`(${keyword})(?:${repository}?#\d+|GH-\d+|https?:\/\/\S+\/issues\/\d+)`,
  "giu",
);
/** A line that only stands for the issue: `Fixes #`, `- Closes #(issue)`, `owner/name#XXXX`. */
const placeholder = new RegExp(
  String.raw`^(?:[-*] +)?[*_]{0,2}(?:(?:${keyword}|(?:related to|refs?|issue):? *)` +
    String.raw`(?:${repository}?#.{0,40}|[<[({].{0,40}|https?:\S+|)|${repository}?#(?:X+|N+))\s*$`,
  "iu",
);
const instruction =
  /^(?:[-*]|\d\.)\s*$|^[_*>\s]*(?:please )?(?:brief(?:ly)? |a )?(?:descri|list|explain|summari)/iu;
const box = /^(\s*(?:[-*+]|\d+\.) +)\[[ xX]?\](.*)$/u;

/**
 * What stands above the evidence for unit `i`, or for the whole run. Empty where the repository has
 * no template, where both exceed 60,000 characters, and in a child run, which no person reviews.
 * @param evidence its first part says whether the pull request closes the issue.
 */
export function templateAbove(run: Run, evidence: readonly string[], i?: number): string {
  const { issue, parent, conventions } = run.started;
  if (parent || !conventions?.templates) return "";
  const closes = new RegExp(`\\bFixes #${issue.number}\\b`, "u").test(evidence[0] ?? "");
  const filled = filledTemplate(run, `${closes ? "Fixes" : "Part of"} #${issue.number}`, i);
  const top = filled && `${filled}\n\n---\n\n`;
  return top.length + evidence.join("\n\n").length > 60_000 ? "" : top;
}

function filledTemplate(run: Run, reference: string, i?: number): string {
  const shown = shownBy(run, i);
  const text = templateFor(run, i);
  const answers = answersOf(run, shown);
  const filled = new Set<Topic>();
  const sections = sectionsOf(text.replace(closing, "$1#…"));
  const blocks = sections.map(({ heading, lines }) => {
    const name = heading.replace(/^[^\p{L}]+/u, "");
    const topic = topics.find(([, names]) => names.test(name))?.[0] ?? "none";
    const first = lines.findIndex((one) => placeholder.test(one));
    const own = topic === "issue" ? (first < 0 ? reference : "") : answers[topic];
    const answer = filled.has(topic) ? "" : own;
    filled.add(topic);
    const kept = lines.flatMap((line, n) => {
      if (placeholder.test(line)) return n === first ? ["", reference, ""] : [];
      if ((answer !== "" || topic === "issue") && instruction.test(line)) return [];
      const [, marker, claim = ""] = box.exec(line) ?? [];
      if (marker === undefined) return [quiet(line)];
      return [`${marker}[${isProven(claim, shown, topic === "type") ? "x" : " "}]${quiet(claim)}`];
    });
    return [quiet(heading), answer, kept.join("\n")].join("\n\n");
  });
  return blocks
    .join("\n\n")
    .replace(/\n\s*\n/gu, "\n\n")
    .trim();
}

/** Of a folder of templates, the one for this type of change, or else a general one. */
function templateFor(run: Run, i?: number): string {
  const all = run.started.conventions?.templates ?? [];
  const type = typeOf(describedBy(run, i));
  const names = [type === "fix" ? /bug|fix/iu : new RegExp(type.slice(0, 3), "iu"), general];
  const named = names.flatMap((one) => all.filter(({ name }) => one.test(name)));
  return (named[0] ?? (all.length === 1 ? all[0] : undefined))?.text ?? "";
}

const general = /default|general|standard|pull.?request|^pr\b/iu;

/** A fenced block counts as one line, and is closed. Without headings, `Words:` is one. */
function sectionsOf(text: string) {
  const lines = text.match(/^ {0,3}(`{3,}|~{3,})[^]*?(?:\n *\1.*|(?![^]))|^.+\n[-=]{3,}$|^.*/gmu);
  const marked = /^#{1,6} |^\*\*[^*]+\*\*:?\s*$|^.+\n[-=]{3,}$/u;
  const starts = lines?.some((one) => marked.test(one)) ? marked : /^\w.*:\s*$/u;
  const sections: { heading: string; lines: string[] }[] = [{ heading: "", lines: [] }];
  for (const line of lines ?? []) {
    const fence = /^ {0,3}(`{3,}|~{3,})/u.exec(line)?.[1];
    const isOpen = fence !== undefined && !new RegExp(`\n *${fence}.*$`, "u").test(line);
    if (starts.test(line) && !placeholder.test(line)) sections.push({ heading: line, lines: [] });
    else sections.at(-1)?.lines.push(isOpen ? `${line}\n${fence}` : line);
  }
  return sections;
}

/** Outside code, nobody is notified and no bot gets a command. */
const quiet = (line: string): string =>
  line.replace(/(`+)[^]*?\1|~~~[^]*|(?<![\w/])@(?=\w)|^\/(?=[a-z])/giu, (found) =>
    found.length === 1 ? `${found}&#8203;` : found,
  );

function answersOf(run: Run, shown: Shown): Record<Exclude<Topic, "issue">, string> {
  const list = (lines: readonly string[]): string =>
    fit(lines, 2000, (left) => `- … and ${left} more`).join("\n");
  const { units, proofs } = shown;
  const [only] = units.length === 1 ? units : [];
  const state = only && run.units[run.plan.units.indexOf(only)];
  const served = new Set(units.flatMap((unit) => unit.requirements));
  const musts = run.requirements.filter(({ id, kind }) => kind === "must" && served.has(id));
  const titles = list(units.map(({ title }) => `- ${prose(title, 120)}`));
  const own = proofs.flatMap((proof) => proof.own).length;
  const command = shown.command === "" ? "The tests" : code(shown.command);
  const ran = `${command} ran in a sandbox, with ${many(own, "new test")} and no new failure.`;
  return {
    description: only ? sentence(summaryOf(only, winnerOf(state)), 1000) : titles,
    why: `${prose(run.started.issue.title, 200)} (#${run.started.issue.number})`,
    changes: list(musts.map(({ says }) => `- ${sentence(says, 300)}`)) || titles,
    entry: titles,
    testing: proofs.length > 0 ? ran : "See this pull request's checks.",
    type: "",
    none: "",
  };
}
