// What pages are built from. Outside text passes through `line`, `prose` or `block`, which remove
// secrets, limit its length, and remove or name invisible characters.
import { letterOf, setupHeading } from "../../core/brief/brief.ts";
import type { Instant } from "../../core/kernel.ts";
import { exact, flat, visible } from "../../core/report/markdown.ts";
import { capitalize, dollars, many } from "../../core/report/numbers.ts";
import { issueOf, type RunId } from "../../core/run/names.ts";
import { clipText } from "../../core/text/clip.ts";
import { redact } from "../../engine/secrets.ts";
import { repositoryNameOf, type RunSummary } from "./catalog.ts";
import { tokensOf, type Usage } from "./fold.ts";
import { joinMarkup, markup, type Html, type HtmlValue } from "./html.ts";
import type { PageContext } from "./viewer.ts";

export const line = (text: string, max = 300): Html =>
  markup`<bdi>${flat(redact(text), max)}</bdi>`;

export const code = (text: string, max = 300): Html =>
  markup`<code>${exact(clipText(redact(text), max))}</code>`;

/** What stands between backticks is code; no other Markdown is rendered. */
export function prose(text: string, max = 1200): Html {
  const parts = visible(clipText(redact(text), max)).split(/`([^`\n]+)`/u);
  const shown = parts.map((part, i) => (i % 2 === 0 ? part : markup`<code>${part}</code>`));
  return markup`<span class="prose">${joinMarkup(shown)}</span>`;
}

export const block = (text: string, max = 20_000): Html =>
  markup`<pre>${visible(clipText(redact(text), max).replaceAll("\r\n", "\n"))}</pre>`;

export function diff(text: string): Html {
  const lines = visible(clipText(redact(text), 20_000).trimEnd()).split("\n");
  const kindOf = (one: string): string =>
    /^(?:@@|\+\+\+ |--- |diff )/.test(one)
      ? "head"
      : ({ "+": "added", "-": "removed" }[one.charAt(0)] ?? "");
  const shown = lines.map((one) => markup`<span class="${kindOf(one)}">${one}${"\n"}</span>`);
  return markup`<pre class="diff">${joinMarkup(shown)}</pre>`;
}

export type Tone = "good" | "busy" | "warn" | "bad" | "plain";

export const pill = (tone: Tone, text: HtmlValue): Html =>
  markup`<span class="pill ${tone}">${text}</span>`;

/** A short name in a box: of a unit, a requirement, a version or an option. */
export const mark = (tone: Tone, name: string): Html =>
  markup`<span class="mark ${tone}">${name}</span>`;

export const count = (n: number): string => n.toLocaleString("en-US");

/** Dollars, or tokens where the model has no price. */
export const cost = (microUsd: number, tokens: number): string =>
  microUsd > 0 ? dollars(microUsd) : `${count(tokens)} tokens`;

export function timeAgo(at: Instant, now: Instant): Html {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return markup``;
  const minutes = Math.floor((now - at) / 60_000);
  const [hours, days] = [Math.floor(minutes / 60), Math.floor(minutes / 1440)];
  const span = days > 1 ? `${days} days` : hours > 0 ? `${hours} h` : `${minutes} min`;
  const iso = date.toISOString();
  const words = minutes < 1 ? "just now" : `${span} ago`;
  return markup`<time datetime="${iso}" title="${iso}">${words}</time>`;
}

/** Short facts in one line. */
export const facts = (...items: readonly HtmlValue[]): Html =>
  markup`<p class="facts">${items.filter(Boolean).map((one) => markup`<span>${one}</span>`)}</p>`;

type Figure = readonly [name: string, value: HtmlValue, note?: HtmlValue];

export const figures = (...items: readonly Figure[]): Html =>
  markup`<dl class="figures">${items.map(
    ([name, value, note]) =>
      markup`<div><dt>${name}</dt>
<dd>${value}<small>${note}</small></dd></div>`,
  )}</dl>`;

export const cachedShare = ({ cachedTokens, inputTokens }: Usage): string =>
  `${Math.round((100 * cachedTokens) / Math.max(1, inputTokens))}%`;

export const usageFigures = (usage: Usage, note?: string): readonly Figure[] => [
  ["Cost", dollars(usage.microUsd), note ?? many(usage.calls, "model call")],
  ["Tokens", count(tokensOf(usage)), `${cachedShare(usage)} of input cached`],
];

/** It only repeats a number that stands beside it. */
export const bar = (value: number, max: number, tone: Tone = "busy"): Html =>
  markup`<progress class="${tone}" value="${value}" max="${max || 1}"
 aria-hidden="true"></progress>`;

export const section = (id: string, title: string, body: HtmlValue, note?: HtmlValue): Html =>
  markup`<section id="${id}"><h2>${title}</h2>${note && markup`<p class="note">${note}</p>`}
${body}</section>`;

/** Items have an `id`, by which an update finds them again. */
export const list = (items: readonly Html[], otherwise: string): Html =>
  items.length === 0
    ? markup`<p class="card empty">${otherwise}</p>`
    : markup`<ul class="card rows">${items}</ul>`;

export const details = (id: string, summary: HtmlValue, body: HtmlValue): Html =>
  markup`<details id="${id}"><summary>${summary}</summary>
<div class="stack">${body}</div></details>`;

/** The first column names a row. On a phone, each row becomes a card. */
export function table(columns: readonly string[], rows: readonly (readonly HtmlValue[])[]): Html {
  const row = ([
    name,
    ...cells
  ]: readonly HtmlValue[]): Html => markup`<tr><th scope="row">${name}</th>
${cells.map((cell, i) => markup`<td data-name="${columns[i + 1]}">${cell}</td>`)}</tr>`;
  return markup`<div class="card"><table>
<thead><tr>${columns.map((name) => markup`<th scope="col">${name}</th>`)}</tr></thead>
<tbody>${rows.map(row)}</tbody></table></div>`;
}

/** One page of a list, and links to the others. @param name the parameter that numbers them. */
export function paginate<T>(all: readonly T[], query: URLSearchParams, size = 50, name = "page") {
  const last = Math.max(1, Math.ceil(all.length / size));
  const at = Math.min(last, Math.max(1, Number.parseInt(query.get(name) ?? "", 10) || 1));
  const link = (to: number, text: string): Html => {
    const other = new URLSearchParams(query);
    other.set(name, String(to));
    return markup`<a class="button" id="${name}-${text}" href="?${other.toString()}">${text}</a>`;
  };
  const pager = markup`<nav class="pager" aria-label="Pages">${at > 1 && link(at - 1, "Previous")}
<span>Page ${at} of ${last}</span>${at < last && link(at + 1, "Next")}</nav>`;
  return { items: all.slice((at - 1) * size, at * size), pager: last > 1 && pager };
}

// How a run appears wherever it is named: its links, its state, and what it asks of people.

const tones: Readonly<Record<RunSummary["state"], Tone>> = {
  working: "busy",
  "waiting for approval": "warn",
  "waiting for another issue": "warn",
  "needs a person": "warn",
  "ready for review": "good",
  stopped: "plain",
  done: "good",
  failed: "bad",
  unreadable: "bad",
};

export const statePill = ({ state }: RunSummary): Html => pill(tones[state], capitalize(state));

export const runPath = ({ base }: PageContext, id: RunId): string => `${base}/runs/${id}`;

/** A link to an issue or a pull request, or just the text where the run is not on GitHub. */
export function onGithub(
  { github }: PageContext,
  { repository }: RunSummary,
  place: readonly ["issues" | "pull", number],
  text: HtmlValue,
): Html {
  if (github === null || repository === null) return markup`${text}`;
  const parts = [repository.owner, repository.name, ...place];
  const path = parts.map((one) => encodeURIComponent(String(one).toWellFormed())).join("/");
  return markup`<a href="${github}/${path}" rel="noreferrer">${text}</a>`;
}

export function issueLink(context: PageContext, run: RunSummary): Html {
  const issue = issueOf(run.id);
  return onGithub(
    context,
    run,
    ["issues", issue],
    line(`${repositoryNameOf(run.repository)}#${issue}`),
  );
}

export const runLink = (context: PageContext, run: RunSummary): Html =>
  markup`<a href="${runPath(context, run.id)}">${line(run.title)}</a>`;

export const runHeading = (context: PageContext, run: RunSummary): Html =>
  markup`<div class="spread"><h3>${runLink(context, run)}</h3>${statePill(run)}</div>`;

export const activityText = (run: RunSummary): Html => prose(capitalize(run.doing));

/** The questions and commands of the status comment. */
export function needsCallout(context: PageContext, run: RunSummary): Html {
  const questions = run.questions.map(({ id, question }) => {
    const options = question.options.map(
      (one, i) => markup`<li class="beside">${mark("warn", letterOf(i))}${prose(one)}</li>`,
    );
    const command = run.questions.length > 1 && prose(`Answer with \`/quorum choose ${id}\`.`);
    return markup`<p><b>${prose(question.text)}</b> ${command}</p>
${question.setup && markup`<p>${setupHeading}</p>${block(question.setup.join("\n"), 800)}`}
${options.length > 0 && markup`<ul class="stack">${options}</ul>`}`;
  });
  const asks = run.asks.map(({ because, ask }) => {
    const cause = because && prose(/[.!?]$/u.test(because) ? because : `${because}.`);
    return markup`<p>${cause} <span class="ask">${prose(ask)}</span></p>`;
  });
  const issue = issueOf(run.id);
  const link = onGithub(context, run, ["issues", issue], `Open issue #${issue} on GitHub`);
  const tone = run.state === "working" ? "warn" : tones[run.state];
  return markup`<div class="callout ${tone}">${questions}${asks}
${context.github !== null && run.repository !== null && markup`<p>${link}</p>`}</div>`;
}
