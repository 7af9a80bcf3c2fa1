// How a local run continues: from its journal, with a person's answers, and only with the inputs
// that it started with.
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { machineClock } from "../adapters/clock.ts";
import { makeFolder } from "../adapters/make-folder.ts";
import type { SqliteJournal } from "../adapters/sqlite/journal.ts";
import type { OpenQuestion, Question } from "../core/brief/brief.ts";
import { answerProblem } from "../core/command/table.ts";
import { digest, shortSha } from "../core/kernel.ts";
import { questionText } from "../core/report/blocked.ts";
import { blockingBudget } from "../core/report/budget.ts";
import { headlineOf, statusLine } from "../core/report/headline.ts";
import { many } from "../core/report/numbers.ts";
import { finalReviewName, localStateOf, type AwaitedReview } from "./ending.ts";
import { isDelivering } from "../core/run/delivery.ts";
import type { CommandEvent } from "../core/run/event.ts";
import type { RunId } from "../core/run/names.ts";
import { ownQuestions, parseAddressedAnswer } from "../core/run/question.ts";
import type { BudgetAmount } from "../core/run/spend.ts";
import {
  approvesProject,
  awaitsProjectApproval,
  budgetOf,
  isOver,
  liveChildren,
  projectNames,
  type Run,
} from "../core/run/state.ts";
import { areChildrenIdle } from "../features/child-runs/report.ts";
import { namesDecision } from "../core/decisions/model.ts";
import { readOverruling } from "../core/decisions/run/overrule.ts";
import { approvalProblem, packageNamesOf } from "../features/new-packages/report.ts";
import {
  approvablePackages,
  awaitedPackages,
  rejectedPackageName,
} from "../features/new-packages/run.ts";
import { projectText } from "../features/new-project/report.ts";
import type { Package } from "../languages/packages.ts";
import type { openLocalEngine } from "./local-engine.ts";
import { replyProblem, type openReviews } from "./terminal-questions.ts";
import { Refusal } from "./verb.ts";

type LocalApp = Awaited<ReturnType<typeof openLocalEngine>> & {
  readonly reviews: ReturnType<typeof openReviews>;
  readonly journal: Pick<SqliteJournal, "reopen">;
};

export interface Person {
  /** Their answer to the question or the decisions of a kept run. */
  readonly choice?: string | null;
  /** The total that they want a kept run to have. */
  readonly budget?: BudgetAmount | null;
  /** Asks them now; null: they answer later. */
  readonly ask?: ((question: Question) => Promise<string | null>) | null;
  /** Their decisions on the project, packages and units that a kept run is waiting for. */
  readonly packages?: PackageChoices;
  /** Asks them now whether they approve a package; null: they answer later. */
  readonly confirm?: ((wanted: Package) => Promise<boolean | null>) | null;
  /** Asks them now whether they approve a new project, or a unit's change. */
  readonly approves?:
    ((text: string, name: string, review?: AwaitedReview) => Promise<boolean>) | null;
  /** Lets them act on the idle run by other means, such as a comment. Returns whether they did. */
  readonly acts?: (run: Run) => Promise<boolean>;
  say(line: string): void;
}

export interface PackageChoices {
  readonly approve: readonly string[];
  /** A name, and optionally the reason after it. */
  readonly reject: string | null;
}

/** Whether the run is over or waits for a person, and has delivered and published all. */
export function isIdle(run: Run): boolean {
  if (isDelivering(run)) return false;
  if (run.phase.kind === "failed" || run.retries.get("publish")?.lasting) return true;
  const told = (run.status.published?.revision ?? 0) >= run.status.revision;
  return told && headlineOf(run).state !== "working";
}

/** The questions of a run and its descendants, each with the run that asks. */
function openQuestions(app: LocalApp, run: Run): readonly (OpenQuestion & { run: Run })[] {
  if (run.phase.kind !== "units" && run.phase.kind !== "blocked") return [];
  const below = liveChildren(run).flatMap(([, { run: id }]) => (id && app.engine.read(id)) ?? []);
  return [
    ...ownQuestions(run).map((one) => ({ ...one, run })),
    ...below.flatMap((child) => openQuestions(app, child)),
  ];
}

/** The first of them; null where there is none. */
export const openQuestion = (app: LocalApp, run: Run) => openQuestions(app, run)[0] ?? null;

/** Answers the named or first question. Throws Refusal if there is none or the text is unfit. */
async function answerQuestion(app: LocalApp, run: Run, reply: string): Promise<void> {
  const { id, asked, text } = parseAddressedAnswer(openQuestions(app, run), reply);
  if (!asked) {
    const what = id ? `question ${id}` : "question";
    throw new Refusal(`--choose was not used: the run has no open ${what}. Leave it out.`);
  }
  const problem = replyProblem(asked.question, text);
  if (problem !== null) {
    throw new Refusal(`--choose was not used: ${problem}.\n${questionText(asked.question)}`);
  }
  const choice = { ...originOf(asked.run), unit: null, text: `${asked.id} ${text}` };
  await tellAll(app, asked.run, [{ kind: "chosen", ...choice }]);
}

/** `--choose` as a command about decisions. Its key ends in the digest of its text. */
export function choiceEvent({ started: { by } }: Run, text: string) {
  const at = machineClock.now();
  const key = `${at} ${digest(text)}`;
  return { kind: "chosen", at, by, key, unit: null, text, reopens: true } as const;
}

/** @returns false where the text is not about decisions. Throws Refusal if it fits none. */
async function overruleDecisions(app: LocalApp, run: Run, text: string, person: Person) {
  const [id, event] = [run.started.run, choiceEvent(run, text)];
  const read = readOverruling(run, event);
  if (read === null && isOver(run) && namesDecision(text) && run.answeredQuestions.length === 0) {
    throw new Refusal("--choose was not used: the run has listed no decision. Leave it out.");
  }
  // The command with which a question was answered may be repeated after the run's end.
  const parts = run.units.flatMap(({ child }) => (child?.run && app.engine.read(child.run)) ?? []);
  const isOldAnswer =
    !namesDecision(text) &&
    isOver(run) &&
    [run, ...parts]
      .flatMap(({ answeredQuestions }) => answeredQuestions)
      .some(({ answer }) => text.endsWith(answer) || /^(?:Q\S+ )?[a-z]$/iu.test(text));
  if (read === null || isOldAnswer) return false;
  const problem = answerProblem(text) ?? (read.ok ? null : read.error);
  if (problem !== null) throw new Refusal(`--choose was not used: ${problem}.`);
  app.journal.reopen(id);
  const told = await app.runs.tell(id, event);
  if (!told.ok) throw new Refusal(told.error);
  if (told.value) person.say(told.value);
  return true;
}

/** @returns whether anything was decided. Throws Refusal for a name that is not waiting. */
async function applyDecisions(
  app: LocalApp,
  run: Run,
  { approve, reject }: PackageChoices,
): Promise<boolean> {
  if (awaitsProjectApproval(run)) return decideProject(app, run, { approve, reject });
  const open = packageNamesOf(approvablePackages(run));
  const isReview = (name: string) =>
    name === finalReviewName ||
    run.plan.units.some(({ id }) => id === name.replace(/(?:\.u\d+)+$/u, ""));
  const packages = approve.filter(
    (name) => open.includes(name) || !(isReview(name) || projectNames(run).includes(name)),
  );
  const reviews = app.reviews.waiting(run).filter(({ name }) => approve.includes(name));
  const decided = await decidePackages(app, run, { approve: packages, reject });
  for (const review of reviews) app.reviews.approve(review);
  return decided || reviews.length > 0;
}

/** After a rejection, agents write another brief with the reason. */
async function decideProject(app: LocalApp, run: Run, { approve, reject }: PackageChoices) {
  if (approve.length === 0 && reject === null) return false;
  if (approve.length > 0 && reject !== null) {
    throw new Refusal("Give either --approve or --reject for the new project.");
  }
  const packages = projectNames(run);
  if (reject === null && !approvesProject(run, approve)) {
    throw new Refusal(`--approve was not used: the new project needs --approve ${packages.join()}`);
  }
  const from = originOf(run);
  const events: readonly CommandEvent[] =
    reject === null
      ? [{ kind: "approved", ...from, packages }]
      : [
          { kind: "rejected", ...from, because: reject },
          { kind: "retried", ...from },
        ];
  await tellAll(app, run, events);
  return true;
}

type WithDiff = (run: Run, review: AwaitedReview) => Promise<AwaitedReview>;

/** Asks for the approval of a new project or of a unit. Returns whether one was given. */
async function askForApproval(app: LocalApp, run: Run, { approves }: Person, withDiff: WithDiff) {
  if (awaitsProjectApproval(run)) {
    const names = projectNames(run);
    if (!(await approves?.(projectText(run), names.join()))) return false;
    return decideProject(app, run, { approve: names, reject: null });
  }
  for (const review of app.reviews.waiting(run)) {
    if (!(await approves?.((await withDiff(run, review)).text, review.name, review))) continue;
    app.reviews.approve(review);
    return true;
  }
  return false;
}

async function decidePackages(app: LocalApp, run: Run, { approve, reject }: PackageChoices) {
  // The same command resumes a run, so it may repeat an approval.
  const units = [run, ...app.engine.live()].flatMap(({ plan }) => plan.units);
  const planned = packageNamesOf(units.flatMap(({ packages = [] }) => packages));
  const open = packageNamesOf(approvablePackages(run));
  const packages = approve.filter((name) => open.includes(name) || !planned.includes(name));
  const problem = approvalProblem(run, packages);
  if (problem !== null) throw new Refusal(`--approve was not used: ${problem}`);
  const rejected = reject === null ? null : rejectedPackageName(run, reject);
  if (rejected === undefined) {
    throw new Refusal("--reject was not used: no unit is waiting for that package. Leave it out.");
  }
  if (rejected !== null && approve.includes(rejected)) {
    throw new Refusal(`Both --approve and --reject name ${rejected}. Leave one out.`);
  }
  const from = originOf(run);
  const events = [
    ...(packages.length > 0 ? [{ kind: "approved", ...from, packages } as const] : []),
    ...(reject === null ? [] : [{ kind: "rejected", ...from, because: reject } as const]),
  ];
  await tellAll(app, run, events);
  return events.length > 0;
}

/** Who gives a command to a local run, and when. */
const originOf = ({ started }: Run) => ({ at: machineClock.now(), by: started.by });

/** Throws Refusal if the run refuses one. */
async function tellAll({ runs }: LocalApp, run: Run, events: readonly CommandEvent[]) {
  for (const told of await Promise.all(events.map((one) => runs.tell(run.started.run, one)))) {
    if (!told.ok) throw new Refusal(told.error);
  }
}

/**
 * Resumes the run from its journal. What was blocked is retried, as by `/quorum retry`, unless the
 * run has a question: without its answer a retry would pay for the same question again.
 * @returns the run where nothing will move, and null where it works.
 */
export async function resumeLocalRun(
  app: LocalApp,
  id: RunId,
  folder: string,
  person: Person,
): Promise<Run | null> {
  const { engine, runs } = app;
  const run = engine.read(id);
  const unreadable = engine.unreadable(id);
  if (unreadable !== null) throw new Refusal(unreadable);
  if (run === null) throw new Error("A bug in Quorum: the journal lost the run that it named");
  const state = localStateOf(run, app.reviews.waiting(run));
  person.say(`resuming the run in ${folder}: ${statusLine(run, state)}`);
  const { choice: given = null, budget = null } = person;
  // The same command resumes a run, so it may repeat the answers to its decisions.
  const isRepeated = given !== null && run.commands?.at(-1)?.key.endsWith(digest(given));
  const choice = isRepeated ? null : given;
  const overrules = choice !== null && (await overruleDecisions(app, run, choice, person));
  if (isOver(run) && !overrules) {
    const [[review], names] = [app.reviews.waiting(run), person.packages?.approve ?? []];
    if (review && (names.includes(review.name) || names.includes(finalReviewName)))
      app.reviews.approve(review);
    return run;
  }
  const raises = budget !== null && budget.amount !== budgetOf(run)[budget.limit];
  if (raises) {
    const told = await runs.tell(id, { kind: "budgetRaised", ...originOf(run), ...budget });
    if (!told.ok) throw new Refusal(`--budget was not used. ${told.error}`);
  }
  engine.resume();
  if (choice !== null && !overrules) await answerQuestion(app, run, choice);
  const decided =
    person.packages !== undefined && (await applyDecisions(app, run, person.packages));
  if (choice !== null || decided || !isIdle(run)) return null;
  // A retry on top would restart the elections of other blocked units.
  if (raises && blockingBudget(run) === budget.limit) return null;
  const idle = raises || !areChildrenIdle(run, (child) => engine.read(child)) ? null : run;
  if (openQuestion(app, run)) return idle;
  const again = { kind: "retried", ...originOf(run) } as const;
  // What it waits for may be a child run that is blocked.
  const told = await Promise.all(engine.live().map((one) => runs.tell(one.started.run, again)));
  return told.some(({ ok }) => ok) ? null : idle;
}

/** Waits until the run is idle, or until an error occurs. */
export function awaitIdle() {
  let next = Promise.withResolvers<Run>();
  const failed = Promise.withResolvers<never>();
  failed.promise.catch(() => undefined);
  const orFail = <T>(waiting: Promise<T>): Promise<T> => Promise.race([failed.promise, waiting]);
  return {
    onIdle: (run: Run): void => next.resolve(run),
    fail: failed.reject,
    /** Resolves once the run is idle and nobody answers a question. */
    async last(app: LocalApp, person: Person, withDiff: WithDiff): Promise<Run> {
      const { ask, confirm, acts } = person;
      for (;;) {
        const run = await orFail(next.promise);
        if (
          app.reviews.renew(run) ||
          (await acts?.(run)) ||
          ((await orFail(askForApproval(app, run, person, withDiff))) && !isOver(run))
        ) {
          next = Promise.withResolvers<Run>();
          continue;
        }
        const [wanted] = awaitedPackages(run);
        const yes = wanted && confirm ? await orFail(confirm(wanted)) : null;
        if (wanted && yes !== null) {
          next = Promise.withResolvers<Run>();
          const { name } = wanted;
          await applyDecisions(app, run, { approve: yes ? [name] : [], reject: yes ? null : name });
          continue;
        }
        const asked = openQuestion(app, run);
        const text = asked && ask ? await orFail(ask(asked.question)) : null;
        if (text === null) return run;
        next = Promise.withResolvers<Run>();
        await answerQuestion(app, run, text);
      }
    },
  };
}

// What a run's folder says about itself, so that only the same run is resumed there.

const inputsShape = z.object({
  version: z.literal(1),
  repo: z.string(),
  head: z.string(),
  title: z.string(),
  body: z.string(),
  /** The issues of a backlog. */
  parts: z.array(z.object({ title: z.string(), body: z.string() })).optional(),
  /** The command that judges a change. */
  judge: z.string(),
  /** What `--project` said. */
  project: z.string().optional(),
  models: z.array(z.string()),
  /** As in QUORUM_SEED. */
  seed: z.string(),
});

/** The inputs that a run started with. They never change. */
export type RunInputs = Readonly<Omit<z.output<typeof inputsShape>, "version">>;

const fileIn = (folder: string): string => join(folder, "run.json");

/**
 * Makes the folder where it is new.
 * @returns the inputs of the run in it; null when it is empty. Throws Refusal for one that
 * holds something else, and for a path that is no folder and cannot become one.
 */
export function readInputs(folder: string): RunInputs | null {
  // A crash or a full disk during writeInputs leaves only its temporary file.
  if (entriesOf(folder).every((name) => name === "run.json.new")) return null;
  try {
    return inputsShape.parse(JSON.parse(readFileSync(fileIn(folder), "utf8")));
  } catch {
    throw new Refusal(
      `--keep ${folder} is not empty and holds no run to resume. Name a new folder; ` +
        "nothing was started.",
    );
  }
}

function entriesOf(folder: string): readonly string[] {
  try {
    if (!existsSync(folder)) makeFolder(folder);
    return readdirSync(folder);
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(
      `--keep ${folder} cannot be used (${because}). Name a writable folder; ` +
        "nothing was started.",
    );
  }
}

/** Whole or not at all. */
export function writeInputs(folder: string, inputs: RunInputs): void {
  const file = fileIn(folder);
  writeFileSync(`${file}.new`, JSON.stringify({ version: 1, ...inputs }), { flush: true });
  renameSync(`${file}.new`, file);
}

/** Throws Refusal when the folder's run started with different inputs. */
export function requireSameInputs(folder: string, kept: RunInputs, now: Partial<RunInputs>): void {
  const wrong = inputDifference(kept, { ...kept, ...now });
  if (wrong === null) return;
  throw new Refusal(
    `--keep ${folder} holds a run ${wrong} To resume it, use the original arguments; ` +
      "for a different run, name a new folder. Nothing was started.",
  );
}

function inputDifference(kept: RunInputs, now: RunInputs): string | null {
  if (kept.repo !== now.repo) return `on ${kept.repo}, not on ${now.repo}.`;
  const before = [kept, ...(kept.parts ?? [])];
  const given = [now, ...(now.parts ?? [])];
  if (before.length !== given.length)
    return `for ${many(kept.parts?.length ?? 1, "issue")}, not for ${now.parts?.length ?? 1}.`;
  const other = before.find(
    ({ title, body }, i) => title !== given[i]?.title || body !== given[i].body,
  );
  if (other) return `for another issue, or another text of it: “${other.title}”.`;
  if (kept.head !== now.head)
    return `that began at ${shortSha(kept.head)}; HEAD is ${shortSha(now.head)} now.`;
  if (kept.project !== now.project)
    return kept.project ? `with --project ${kept.project}.` : "without --project.";
  if (kept.judge !== now.judge)
    return `that is tested with: ${kept.judge}; not with: ${now.judge}.`;
  if (kept.seed !== now.seed) return `with QUORUM_SEED=${kept.seed}, not ${now.seed}.`;
  // One server's model can take over from another's; an answer book fits only its own run.
  const [were, are] = [kept.models.join(", "), now.models.join(", ")];
  return (were === "book") === (are === "book")
    ? null
    : `whose answers come from ${were}, not from ${are}.`;
}
