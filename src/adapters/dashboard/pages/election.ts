// One election as it stands: its answers, what tells them apart, its red flags and its cost.
import { letterOf, type Brief } from "../../../core/brief/brief.ts";
import { decideBrief } from "../../../core/election/briefs.ts";
import { majorityOf, panelOf } from "../../../core/election/samples.ts";
import { emptyElection, type Election, type Sampled } from "../../../core/election/election.ts";
import { capital, many } from "../../../core/report/numbers.ts";
import { briefPending, sampleNames, unitPending } from "../../../core/report/progress.ts";
import { answerSummary } from "../../../core/report/terminal/live-election.ts";
import { redFlags } from "../../../core/red-flags/table.ts";
import { isOpen, type Poll } from "../elections.ts";
import type { Page } from "../frame.ts";
import { markup, type Html, type Value } from "../html.ts";
import { block, details, diff, facts, figures, line, list, paged, pill, prose } from "../parts.ts";
import { mark, section, usageFigures } from "../parts.ts";
import { issueLink, runPath } from "../about-run.ts";
import { requirementText, type Subject } from "./run.ts";
import { versionSections } from "./versions.ts";

export function electionPage(subject: Subject, poll: Poll): Page {
  const { context, summary, run } = subject;
  const { election = emptyElection, context: rules = null } = poll.record ?? {};
  const index = run.plan.units.findIndex(({ id }) => id === poll.unit);
  const isLive = poll.result === null && isOpen(run, poll);
  const pending = (): string =>
    poll.of === "brief" ? briefPending(run, election) : unitPending(run, index, election).what;
  const { result } = poll;
  const status = result?.isElected
    ? pill("good", capital(result.words))
    : result
      ? pill("warn", "No winner")
      : pill(isLive ? "busy" : "plain", isLive ? "Open" : "Abandoned");
  const { unanimous, lead } = rules?.rules.rule ?? run.rule;
  const { ballots } = run.started.config.vote;
  const { items, pager } = paged(election.samples, context.query, 100);
  const samples = items.map((one) => sampleRow(subject, one));
  const title = poll.unit === null ? "The brief" : (run.plan.units[index]?.title ?? poll.unit);
  const name = poll.unit !== null && poll.of === "brief" ? "Election of a new brief" : "Election";
  const heading = markup`<div class="top"><p class="crumbs"><a href="${context.base}">Runs</a> /
<a href="${runPath(context, summary.id)}">${line(summary.title)}</a> / ${poll.unit ?? "brief"}</p>
<div class="spread"><h1>${line(title)}</h1>${status}</div>
${isLive && markup`<p id="pending">Waiting for ${pending()}.</p>`}
${result?.isElected === false && markup`<p>${prose(capital(result.words))}</p>`}
${facts(issueLink(context, summary), `${name}, attempt ${poll.attempt}`)}</div>`;
  const body = [
    heading,
    figures(
      ["Samples", poll.samples, `${poll.spoiled} spoiled`],
      poll.of === "brief"
        ? ["To win", ...approvalsNeeded(ballots)]
        : ["To win", many(unanimous, "vote"), `or a lead of ${lead} after dissent`],
      ...usageFigures(poll.usage),
    ),
    poll.of === "brief" ? proposals(subject, election) : versionSections(election, rules),
    section("flags", "Red flags", list(flagRows(election), "No red flag was raised.")),
    section("samples", "Samples", [list(samples, "None has arrived yet."), pager]),
  ];
  return { tab: "Runs", title: `Election ${poll.id} · ${summary.title}`, body };
}

function approvalsNeeded(ballots: number | null): [string, string] {
  const panel = panelOf(ballots);
  if (ballots === null) return ["1 approval", `or ${majorityOf(panel)} of ${panel} after dissent`];
  return [many(majorityOf(panel), "approval"), `of ${many(panel, "ballot")}`];
}

const seatName = ({ role, round, n }: Sampled): string =>
  `${sampleNames[role]} ${n + 1}${round > 0 ? ` of round ${round + 1}` : ""}`;

function sampleRow({ run }: Subject, sample: Sampled): Html {
  const { answer, role, round, n, model } = sample;
  const id = `sample-${role}-${round}-${n}`;
  const { models } = run.started;
  const more = contentOf(sample);
  const said = answer.kind === "spoiled" ? answer.cause : answerSummary(answer);
  return markup`<li id="${id}"><div class="spread">
<p class="named"><b>${capital(seatName(sample))}</b> ${prose(capital(said), 600)}</p>
${answer.kind === "spoiled" && pill("bad", "Spoiled")}</div>
${models.length > 1 && facts(line(models[model]?.name ?? ""))}
${more && details(`${id}-text`, "Answer", more)}</li>`;
}

function contentOf({ answer }: Sampled): Value {
  if (answer.kind === "tests") return diff(answer.diff);
  if (answer.kind === "code") return answer.suite && diff(answer.suite.diff);
  if (answer.kind === "script") return answer.text && block(answer.text);
  if (answer.kind === "spoiled") return answer.draft && diff(answer.draft);
  if (answer.kind !== "review") return null;
  const reasons = [...new Set(answer.marks.map(({ why }) => why))].filter(Boolean).slice(0, 50);
  const items = reasons.map((why) => markup`<li>${prose(why)}</li>`);
  return items.length > 0 && markup`<ul class="stack">${items}</ul>`;
}

function flagRows({ samples }: Election): readonly Html[] {
  const raised = samples.flatMap((sample) => {
    const { answer } = sample;
    const as = (flags: readonly string[], effect: keyof typeof effects) =>
      flags.map((flag) => ({ flag, effect, sample }));
    if (answer.kind === "spoiled") return as([answer.flag], "spoils");
    return "flags" in answer ? [...as(answer.flags, "holds"), ...as(answer.warned, "warns")] : [];
  });
  return [...Map.groupBy(raised, ({ flag, effect }) => `${flag}-${effect}`)].flatMap(([key, all]) =>
    all.slice(0, 1).map(({ flag, effect }) => {
      const explained = redFlags.find(({ id }) => id === flag)?.explain;
      return markup`<li id="flag-${key}"><div class="spread">
<h3>${line(flag)}</h3>${effects[effect]}</div>
${explained && markup`<p>${prose(explained)}</p>`}
${facts(...all.slice(0, 20).map(({ sample }) => capital(seatName(sample))))}</li>`;
    }),
  );
}

const effects = {
  spoils: pill("bad", "Does not count"),
  holds: pill("warn", "Needs a person"),
  warns: pill("plain", "Warning"),
};

function proposals({ run }: Subject, election: Election): Html {
  const decided = decideBrief(election, run.started.config.vote);
  const sorted = election.samples.toSorted((a, b) => a.round - b.round || a.n - b.n);
  const rows = [...Map.groupBy(sorted, ({ round }) => round)].flatMap(([round, samples]) => {
    const answers = samples.map(({ answer }) => answer);
    const ballots = answers.filter((one) => one.kind === "approval");
    const briefs = samples.flatMap(({ answer, n }) =>
      answer.kind === "brief" ? { ...answer, n } : [],
    );
    return briefs.map(({ brief, n }, i) => {
      const marks = ballots.flatMap((ballot) => ballot.briefs[i] ?? []);
      const faults = [...new Set(marks.map(({ fault }) => fault))].filter(Boolean);
      const approvals = marks.filter(({ approved }) => approved).length;
      const isWinner = decided.kind === "elected" && decided.brief === brief;
      const id = `proposal-${round}-${n}`;
      return markup`<li id="${id}"><div class="spread">
<h3 class="beside">${mark(isWinner ? "good" : "busy", letterOf(i))}
${capital(answerSummary({ kind: "brief", brief }))}</h3>${isWinner && pill("good", "Elected")}</div>
${facts(
  marks.length > 0 && `Approved by ${approvals} of ${many(marks.length, "ballot")}`,
  marks.length > 0 && `Covers ${many(Math.max(...marks.map(({ covered }) => covered)), "demand")}`,
  round > 0 && `Round ${round + 1}`,
)}
${faults.map((fault) => markup`<p><b class="bad">Fault:</b> ${prose(fault)}</p>`)}
${details(`${id}-text`, "Proposal", briefText(brief))}</li>`;
    });
  });
  const note = "Each ballot names every proposal that would do, and the faults of the others.";
  return section("answers", "Proposals", list(rows, "None has arrived yet."), note);
}

function briefText(brief: Brief): Value {
  if (brief.kind === "question") return prose(brief.question.text);
  if (brief.kind !== "change") return prose(brief.reply, 8000);
  const units = brief.units.map(
    ({ id, title }) => markup`<p class="beside">${mark("busy", id)}${line(title)}</p>`,
  );
  return [brief.requirements.slice(0, 100).map(requirementText), units.slice(0, 100)];
}
