// A solver may find an existing test outdated that the brief has not named. It says so in its
// answer, and may then rewrite that test. Voters judge the change, and a person is told of it.
// It may also name the test files that its change can affect, which its tries then run.
import type { Unit } from "../../../core/brief/brief.ts";
import type { Answer, Patch, Suite } from "../../../core/election/election.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { isOutdated } from "../../../core/verify/test-baseline.ts";
import type { AgentAssignment, UnitContext } from "../assignment.ts";

const prompts = openPrompts("src/engine/agents/solving/outdated-tests.yaml");

const [namesMax, nameCharsMax] = [30, 300];
const outdatedLine = /^[-* ]{0,4}outdated:(.*)\n?/gimu;
const affectsLine = /^[-* ]{0,4}affects:(.*)\n?/gimu;

export const outdatedOffer = prompts("outdatedOffer");

/** The unit as it is for one author's tests. */
export const outdatedWith = (unit: Unit, { outdated = [] }: Pick<Patch, "outdated">): Unit => ({
  ...unit,
  outdated: [...unit.outdated, ...outdated],
});

/** No line is read after the first edit, because the text of a file may hold anything. */
export function readNames(body: string, line: RegExp) {
  const end = /^\s*@@\s|$(?![^])/mu.exec(body)?.index ?? body.length;
  const head = body.slice(0, end);
  const names = [...head.matchAll(line)]
    .map(([, name = ""]) => clipText(name.trim().replace(/^`(.*)`$/u, "$1"), nameCharsMax))
    .filter((name) => !/^\W*(?:none)?\W*$/iu.test(name));
  return { names, rest: head.replace(line, "") + body.slice(end) };
}

export const readOutdated = (body: string) => readNames(body, outdatedLine);

function withNames(answer: Answer, outdated: readonly string[]): Answer {
  if (outdated.length === 0) return answer;
  if (answer.kind !== "code") return answer;
  return { ...answer, outdated, ...(answer.suite && { suite: { ...answer.suite, outdated } }) };
}

/** @param open makes the assignment, whose tries then count the named tests as outdated. */
export async function withOutdatedTests(
  {
    withTests = false,
    outdated: known = [],
    affects = [],
  }: Pick<Suite, "outdated" | "affects"> & { readonly withTests?: boolean },
  context: UnitContext,
  open: (context: UnitContext) => Promise<AgentAssignment>,
): Promise<AgentAssignment> {
  const named = { tests: known, files: affects };
  if (!withTests && named.tests.length === 0) return open(context);
  const planned = context.unit.outdated;
  // The assignment's tries read these lists, so they grow in place.
  const outdated = [...planned, ...named.tests];
  const namedTests: string[] = [];
  const assignment = await open({
    ...context,
    unit: { ...context.unit, outdated },
    namedTests,
    mayNameOutdated: withTests,
  });
  const { asked } = assignment;
  return {
    ...assignment,
    ...(withTests && { asked: { ...asked, form: `${asked.form}\n${prompts("nameOutdated")}` } }),
    memory: { ...assignment.memory, named },
    async check(reply) {
      const affected = readNames(reply.body, affectsLine);
      const files = affected.names.flatMap((line) => line.match(/[^\s,`]+/gu) ?? []);
      named.files = [...new Set([...named.files, ...files])].slice(0, namesMax);
      namedTests.splice(0, Infinity, ...named.files);
      const { names, rest } = withTests
        ? readOutdated(affected.rest)
        : { names: [], rest: reply.body };
      const fresh = names.filter((name) => !named.tests.includes(name));
      named.tests = [...new Set([...named.tests, ...fresh])].slice(0, namesMax);
      outdated.splice(0, Infinity, ...planned, ...named.tests);
      const isOnlyNames = fresh.length > 0 && !/^\s*@@\s/mu.test(rest);
      const mode = isOnlyNames ? "again" : reply.mode;
      const checked = await assignment.check({ ...reply, body: rest, mode });
      const own = named.tests.filter((name) => !isOutdated(name, planned));
      return { ...checked, answer: withNames(checked.answer, own) };
    },
  };
}
