// Maintainers who open issues, and on each visit do what they planned or what Quorum asks of them.
import { findRepository } from "../forge/admin.ts";
import type { Forge } from "../forge/forge.ts";
import { Refusal } from "../forge/refusal.ts";
import type { Random } from "../simulate/random.ts";
import { demand } from "./program.ts";
import { labeller, messageIn, repositories } from "./repositories.ts";
import type { Desk, Moment, Notes, Story } from "./story.ts";
import {
  bot,
  isStatus,
  needsIn,
  numbersIn,
  pullsFor,
  stateIn,
  type PullThread,
  type Thread,
} from "./threads.ts";

export interface Office {
  readonly forge: Forge;
  readonly chance: Random;
  readonly threadsOf: (repository: string) => readonly Thread[];
}

/** How often somebody follows the same instruction before they give up. */
const triesMax = 4;

const spellings: readonly ((words: string) => string)[] = [
  (words) => `/quorum ${words}`,
  (words) => `/Quorum ${words.replace(/^./u, (first) => first.toUpperCase())}`,
  (words) => `/quorum\u00a0${words}\r\n`,
  (words) => `Hi, thanks for this!\n\n/quorum ${words}`,
  (words) => `> Comment \`/quorum stop\` to stop.\n\n/quorum ${words}`,
  (words) => `@quorum ${words}`,
  (words) => ` /QUORUM  ${words} `,
];

export async function openIssue({ forge: { admin } }: Office, story: Story): Promise<Notes> {
  const { repository, title, owner, author = owner, labelledBy = owner, asks = {} } = story;
  const demands = Object.entries(asks).map(([name, result]) => `- ${demand(name, result)}.`);
  const body = [story.text ?? "", demands.join("\n")].join("\n\n").trim();
  const number = await admin.createIssue(repository, author, { title, body });
  const login = labelledBy === labeller ? `${labeller}[bot]` : labelledBy;
  await admin.labelIssue(repository, login, number, ...story.labels);
  const sentence = /should say "(.+)"/u.exec(body)?.[1];
  const texts = sentence ? [{ path: "README.md", text: sentence }] : [];
  const twists = [...(story.twists ?? [])];
  return {
    story,
    number,
    results: { ...asks },
    texts,
    said: [],
    commits: [],
    lateEdits: 0,
    twists,
  };
}

/** One look at an issue. @returns false when there is no reason to come back. */
export async function visit(office: Office, notes: Notes): Promise<boolean> {
  const all = office.threadsOf(notes.story.repository);
  const issue = all.find(({ number }) => number === notes.number);
  if (issue === undefined || issue.closedAt !== null) return false;
  const status = issue.posts.findLast(isStatus)?.body ?? "";
  const needs = needsIn(status);
  const named = pullsFor(all, issue).find(
    ({ number, closedAt, pull }) =>
      closedAt === null && !pull.isDraft && numbersIn(needs).includes(number),
  );
  const desk = deskOf(office, notes, issue, named);
  const moment = momentOf(desk, status);
  const [twist] = notes.twists;
  if (twist && (twist.when === "soon" || twist.when === moment)) {
    notes.twists.shift();
    await twist.play(desk);
  } else if (twist ? twist.when !== "working" : notes.story.ends !== "dropped") {
    await follow(office, desk, moment, needs);
  }
  return stateIn(status) !== "done" || needs !== "";
}

function momentOf({ issue, pull }: Desk, status: string): Moment {
  const needs = needsIn(status);
  if (status === "") return issue.posts.some(({ by }) => by === bot) ? "refused" : "other";
  if (stateIn(status) === "working") return "working";
  if (stateIn(status) === "stopped") return "stopped";
  if (stateIn(status) === "waiting for approval") return "brief";
  if (needs.includes("`/quorum choose")) return "question";
  if (needs.includes("`/quorum budget")) return "budget";
  return pull && !/`\/quorum retry|re-?run/iu.test(needs) ? "pull" : "other";
}

async function follow(office: Office, desk: Desk, moment: Moment, needs: string): Promise<void> {
  if (moment === "pull" && desk.pull) return await accept(office, desk, desk.pull);
  if (/re-?run|run CI again/iu.test(needs)) return await rerun(office, desk);
  const words = /`\/quorum (approve|choose A|budget [^`]+|retry)`/u.exec(needs)?.[1];
  if (words === undefined) return;
  const tries = desk.issue.posts.filter(
    ({ by, body }) => by !== bot && body.toLowerCase().includes(words.toLowerCase()),
  );
  if (tries.length < triesMax) await desk.command(words);
}

async function rerun({ threadsOf }: Office, { admin, issue, notes }: Desk): Promise<void> {
  for (const { closedAt, pull } of pullsFor(threadsOf(issue.repository), issue)) {
    if (closedAt === null)
      await admin.rerunFailedJobs(issue.repository, notes.story.owner, pull.sha);
  }
}

/** Approves a pull request whose checks have passed, and merges it unless Quorum does. */
async function accept({ chance }: Office, { admin, notes }: Desk, thread: PullThread) {
  const { repository, owner, method } = notes.story;
  const { number, pull, posts } = thread;
  const passed = (name: string): boolean =>
    pull.checks.some((one) => one.name === name && ["success", "neutral"].includes(one.result));
  if (!passed("test")) return;
  const asks = pull.checks.some(
    (one) => one.name === "quorum/gate" && one.result === "action_required",
  );
  if (
    (asks && !passed("quorum/gate")) ||
    repository === repositories.ledger ||
    pull.base.startsWith("quorum/")
  ) {
    const approvals = posts.filter(({ review }) => review === "approved");
    if (approvals.length < triesMax) await admin.review(repository, owner, number, "APPROVE");
    return;
  }
  if (!passed("quorum/gate")) return;
  const drawn = (["merge", "squash", "rebase"] as const)[chance.between(0, 2)];
  // Where GitHub offers no rebase, people squash. A conflict makes them come back later.
  for (const one of [method ?? drawn, "squash"] as const) {
    try {
      await admin.mergePull(repository, owner, number, one);
      return;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  }
}

export const baseOf = (forge: Forge, story: Pick<Story, "repository" | "base">): string =>
  story.base ?? findRepository(forge.world, story.repository)?.defaultBranch ?? "";

function deskOf({ forge, chance }: Office, notes: Notes, issue: Thread, pull?: PullThread): Desk {
  const { admin } = forge;
  const { repository, owner } = notes.story;
  const say: Desk["say"] = async (text, expects, { by = owner, on = issue.number } = {}) => {
    notes.said.push({ id: await admin.comment(repository, by, on, text), expects });
  };
  return {
    admin,
    notes,
    issue,
    pull,
    base: baseOf(forge, notes.story),
    say,
    command(words, expects = "effect", on = issue.number) {
      const spell = spellings[chance.between(0, spellings.length - 1)];
      return say(spell?.(words) ?? words, expects, { on });
    },
    async commit(branch, subject, files) {
      const order = { branch, message: messageIn(repository, owner, "chore", subject) };
      notes.commits.push(await admin.pushCommit(repository, owner, order, files));
    },
  };
}
