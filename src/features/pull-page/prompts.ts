// The page of a pull request as one section of a prompt.
import { hasFailed } from "../../core/ci/ci-passed-or-failed.ts";
import { extendQuestion, type AgentQuestion } from "../../core/prompts/question.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { OpenThread, PullPage, ShownCheck } from "./model.ts";

const prompts = openPrompts("src/features/pull-page/prompts.yaml");

const [threadsMax, threadsCharsMax, checksCharsMax] = [20, 16_000, 28_000];

const quote = (text: string): string => text.replace(/^/gmu, "> ");

/** What the question shows already, such as a job's log, is not repeated. */
export function withPage(asked: AgentQuestion, page: PullPage | undefined): AgentQuestion {
  if (!page) return asked;
  const { number, threads, checks, queue } = page;
  const isShown = (text: string) => asked.sections.some(([, known]) => known.includes(text));
  const checksText = (some: readonly ShownCheck[]) =>
    clipText(some.map((one) => checkText(one, isShown)).join("\n"), checksCharsMax);
  const newest = threads.slice(-threadsMax);
  const text = [
    `This is pull request #${number}.`,
    ...newest.map((one) => threadText(one, threadsCharsMax / Math.max(5, newest.length))),
    checksText(checks.toSorted((a, b) => Number(hasFailed(b)) - Number(hasFailed(a)))),
    queue && `${prompts("queue", { because: queue.because })}\n${checksText(queue.checks)}`,
  ];
  const section = ["the pull request's page", text.filter(Boolean).join("\n\n")] as const;
  return extendQuestion(asked, [prompts("rule")], [section]);
}

function checkText(check: ShownCheck, isShown: (text: string) => boolean): string {
  const { name, status, conclusion, summary, log = "", annotations = [] } = check;
  const state = `Check ${name}: ${conclusion ?? status.replace("_", " ")}`;
  if (status === "completed" && !hasFailed(check)) return state;
  const words = [log === "" ? summary : isShown(log) ? "" : log, ...annotations];
  return [state, ...words.filter(Boolean).map(quote)].join("\n");
}

/** The first comment says what a thread is about, and the last ones where it stands. */
function threadText({ path, line, isOutdated, posts }: OpenThread, charsMax: number): string {
  const shown = posts.filter((_, i) => i === 0 || i >= posts.length - 2);
  const place = `${path}${line === null ? "" : ` line ${line}`}`;
  return [
    `Open thread on ${place}${isOutdated ? ", which has changed since" : ""}`,
    ...shown.map(({ by, author, text }) => {
      const words = clipText(text, Math.floor(charsMax / shown.length));
      return `${by}:\n${author === "stranger" ? prompts("stranger") : quote(words)}`;
    }),
  ].join("\n");
}
