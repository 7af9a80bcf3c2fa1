// Answers that a contract refused, and the question for a person when no answer meets one.
import type { Question } from "../brief/brief.ts";
import type { Answer, Breach } from "./election.ts";
import { clipText } from "../text/clip.ts";

/** The same for all answers that one contract refuses, whatever their failing inputs. */
export const breachCause = ({ requirement, ran }: Breach): string =>
  `the contract of ${requirement} ${ran ? "does not hold" : "could not be run"}`;

/** The answers that a contract refused in one sample, in order. */
export const breachesOf = (answer: Answer): readonly Breach[] =>
  ("breaches" in answer ? answer.breaches : null) ?? [];

export const contractOptions = {
  keep: "Keep the contract and fix the code",
  remove: "Remove the contract",
} as const;

const problemExcerpt = (problem: string): string => clipText(problem, 520);

/** Whether a person has already answered a question that showed this problem. */
export const wasProblemAsked = (
  decisions: readonly { readonly question: string }[],
  problem: string,
) => decisions.some(({ question }) => question.includes(problemExcerpt(problem)));

/**
 * The question for an election in which no version is viable; null if no contract is to blame.
 * @param cause why most answers failed.
 * @param areOut whether versions that meet the contracts were refused for their behaviour. Agents
 * may have bent their code to a wrong contract then.
 */
export function contractQuestion(
  answers: readonly Answer[],
  cause: string,
  areOut: boolean,
): Question | null {
  const last = answers.flatMap((answer) => breachesOf(answer).slice(-1));
  const [most = []] = [...Map.groupBy(last, breachCause).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  const bent = areOut && 2 * most.length > answers.length ? most[0] : undefined;
  const direct = last.find((one) => breachCause(one) === cause);
  const breach = direct ?? bent;
  if (!breach) return null;
  const { requirement, problem, ran } = breach;
  const what = !ran
    ? "It could not be run:"
    : `${direct ? "No answer meets it" : "The answers that meet it fail other checks"}. ` +
      "Counter-example:";
  const text =
    `Is the contract of ${requirement} right? ${what} ${problemExcerpt(problem)} ` +
    "To correct it, answer with the whole new contract; any other words keep it.";
  return { text, options: Object.values(contractOptions), contract: requirement };
}
