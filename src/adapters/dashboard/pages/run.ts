// One run: what it needs, its units with their elections, its brief, and the issue it works from.
import type { Requirement, Unit } from "../../../core/brief/brief.ts";
import { finalNumberOf } from "../../../core/pull-request/state.ts";
import { capitalize, dollars, duration, many } from "../../../core/report/numbers.ts";
import { stageText } from "../../../core/report/unit-table.ts";
import { unitWait } from "../../../core/report/waits.ts";
import { parseRunId } from "../../../core/run/names.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import { parkedBehind } from "../../../core/assembly-line/waiting.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { contractText } from "../../../features/contracts/model/parse-and-write.ts";
import { repositoryNameOf, repositoryOf, type RunSummary } from "../catalog.ts";
import { isPollOpen, tokensOf, usageOf, type Polls } from "../fold.ts";
import type { Page } from "../frame.ts";
import { markup, type Html, type HtmlValue } from "../html.ts";
import {
  activityText,
  block,
  code,
  cost,
  count,
  details,
  diff,
  facts,
  figures,
  issueLink,
  line,
  list,
  mark,
  needsCallout,
  onGithub,
  paginate,
  pill,
  prose,
  runPath,
  section,
  statePill,
  timeAgo,
  usageFigures,
  type Tone,
} from "../parts.ts";
import type { PageContext } from "../viewer.ts";

/** What the pages of one run are made from. */
export interface RunSubject {
  readonly context: PageContext;
  readonly summary: RunSummary;
  readonly run: Run;
  readonly polls: Polls;
}

export function runPage(subject: RunSubject): Page {
  const { context, summary, run, polls } = subject;
  const { items, pager } = paginate([...run.plan.units.entries()], context.query);
  const units = items.map(([i, unit]) => unitRow(subject, unit, i));
  const usage = usageOf(run.spend);
  const inChildren = summary.microUsd - usage.microUsd;
  const children = inChildren > 0 ? `and ${dollars(inChildren)} in child runs, ` : "";
  const numbers = figures(
    [
      "Units merged",
      `${summary.merged} of ${summary.units}`,
      `after ${duration(run.at - run.started.at)}`,
    ],
    ["Samples", count(run.spend.samples), `in ${many(polls.size, "election")}`],
    ...usageFigures(usage, `${children}of ${dollars(budgetOf(run).runUsd * 1e6)}`),
  );
  const body = [
    heading(subject),
    summary.asks.length > 0 && markup`<div id="needs">${needsCallout(context, summary)}</div>`,
    numbers,
    units.length > 0 && section("units", "Units", [list(units, ""), pager]),
    section("brief", "Brief", briefSection(subject)),
  ];
  return { tab: "Runs", title: summary.title, body };
}

function heading({ context, summary, run }: RunSubject): Html {
  const { parent, by, at, repository } = run.started;
  const runs = `${context.base}?repository=${repositoryOf(summary.id)}`;
  const about = facts(
    issueLink(context, summary),
    pullLink(context, summary, finalNumberOf(run)),
    parent && onGithub(context, summary, ["issues", parent.issue], `Part of #${parent.issue}`),
    markup`Started by ${line(by.login, 40)} ${timeAgo(at, context.now)}`,
  );
  return markup`<div class="top"><p class="crumbs"><a href="${context.base}">Runs</a> /
<a href="${runs}">${line(repositoryNameOf(repository))}</a></p>
<div class="spread"><h1>${line(summary.title)}</h1>${statePill(summary)}</div>
<p>${activityText(summary)}</p>${about}</div>`;
}

const pullLink = (
  context: PageContext,
  summary: RunSummary,
  pull: number | null | undefined,
): HtmlValue => (pull ? onGithub(context, summary, ["pull", pull], `Pull request #${pull}`) : null);

function unitRow(subject: RunSubject, unit: Unit, i: number): Html {
  const { context, summary, run } = subject;
  const state = run.units[i];
  const wait = unitWait(run, i);
  const isActive = run.phase.kind === "units" || state?.phase.kind === "blocked";
  const isWaiting = state?.phase.kind === "waiting" || parkedBehind(run, i) !== null;
  const resting = isWaiting || !isActive ? "plain" : "busy";
  const tone: Tone = wait.on === "nothing" ? "good" : wait.on === "person" ? "warn" : resting;
  const child = parseRunId(state?.child?.run ?? "");
  const won = winnerOf(state);
  const files = [...unit.files, ...unit.tests].slice(0, 40).map((one) => code(one));
  const task = markup`<p>${prose(unit.does, 4000)}</p><p class="wrap">${files}</p>`;
  const about = facts(
    ...pollLinks(subject, unit.id),
    pullLink(context, summary, state?.pull),
    child && markup`<a href="${runPath(context, child)}">Child run</a>`,
    unit.requirements.length > 0 && line(`Meets ${unit.requirements.join(", ")}`),
    unit.needs.length > 0 && line(`After ${unit.needs.join(", ")}`),
  );
  return markup`<li id="unit-${unit.id}"><div class="spread">
<h3 class="beside">${mark("plain", unit.id)}${line(unit.title)}</h3>
${pill(tone, capitalize(stageText(run, i)))}</div>
${isActive && wait.on !== "nothing" && markup`<p>${prose(`${unit.id} ${wait.words}`)}</p>`}
${about}
${details(`about-${unit.id}`, won ? "Task and change" : "Task", [task, won && diff(won.diff)])}
</li>`;
}

function pollLinks({ context, summary, run, polls }: RunSubject, unit: string | null): Html[] {
  const own = [...polls.values()].filter((poll) => poll.unit === unit);
  return own.map((poll) => {
    const { id, result, usage, attempt, of } = poll;
    const lost = result ? "without a winner" : isPollOpen(run, poll) ? "in progress" : "abandoned";
    const words = result?.isElected ? result.words : `election ${lost}`;
    const name =
      unit !== null && of === "brief" ? "New brief: " : own.length > 1 && `Attempt ${attempt}: `;
    const href = `${runPath(context, summary.id)}/${encodeURIComponent(id)}`;
    return markup`<a id="poll-${id}" href="${href}">${name ? name + words : capitalize(words)}</a>
for ${cost(usage.microUsd, tokensOf(usage))}`;
  });
}

function briefSection(subject: RunSubject): HtmlValue {
  const { run, context } = subject;
  const { items, pager } = paginate(run.requirements, context.query, 100, "requirements");
  const reply = run.noChange && markup`<li>${prose(run.noChange.reply, 20_000)}</li>`;
  const links = pollLinks(subject, null);
  return [
    links.length > 0 && markup`<div class="note">${facts(...links)}</div>`,
    list(reply ? [reply] : items.map(requirementRow), "No brief has been elected."),
    pager,
    details("issue", "The issue as it was read", block(run.started.issue.body)),
  ];
}

export function requirementText(requirement: Requirement): Html {
  const { id, kind, says, quote, read, example, contract, contractNote } = requirement;
  const results = example && [
    example.today && markup`gives ${code(example.today)} today`,
    example.today && example.expected && "and",
    example.expected && markup`must give ${code(example.expected)}`,
  ];
  const terms = [
    contract && block(contractText(contract)),
    contractNote && markup`<p class="aside">${prose(contractNote)}</p>`,
  ];
  return markup`<div class="beside">${mark("plain", id)}<div class="stack">
<p>${kind === "stays" && markup`<span class="muted">Stays:</span>`} ${prose(says)}</p>
${example && markup`<p class="aside">${code(example.call)} ${results}</p>`}
${terms}${quote && markup`<p class="aside">“${prose(quote)}”</p>`}
${read && markup`<p class="aside">No test can show this, so a person reads it.</p>`}</div></div>`;
}

const requirementRow = (requirement: Requirement): Html =>
  markup`<li id="requirement-${requirement.id}">${requirementText(requirement)}</li>`;
