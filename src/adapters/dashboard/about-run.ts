// How a run appears wherever it is named: its links, its state, and what it asks of people.
import { letterOf, setupHeading } from "../../core/brief/brief.ts";
import { capital } from "../../core/report/numbers.ts";
import { issueOf, type RunId } from "../../core/run/names.ts";
import { markup, type Html, type Value } from "./html.ts";
import { block, line, mark, pill, prose, type Tone } from "./parts.ts";
import { nameOf, type Summary } from "./summary.ts";
import type { Context } from "./viewer.ts";

const tones: Readonly<Record<Summary["state"], Tone>> = {
  working: "busy",
  "waiting for approval": "warn",
  "needs a person": "warn",
  "ready for review": "good",
  stopped: "plain",
  done: "good",
  failed: "bad",
  unreadable: "bad",
};

export const statePill = ({ state }: Summary): Html => pill(tones[state], capital(state));

export const runPath = ({ base }: Context, id: RunId): string => `${base}/runs/${id}`;

/** A link to an issue or a pull request, or just the text where the run is not on GitHub. */
export function onGithub(
  { github }: Context,
  { repository }: Summary,
  place: readonly ["issues" | "pull", number],
  text: Value,
): Html {
  if (github === null || repository === null) return markup`${text}`;
  const parts = [repository.owner, repository.name, ...place];
  const path = parts.map((one) => encodeURIComponent(String(one).toWellFormed())).join("/");
  return markup`<a href="${github}/${path}" rel="noreferrer">${text}</a>`;
}

export function issueLink(context: Context, run: Summary): Html {
  const issue = issueOf(run.id);
  return onGithub(context, run, ["issues", issue], line(`${nameOf(run.repository)}#${issue}`));
}

export const runLink = (context: Context, run: Summary): Html =>
  markup`<a href="${runPath(context, run.id)}">${line(run.title)}</a>`;

export const runHeading = (context: Context, run: Summary): Html =>
  markup`<div class="spread"><h3>${runLink(context, run)}</h3>${statePill(run)}</div>`;

export const doing = (run: Summary): Html => prose(capital(run.doing));

/** The questions and commands of the status comment. */
export function needs(context: Context, run: Summary): Html {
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
