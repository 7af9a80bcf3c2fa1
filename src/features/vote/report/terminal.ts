// The result of a vote in the terminal.
import { probeFailureText } from "../../../core/comparison/given-probe.ts";
import { exact, flat, visible } from "../../../core/report/markdown.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { claimText, shareSetups } from "../../check/report/claims.ts";
import type { Offer, RankedCandidate, VoteResult } from "../model/result.ts";
import { evidenceWords, faultWords, offerWords, standingOf, tableOf } from "./words.ts";

const [lineCharsMax, callCharsMax, cellCharsMin] = [120, 40, 12];

/** Folders are left out where the names do not fit, and differ without them. */
function headingsOf(names: readonly string[], charsMax: number): readonly string[] {
  const short = names.map((name) => name.split("/").findLast(Boolean) ?? name);
  const isShortened =
    names.some(({ length }) => length > charsMax) && new Set(short).size === names.length;
  return (isShortened ? short : names).map((name) => name.slice(-charsMax));
}

function tableText(result: VoteResult): string {
  if (result.rows.length === 0) return "";
  const columns = result.candidates.filter(({ standing }) => standing !== "left out").length + 1;
  const call = Math.min(callCharsMax, Math.max(...result.rows.map((row) => row.call.length)));
  const cell = Math.max(cellCharsMin, Math.floor((lineCharsMax - call) / columns) - 4);
  const { names, rows } = tableOf(result, { call, cell });
  const lines = [
    ["", "today", ...headingsOf(names, cell)],
    ...rows.map((row) => [
      row.number === null ? row.call : clipText(`[${row.number}] ${row.call}`, callCharsMax),
      row.today,
      ...row.cells.map((one) => (one ? `${one.isWrong ? "✗ " : ""}${one.text}` : "?")),
    ]),
  ].map((cells) => cells.map(exact));
  const widthOf = (at: number) => Math.max(...lines.map((cells) => cells[at]?.length ?? 0));
  const table = lines.map((cells) => cells.map((text, at) => text.padEnd(widthOf(at))).join("  "));
  const details = rows.flatMap(({ number, says, whole }) => {
    const all = [
      `[${number}] ${says && `${flat(says, 400)}\n`}${whole.call}`,
      ...whole.results.map((one) => `  ${exact(one)}`),
    ];
    return number === null ? [] : all.join("\n").replaceAll("\n", "\n    ");
  });
  // A terminal shows the end of the output, so the table stands next to the verdict.
  return [details.join("\n"), table.map((line) => line.trimEnd()).join("\n")]
    .filter(Boolean)
    .join("\n\n");
}

function standingText(candidate: RankedCandidate, result: VoteResult): string {
  const { words, points } = standingOf(candidate, result);
  return [
    `${flat(candidate.name)} ${words}`,
    ...points.map((one) => `  ${exact(clipText(one, 700))}`),
  ].join("\n");
}

function offerText(offer: Offer | null): string {
  if (!offer?.branch || !offer.repository) return "";
  const fetch = `git fetch ${shellWord(offer.repository)} ${offer.branch}:${offer.branch}`;
  return `A branch has ${offerWords(offer, flat)}:\n  ${fetch}`;
}

export function voteText(result: VoteResult): string {
  const { winner, because, question, why, decisions = [] } = result;
  const verdict =
    winner === null
      ? `No winner. ${flat(because ?? "", 1500)}`
      : `Winner: ${flat(winner)}${faultWords(result)}`;
  const { text: setup, without } = shareSetups([...decisions, ...result.rows]);
  const parts = [
    probeFailureText(result.probeFailure),
    setup,
    ...decisions.map(without).map(claimText),
    tableText({ ...result, rows: result.rows.map(without) }),
    result.candidates.map((one) => standingText(one, result)).join("\n"),
    [evidenceWords(result), ...result.notes.map((note) => flat(note, 1000))].join("\n").trim(),
    offerText(result.offer),
    [
      question && !decisions[0] && `Question: ${flat(question, 1000)}`,
      why && `Why: ${flat(why, 700)}`,
      verdict,
    ]
      .filter(Boolean)
      .join("\n"),
  ];
  return visible(redactShapes(parts.filter(Boolean).join("\n\n")));
}
