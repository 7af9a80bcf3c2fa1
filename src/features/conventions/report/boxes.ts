// Which checkboxes of a template Quorum ticks: only whole claims that the run has shown to be true.
import type { Unit } from "../../../core/brief/plan.ts";
import { typeOf, type ChangeType } from "../model/title.ts";
import type { Docs } from "../../../core/election/election.ts";
import { regression } from "../../../core/election/winner.ts";
import type { Run } from "../../../core/run/state.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { describedBy } from "../run.ts";
import type { Proof } from "../../../core/run/unit/state.ts";
import { winnerOf } from "../../../core/report/numbers.ts";

/** What a run has shown of some of its units. */
export interface Shown {
  readonly units: readonly Unit[];
  readonly type: ChangeType;
  /** One for each unit, or none. */
  readonly proofs: readonly Proof[];
  readonly docs: readonly Docs[];
  readonly mayBreak: boolean;
  readonly command: string;
}

/** Of unit `i`, or of the whole run. */
export function shownBy(run: Run, i?: number): Shown {
  const isMeant = (_: unknown, j: number) => (i ?? j) === j && !run.units[j]?.skipped;
  const states = run.units.filter(isMeant);
  const proofs = states.flatMap(({ phase }) => ("proof" in phase && phase.proof) || []);
  const winners = states.flatMap((state) => winnerOf(state) ?? []);
  const flags = winners.flatMap((won) => won.flags.concat(won.warned));
  return {
    units: run.plan.units.filter(isMeant),
    type: typeOf(describedBy(run, i)),
    proofs: proofs.length === states.length ? proofs : [],
    docs: winners.flatMap(({ docs }) => docs ?? []),
    mayBreak: flags.includes("api-broken") || flags.includes(regression),
    command: shownTestCommand(run),
  };
}

const types: Readonly<Record<ChangeType, RegExp>> = {
  fix: /^(?:bug ?)?fix(?:es)?$|^bug$/u,
  feat: /^(?:new )?feat(?:ure)?$|^enhancement$/u,
  docs: /^doc(?:s|umentation)(?: \w+)?$/u,
  perf: /^perf(?:ormance)?(?: \w+)?$/u,
  refactor: /^(?:code )?refactor(?:ing)?$/u,
  test: /^tests?$/u,
};

const purpose = "(?: (?:for|to|that|which|where|when|if|as|accordingly|with my|in)\\b.*)?";

/** `I have added X for …`, `X added`, `There are X`. */
function done(thing: string): RegExp {
  const verb = "(?:add(?:ed)?|updated?|included?|wrote|there s|there are)(?: (?:or )?updated)?";
  const object = `(?:(?:an?|the|new|unit) )*(?:${thing})`;
  const active = `(?:(?:i ve|i have|i) )?${verb} ${object}`;
  const passive = `${object} (?:(?:is|are|was|were|has been|have been) )?${verb}`;
  return new RegExp(`^(?:${active}|${passive})${purpose}$`, "u");
}

const brings = ({ docs }: Shown, ...parts: Docs["brought"]): boolean =>
  docs.some(({ brought }) => parts.some((part) => brought.includes(part))) &&
  docs.every(({ lacks }) => !parts.some((part) => lacks.includes(part)));

const claims: readonly (readonly [RegExp, (shown: Shown) => boolean])[] = [
  [done("tests?(?: cases)?"), ({ proofs }) => proofs.some(({ own }) => own.length > 0)],
  [
    /^(?:(?:all|the|new|and|existing|unit) )*tests pass(?:ed)?(?: locally)?(?: with my changes)?$/u,
    ({ proofs }) =>
      proofs.length > 0 &&
      proofs.every(({ red = [], tests, provers }) => red.length === 0 && (tests > 0 || !provers)),
  ],
  [done("change(?:log|set)(?: md| entry)?|news fragment"), (shown) => brings(shown, "changelog")],
  [done("readme(?: md)?"), (shown) => brings(shown, "readme")],
  [done("documentation|docs"), (shown) => brings(shown, "readme", "comments")],
  [/^ai was used(?: to (?:generate|write|create) this (?:pr|pull request))?$/u, () => true],
];

/** Only a person can agree to terms, or say what they did themselves. */
const attests = /\b(?:agree|accept|certif|licen[cs]|cla\b|dco\b|acknowledg|confirm|sign|read\b)/iu;

const wordsOf = (claim: string): string =>
  claim
    .toLowerCase()
    .replace(/\([^)]*\)/gu, "")
    .replace(/[^a-z]+/gu, " ")
    .trim();

/** A new description, in which the boxes that only a person can tick stay ticked. */
export function withTicksOf(old: string, body: string): string {
  const ticked = [...old.matchAll(/^[ \t]*(?:[-*+]|\d+\.) +\[[xX]\](.*)/gmu)]
    .map(([, claim = ""]) => claim)
    .filter((claim) => attests.test(claim) || !claims.some(([form]) => form.test(wordsOf(claim))));
  return body.replace(/(?<=^[ \t]*(?:[-*+]|\d+\.) +)\[ \](.*)/gmu, (line, claim: string) =>
    ticked.includes(claim) ? `[x]${claim}` : line,
  );
}

/** @param isType the box stands in a list of types of change. */
export function isProven(claim: string, shown: Shown, isType: boolean): boolean {
  if (attests.test(claim)) return false;
  const commands = [...claim.matchAll(/`([^`]+ [^`]+)`/gu)].map(([, command]) => command);
  if (commands.some((command) => command !== shown.command)) return false;
  const words = wordsOf(claim);
  if (isType) return types[shown.type].test(words) && !(shown.mayBreak && /break/iu.test(claim));
  return claims.some(([form, holds]) => form.test(words) && holds(shown));
}
