// The versions of code in an election, with their votes, and the results in which they differ.
import { letterOf } from "../../../core/brief/brief.ts";
import { around } from "../../../core/text/clip.ts";
import { distinct } from "../../../core/election/classes.ts";
import { decideUnit, type Recount } from "../../../core/election/decide.ts";
import { observationOf, type Election, type Patch } from "../../../core/election/election.ts";
import { findingsOf, type Finding } from "../../../core/election/findings.ts";
import { findingLine } from "../../../core/election/question.ts";
import type { Ruled } from "../../../core/election/rulings.ts";
import { capital, many } from "../../../core/report/numbers.ts";
import type { TransitionContext } from "../../../core/run/unit/state.ts";
import { redact } from "../../../engine/secrets.ts";
import { markup, type Html, type Value } from "../html.ts";
import {
  bar,
  code,
  details,
  diff,
  facts,
  line,
  list,
  mark,
  pill,
  prose,
  section,
} from "../parts.ts";

interface Standing extends Recount {
  /** Each text once, in the order of their samples. */
  readonly versions: readonly Patch[];
  readonly winner: string | null;
}

const rowsMax = 50;

const verdicts: Readonly<Record<Ruled["verdict"], Html>> = {
  asked: pill("good", "As asked"),
  fine: pill("plain", "Acceptable"),
  misses: pill("bad", "Misses the issue"),
  breaks: pill("bad", "Regression"),
  open: pill("warn", "Divided"),
};

/** Nothing for the check of a whole program, in which no versions compete. */
export function versionSections(election: Election, context: TransitionContext | null): Value {
  if (context?.decide) return null;
  const standing = standingOf(election, context);
  const versions = standing.versions.map((patch) => versionRow(election, standing, patch));
  const rows = differences(election, standing);
  const none =
    versions.length > 1 ? "No call or test has told them apart." : "There are no rivals.";
  const left = rows.length > rowsMax ? ` The first ${rowsMax} of ${rows.length} are shown.` : "";
  const notes = [
    "Versions that behave alike pool their votes.",
    `Calls with different results, and new tests that fail.${left}`,
  ];
  return [
    section("answers", "Answers", list(versions, "None has arrived yet."), notes[0]),
    section("apart", "What tells them apart", list(rows.slice(0, rowsMax), none), notes[1]),
  ];
}

function standingOf(election: Election, context: TransitionContext | null): Standing {
  let count: Recount = { candidates: [], votes: [], ruled: [] };
  const decided = context && decideUnit(election, context.rules, (latest) => (count = latest));
  const patches = election.samples.flatMap(({ answer }) => (answer.kind === "code" ? answer : []));
  const winner = decided?.kind === "elected" ? decided.won.key : null;
  return { ...count, versions: distinct(patches), winner };
}

function letter({ versions, candidates, winner }: Standing, key: string): Html {
  const isOut = candidates.find(({ patch }) => patch.key === key)?.class === null;
  const tone = key === winner ? "good" : isOut ? "bad" : "busy";
  return mark(tone, letterOf(versions.findIndex((one) => one.key === key)));
}

function versionRow(election: Election, standing: Standing, patch: Patch): Html {
  const { key, lines } = patch;
  const { candidates, votes, winner, versions } = standing;
  const own = candidates.find((one) => one.patch.key === key);
  const authors = election.samples.filter(({ answer }) => "key" in answer && answer.key === key);
  const solutions = authors.filter(({ role }) => role === "code").length;
  const pooled = votes.filter(
    ({ candidate }) => candidate && candidate.class === own?.class,
  ).length;
  const alike = candidates
    .filter((one) => one !== own && one.class === own?.class)
    .map((one) => letterOf(versions.findIndex((other) => other.key === one.patch.key)));
  const status = !own
    ? pill("plain", "Not counted yet")
    : own.class === null
      ? pill("bad", "Out")
      : key === winner && pill("good", "Elected");
  const suites = observationOf(election, key)?.suites ?? [];
  const passed = suites.flatMap((suite) => suite.passed).length;
  const tests = passed + suites.flatMap(({ failed }) => failed).length;
  const refused = own?.refused[0];
  const isFix = authors.some(({ role }) => role === "repair");
  const counts = own?.class != null;
  return markup`<li id="version-${key}"><div class="spread">
<h3 class="beside">${letter(standing, key)}Version ${key.slice(-7)}</h3>${status}</div>
${facts(
  counts && markup`${bar(pooled, votes.length, "good")}${pooled} of ${many(votes.length, "vote")}`,
  counts && alike.length > 0 && `Pooled with ${alike.join(", ")}`,
  solutions > 0 && `Written by ${many(solutions, "agent")}`,
  isFix && `${solutions > 0 ? "Also a" : "A"} fix of another version`,
  tests > 0 && `${passed} of ${many(tests, "new test")} passed`,
)}
${refused && markup`<p><b class="bad">Refused:</b> ${prose(findingLine(refused))}</p>`}
${details(`diff-${key}`, many(lines, "changed line"), diff(patch.diff))}</li>`;
}

function differences(election: Election, standing: Standing): readonly Html[] {
  const observed = standing.versions.filter(({ key }) => observationOf(election, key));
  const findings = findingsOf(election, observed, false);
  const rulings = new Map(standing.ruled.map((one) => [one.id, one]));
  const outcome = (finding: Finding, shown: Html): Html => {
    const ruling = rulings.get(finding.id);
    const isDismissed = finding.kind === "case" && /^(?:asked|fine)$/.test(ruling?.verdict ?? "");
    const why = ruling && ruling.objections > 0 ? prose(capital(ruling.why), 400) : null;
    const verdict = ruling ? verdicts[ruling.verdict] : pill("plain", "Not judged yet");
    return markup`<div class="result">
<span class="wrap">${finding.versions.map((key) => letter(standing, key))}</span>
<span>${shown}<small>${why}</small></span>
${isDismissed ? pill("plain", "Test dismissed") : verdict}</div>`;
  };
  const results = findings.filter((one) => one.kind === "result");
  const calls = [...Map.groupBy(results, ({ row }) => row)].flatMap(([id, row]) => {
    const [first, second] = row;
    if (!first || !second) return [];
    const texts = [first.today, ...row.map(({ result }) => result)].map(redact);
    const shown = (text: string): Html => code(around(redact(text), texts, 240), 400);
    return markup`<li id="call-${id}"><h3>${code(first.input, 400)}</h3>
<div class="result"><span class="muted">Today</span><span>${shown(first.today)}</span></div>
${row.map((one) => outcome(one, shown(one.result)))}</li>`;
  });
  const failing = findings.filter((one) => one.kind === "case");
  const cases = [...Map.groupBy(failing, ({ name }) => name)].map(
    ([name, all]) => markup`<li id="case-${all[0]?.id}">
<h3>Failing test: ${line(name)}</h3>
${all.map((one) => outcome(one, markup`<small>${line(one.error, 200)}</small>`))}</li>`,
  );
  return [...calls, ...cases];
}
