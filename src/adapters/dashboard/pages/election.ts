// One election as it stands: its solutions, examinations and votes, its red flags and its cost.
import { letterOf, type Brief } from "../../../core/brief/brief.ts";
import {
  distinctPatches,
  emptyElection,
  examinedPatches,
  inOrderOfSeats,
  type DrawnSample,
  type Election,
} from "../../../core/election/election.ts";
import type { Claim, Finding } from "../../../core/election/examination.ts";
import { majorityOf, panelOf } from "../../../core/election/samples.ts";
import { redFlags } from "../../../core/red-flags/table.ts";
import { capitalize, many } from "../../../core/report/numbers.ts";
import { answerSummary } from "../../../core/report/terminal/live.ts";
import { briefPending, sampleNames, unitPending } from "../../../core/report/waits.ts";
import type { Run } from "../../../core/run/state.ts";
import { correctedIn } from "../../../core/election/findings.ts";
import { leadAfterExamination, leadAfterFault } from "../../../core/election/when-the-vote-ends.ts";
import { electionRulesOf } from "../../../core/run/unit/count.ts";
import { clipAround } from "../../../core/text/clip.ts";
import { redact } from "../../../engine/secrets.ts";
import { optionLetter } from "../../../core/decisions/model.ts";
import { isPollOpen, type Poll } from "../fold.ts";
import type { Page } from "../frame.ts";
import { markup, type Html, type HtmlValue } from "../html.ts";
import {
  block,
  code,
  details,
  diff,
  facts,
  figures,
  issueLink,
  line,
  list,
  mark,
  paginate,
  pill,
  prose,
  runPath,
  section,
  usageFigures,
} from "../parts.ts";
import { requirementText, type RunSubject } from "./run.ts";

export function electionPage(subject: RunSubject, poll: Poll): Page {
  const { context, summary, run } = subject;
  const { election = emptyElection } = poll;
  const index = run.plan.units.findIndex(({ id }) => id === poll.unit);
  const isLive = poll.result === null && isPollOpen(run, poll);
  const pending = (): string =>
    poll.of === "brief" ? briefPending(run, election) : unitPending(run, index).what;
  const { result } = poll;
  const status = result?.isElected
    ? pill("good", capitalize(result.words))
    : result
      ? pill("warn", "No winner")
      : pill(isLive ? "busy" : "plain", isLive ? "Open" : "Abandoned");
  const { items, pager } = paginate(election.samples, context.query, 100);
  const samples = items.map((one) => sampleRow(subject, one));
  const title = poll.unit === null ? "The brief" : (run.plan.units[index]?.title ?? poll.unit);
  const name = poll.unit !== null && poll.of === "brief" ? "Election of a new brief" : "Election";
  const heading = markup`<div class="top"><p class="crumbs"><a href="${context.base}">Runs</a> /
<a href="${runPath(context, summary.id)}">${line(summary.title)}</a> / ${poll.unit ?? "brief"}</p>
<div class="spread"><h1>${line(title)}</h1>${status}</div>
${isLive && markup`<p id="pending">Waiting for ${pending()}.</p>`}
${result?.isElected === false && markup`<p>${prose(capitalize(result.words))}</p>`}
${facts(issueLink(context, summary), `${name}, attempt ${poll.attempt}`)}</div>`;
  const body = [
    heading,
    figures(
      ["Samples", poll.samples, `${poll.spoiled} spoiled`],
      ["To win", ...marginText(run, index, poll)],
      ...usageFigures(poll.usage),
    ),
    poll.of === "brief" ? proposalsSection(poll) : codeSections(run, index, poll),
    section("flags", "Red flags", list(flagRows(election), "No red flag was raised.")),
    section("samples", "Samples", [list(samples, "None has arrived yet."), pager]),
  ];
  return { tab: "Runs", title: `Election ${poll.id} · ${summary.title}`, body };
}

function marginText(run: Run, index: number, poll: Poll): [string, string] {
  if (poll.of === "brief") return approvalsNeeded(run.started.config.vote.ballots);
  const rules = index < 0 ? null : electionRulesOf(run, index);
  const { lead } = rules?.rule ?? run.rule;
  const [patch] = examinedPatches(poll.election ?? emptyElection);
  return [
    `A lead of ${rules ? leadAfterExamination(patch, rules) : lead}`,
    `${rules ? leadAfterFault(rules) : lead} after an ordinary fault`,
  ];
}

function approvalsNeeded(ballots: number | null): [string, string] {
  const panel = panelOf(ballots);
  if (ballots === null) return ["1 approval", `or ${majorityOf(panel)} of ${panel} after dissent`];
  return [many(majorityOf(panel), "approval"), `of ${many(panel, "ballot")}`];
}

const seatName = ({ role, round, n }: DrawnSample): string =>
  `${sampleNames[role]} ${n + 1}${round > 0 ? ` of round ${round + 1}` : ""}`;

function sampleRow({ run }: RunSubject, sample: DrawnSample): Html {
  const { answer, role, round, n, model } = sample;
  const id = `sample-${role}-${round}-${n}`;
  const { models } = run.started;
  const more = contentOf(sample);
  const said = answer.kind === "spoiled" ? answer.cause : answerSummary(answer);
  return markup`<li id="${id}"><div class="spread">
<p class="named"><b>${capitalize(seatName(sample))}</b> ${prose(capitalize(said), 600)}</p>
${answer.kind === "spoiled" && pill("bad", "Spoiled")}</div>
${models.length > 1 && facts(line(models[model]?.name ?? ""))}
${more && details(`${id}-text`, "Answer", more)}</li>`;
}

function contentOf({ answer }: DrawnSample): HtmlValue {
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
${facts(...all.slice(0, 20).map(({ sample }) => capitalize(seatName(sample))))}</li>`;
    }),
  );
}

const effects = {
  spoils: pill("bad", "Does not count"),
  holds: pill("warn", "Needs a person"),
  warns: pill("plain", "Warning"),
};

function proposalsSection({ election = emptyElection, decided }: Poll): Html {
  const outcome = decided?.of === "brief" ? decided.outcome : null;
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
      const isWinner =
        outcome?.kind === "elected" && outcome.round === round && outcome.index === i;
      const id = `proposal-${round}-${n}`;
      const badge = isWinner && pill("good", "Elected");
      return markup`<li id="${id}"><div class="spread">
<h3 class="beside">${mark(isWinner ? "good" : "busy", letterOf(i))}
${capitalize(answerSummary({ kind: "brief", brief }))}</h3>${badge}</div>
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

function briefText(brief: Brief): HtmlValue {
  if (brief.kind === "question") return prose(brief.question.text);
  if (brief.kind !== "change") return prose(brief.reply, 8000);
  const units = brief.units.map(
    ({ id, title }) => markup`<p class="beside">${mark("busy", id)}${line(title)}</p>`,
  );
  return [brief.requirements.slice(0, 100).map(requirementText), units.slice(0, 100)];
}

// The solutions of a unit, each examination of them, and the votes on the examined patch.

/** Nothing for a unit that closed a whole program, in which no versions may have competed. */
function codeSections(run: Run, index: number, poll: Poll): HtmlValue {
  if (run.plan.units[index]?.duty?.kind === "closing") return null;
  const { election = emptyElection, decided } = poll;
  const samples = election.samples.toSorted(inOrderOfSeats);
  const none = decided ? "There were none." : "None has arrived yet.";
  const isRevision =
    samples.length > 0 && samples.every(({ role }) => role === "examine" || role === "vote");
  const unsolved = isRevision ? "None was needed: one agent changes the elected patch." : none;
  const won = decided && "won" in decided.outcome ? decided.outcome.won : null;
  const unvoted = won?.examined ? "A small fix on which the solutions agree needs none." : none;
  const notes = [
    "An agent holds the solutions against the issue, and corrects the best.",
    "Fresh agents search the patch in turn, and correct what they find.",
  ];
  return [
    section(
      "answers",
      "Solutions",
      list(solutionRows({ ...election, samples }, won?.key), unsolved),
    ),
    section(
      "examinations",
      "Examinations",
      list(samples.filter(({ role }) => role !== "vote").flatMap(examinationRow), none),
      notes[0],
    ),
    section("votes", "Votes", list(voteRows(samples), unvoted), notes[1]),
  ];
}

/** @param elected the key of the winner, which counts as taken where nobody examined it. */
function solutionRows(election: Election, elected?: string): readonly Html[] {
  const solutions = election.samples.flatMap(({ role, answer }) =>
    answer.kind === "code" && role !== "examine" && role !== "vote" ? answer : [],
  );
  const { taken = elected, comparison } = examinedPatches(election)[0]?.examination ?? {};
  return distinctPatches(solutions).map(({ key, lines, summary, suite, diff: text }, i) => {
    const authors = solutions.filter((one) => one.key === key).length;
    const worse = comparison?.worse.find((one) => one.key === key);
    const tests = suite?.cases[0] && many(suite.cases.length, "new test");
    const tone = key === taken ? "good" : worse ? "bad" : "busy";
    return markup`<li id="version-${key}"><div class="spread">
<h3 class="beside">${mark(tone, letterOf(i))}Version ${key.slice(-7)}</h3>
${key === taken && pill("good", "Taken")}</div>
${facts(`Written by ${many(authors, "agent")}`, tests)}
${summary && markup`<p>${prose(summary)}</p>`}
${worse && markup`<p><b class="bad">Worse:</b> ${prose(worse.line)}</p>`}
${details(`diff-${key}`, many(lines, "changed line"), diff(text))}</li>`;
  });
}

/** @param other another result of the claim's call, and the words before it. */
function claimText(
  label: string,
  { says, call, quote }: Claim,
  other?: readonly [string, string],
): Html {
  const results = [call?.result ?? "", other?.[1] ?? ""].map(redact);
  const [own, second] = results.map((text) => code(clipAround(text, results, 240), 400));
  const contrast = other?.[1] && markup`; ${other[0]} ${second}`;
  return markup`<p><b>${label}:</b> ${prose(says)}
${call ? markup`${code(call.input, 400)} gives ${own}${contrast}.` : "(Read, not run.)"}
${quote && markup`The issue says “${prose(quote, 300)}”.`}</p>
${call?.setup[0] && block(call.setup.join("\n"), 2000)}`;
}

const findingLabels = {
  blocking: "Fault, not corrected",
  excused: "Fault, excused",
  rare: "Rare fault, not corrected",
  doubted: "Marked as doubtful",
  old: "Old bug",
};

function findingText(finding: Finding): Html {
  if (finding.status !== "corrected") return claimText(findingLabels[finding.status], finding);
  const label = finding.isRare ? "Corrected rare fault" : "Corrected fault";
  return claimText(label, finding, ["before,", finding.before]);
}

function examinationRow(sample: DrawnSample): readonly Html[] {
  const { answer, role, round, n } = sample;
  if (answer.kind !== "code" || !answer.examination) return [];
  const { isCorrected, decisions, comparison } = answer.examination;
  const id = role === "vote" ? `vote-${round}-${n}` : `examination-${round}`;
  const earlier = round === 0 ? "First examination" : `After the objections of round ${round}`;
  const claims = [
    answer.examination.findings.map(findingText),
    decisions.map((one) => [
      claimText(
        one.isOutdated
          ? "Decision, changed since"
          : one.isDisputed
            ? "Disputed decision"
            : "Decision",
        one,
      ),
      facts(...one.others.map((text, n) => prose(`${optionLetter(n + 1)}: ${text}`))),
    ]),
  ];
  const row = markup`<li id="${id}"><div class="spread">
<h3>${role === "vote" ? capitalize(seatName(sample)) : earlier}</h3>
${isCorrected ? pill("good", "Changed") : pill("plain", "Left as it is")}</div>
${facts(
  `Version ${answer.key.slice(-7)}`,
  `${many(comparison.changed.length + comparison.unchanged, "call")} compared with today's code`,
  comparison.differences > 0 && `The solutions differ in ${comparison.differences}`,
)}
${claims}
${isCorrected && details(`${id}-diff`, many(answer.lines, "changed line"), diff(answer.diff))}
</li>`;
  return [row];
}

/** @param samples in the order of their rounds. */
function voteRows(samples: readonly DrawnSample[]): readonly Html[] {
  const restart = samples.findLastIndex(
    ({ answer }) =>
      answer.kind === "code" && correctedIn(answer.examination).some((one) => !one.isRare),
  );
  return samples.flatMap((sample, i) => {
    const { answer, role, round, n } = sample;
    if (answer.kind !== "vote") return role === "vote" ? examinationRow(sample) : [];
    const verdict = answer.objections[0] ? pill("bad", "Objects") : pill("good", "Approves");
    return markup`<li id="vote-${round}-${n}"><div class="spread">
<h3>${capitalize(seatName(sample))}</h3>${verdict}</div>
${i < restart && facts("No longer counts: the patch was corrected since")}
${answer.objections.map((one) => claimText("Objection", one, ["expected", one.should]))}
${answer.rare.map((one) => claimText("Rare fault, not corrected", one))}</li>`;
  });
}
