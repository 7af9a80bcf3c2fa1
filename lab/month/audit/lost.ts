// Nothing is lost: issues end as people meant them, comments are answered, and no commit is gone.
import { hourMs, minuteMs } from "../calendar.ts";
import type { Case, Evidence } from "../evidence.ts";
import { resultOf } from "../program.ts";
import type { Ending } from "../story.ts";
import { bot, isStatus, needsIn, stateIn, type Thread } from "../threads.ts";
import { answersToEdits, excerpt, exchangesOf, nameOf, threadsOf } from "./reading.ts";

export function lost(evidence: Evidence): readonly string[] {
  const unanswered = exchangesOf(evidence)
    .filter(({ post, expects, answers }) =>
      expects === "reply" ? answers.length === 0 : expects === "effect" && !isAcknowledged(post),
    )
    .map(({ thread, post }) => `${nameOf(thread)}: ${excerpt(post.body)} was not answered`);
  const unreachable = evidence.commits
    .filter(({ sha }) => !evidence.reachable.has(sha))
    .map(({ repository, sha }) => `${repository}: no branch leads to a person's commit ${sha}`);
  const issues = evidence.cases.flatMap((one) => {
    const name = nameOf(threadsOf(evidence, one).issue);
    const faults = [...faultsOf(evidence, one), ...unheard(threadsOf(evidence, one).issue)];
    return faults.map((fault) => `${name}: ${fault}`);
  });
  return [...issues, ...unanswered, ...unreachable];
}

const isAcknowledged = ({ reactions }: { reactions: readonly string[] }) =>
  reactions.includes("+1");

/** How an issue stands for somebody who reads it; null if they cannot tell. */
export function endingOf(evidence: Evidence, one: Case): Ending | null {
  const { issue, pulls, status } = threadsOf(evidence, one);
  if (status === "") return issue.posts.some(({ by }) => by === bot) ? "refused" : null;
  const last = pulls.findLast(({ pull }) => !pull.base.startsWith("quorum/"));
  if (last?.pull.isMerged && stateIn(status) === "done") return "merged";
  const closed = [issue, last].flatMap((thread) => thread?.events.at(-1) ?? []);
  if (closed.some(({ by, what }) => what === "closed" && by !== bot)) return "dropped";
  if (stateIn(status) === "done" && pulls.length === 0) return "answered";
  return needsIn(status) === "" ? null : "waiting";
}

function faultsOf(evidence: Evidence, one: Case): readonly string[] {
  const { story, twists, results, texts, files, base } = one;
  const [meant, ending] = [story.ends ?? "merged", endingOf(evidence, one)];
  if (ending !== meant) return [`it should be ${meant}, but is ${ending ?? "left without a word"}`];
  const untouched = story.isNew ? null : 11;
  const wrong = Object.entries(results).flatMap(([name, asked]) => {
    const [wanted, found] = [
      (ending === "merged" ? asked : null) ?? untouched,
      resultOf(files, name),
    ];
    return found === wanted ? [] : [`${name}(10) on ${base} returns ${found}, not ${wanted}`];
  });
  // GitHub closes an issue only for a merge into the default branch.
  const isFixed = !story.base && !Object.values(results).includes(null);
  const { issue } = threadsOf(evidence, one);
  const { closedAt, posts } = issue;
  const isOpen = closedAt === null;
  // An edit of the status notifies nobody.
  const isTold = posts.some((post) => post.by === bot && !isStatus(post));
  return [
    ...wrong,
    ...(answersToEdits(issue).length < one.lateEdits ? ["an edit was not answered"] : []),
    ...(meant === "answered" && !isTold ? ["nobody was notified of the answer"] : []),
    ...(ending === "merged" ? unlogged(one) : []),
    ...texts
      .filter(({ path, text }) => ending === "merged" && !files.get(path)?.includes(text))
      .map(({ path, text }) => `${path} on ${base} lacks ${excerpt(text)}`),
    ...(ending === "merged" && isOpen === isFixed
      ? [`it is merged and ${isOpen ? "open" : "closed"}`]
      : []),
    ...twists.map(({ what }) => `the moment never came at which somebody ${what}`),
  ];
}

/** Where a repository keeps changelog fragments, each changed function is named in one. */
function unlogged({ results, files }: Case): readonly string[] {
  const entries = [...files].filter(([path]) => path.startsWith("changelog.d/"));
  return Object.keys(results)
    .filter((name) => entries.length > 0 && !entries.some(([, text]) => text.includes(name)))
    .map((name) => `the changelog does not name ${name}`);
}

const isHeld = (status = ""): boolean =>
  ["needs a person", "waiting for approval"].includes(stateIn(status));

/** Work that stands still for an hour or more, for something new, of which no comment told. */
function unheard({ posts }: Thread): readonly string[] {
  const told = posts.filter((post) => post.by === bot && !isStatus(post)).map(({ at }) => at);
  return posts.filter(isStatus).flatMap(({ revisions }) =>
    revisions
      .filter(({ at, body }, i) => {
        const isNew = !revisions.slice(0, i).some((one) => needsIn(one.body) === needsIn(body));
        const begins = i > 0 && isHeld(body) && !isHeld(revisions[i - 1]?.body);
        const end = revisions.slice(i).find((one) => !isHeld(one.body))?.at ?? Infinity;
        const isTold = told.some((when) => when >= at - minuteMs && when <= at + hourMs);
        return isNew && begins && end - at >= hourMs && !isTold;
      })
      .map(({ body }) => `nobody was notified of ${excerpt(needsIn(body))}`),
  );
}
