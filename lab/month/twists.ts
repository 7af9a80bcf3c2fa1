// What people do to an issue besides following Quorum's instructions.
import { demand, licenceHeader, sourceOf } from "./program.ts";
import { licensedList, stranger } from "./repositories.ts";
import { pathIn, type Desk, type Expected, type Moment, type Twist } from "./story.ts";

const twist = (when: Moment, what: string, play: Twist["play"]): Twist => ({ when, what, play });

const pullOf = ({ pull }: Desk) => {
  if (pull === undefined) throw new Error("A twist for a pull request was played without one");
  return pull;
};

function editTo({ admin, notes, issue }: Desk, name: string, result: number): Promise<void> {
  const body = `On second thought, ${demand(name, result)}.`;
  return admin.editIssue(issue.repository, notes.story.owner, issue.number, { body });
}

export const editsFirst = (when: Moment, name: string, result: number): Twist =>
  twist(when, "edits the issue before work starts", async (desk) => {
    desk.notes.results[name] = result;
    await editTo(desk, name, result);
  });

/** The editor has write access, so the merged code has to follow the new text. */
export const editsLate = (name: string, result: number): Twist =>
  twist("working", "edits the issue after the approval", async (desk) => {
    desk.notes.results[name] = result;
    desk.notes.lateEdits += 1;
    await editTo(desk, name, result);
  });

export const commands = (when: Moment, words: string, expects: Expected = "effect"): Twist =>
  twist(when, `comments the command ${words}`, (desk) => desk.command(words, expects));

export const commandsOnPull = (words: string, expects: Expected): Twist =>
  twist("pull", `comments ${words} on the pull request`, (desk) =>
    desk.command(words, expects, pullOf(desk).number),
  );

export const says = (when: Moment, text: string, expects: Expected, by?: string): Twist =>
  twist(when, `comments ${text}`, (desk) => desk.say(text, expects, by ? { by } : {}));

export const rejects = (name: string, result: number): Twist =>
  twist("brief", "rejects the brief", async (desk) => {
    desk.notes.results[name] = result;
    await desk.command(`reject the price list changed: ${demand(name, result)}`);
  });

export const editsPlan = (words: string, dropped?: string): Twist =>
  twist("brief", `edits the plan: ${words}`, async (desk) => {
    if (dropped) desk.notes.results[dropped] = null;
    await desk.command(words);
  });

export const chooses = (letter: string, name: string, result: number): Twist =>
  twist("question", "answers the question", async (desk) => {
    desk.notes.results[name] = result;
    await desk.command(`choose ${letter}`);
  });

export const labels = (when: Moment, label: string): Twist =>
  twist(when, `adds the label ${label}`, async ({ admin, notes, issue }) => {
    await admin.unlabelIssue(issue.repository, notes.story.owner, issue.number, label);
    await admin.labelIssue(issue.repository, notes.story.owner, issue.number, label);
  });

export const reviews = (name: string, parameter: string): Twist =>
  twist("pull", "asks for a change in a review", async (desk) => {
    const { admin, notes, issue } = desk;
    const path = pathIn(notes.story, name);
    notes.texts.push({ path, text: `${name}(${parameter})` });
    const comments = [{ path, body: `Please name the parameter of ${name} \`${parameter}\`.` }];
    const draft = { comments };
    const { number } = pullOf(desk);
    const ids = await admin.reviewLines(issue.repository, notes.story.owner, number, draft);
    for (const id of ids) notes.said.push({ id, expects: "reply" });
  });

export const heckles: Twist = twist("pull", "a stranger comments on the pull request", (desk) =>
  desk.say("/quorum stop", "nothing", { by: stranger, on: pullOf(desk).number }),
);

export const pushesToPull: Twist = twist("pull", "commits on Quorum's branch", async (desk) => {
  const note = { path: `docs/issue-${desk.issue.number}.md`, text: "Checked by hand.\n" };
  desk.notes.texts.push(note);
  await desk.commit(pullOf(desk).pull.head, "add a note", { [note.path]: note.text });
});

/** The base branch gets another change of the same line. */
export const conflicts = (name: string): Twist =>
  twist("pull", "changes the same file on the base", async (desk) => {
    const path = pathIn(desk.notes.story, name);
    desk.notes.texts.push({ path, text: `${name}(cents)` });
    await desk.commit(desk.base, "rename a parameter", { [path]: sourceOf(name, 11, "cents") });
  });

/** Only CI's log tells of the rule. */
export const demandsHeader = (when: Moment, name: string): Twist =>
  twist(when, "adds a rule to CI", async (desk) => {
    const path = pathIn(desk.notes.story, name);
    desk.notes.texts.push({ path, text: licenceHeader });
    await desk.commit(desk.base, "require a licence header", { [licensedList]: `${path}\n` });
  });

export const closesPull: Twist = twist("pull", "closes the pull request", async (desk) => {
  const { number } = pullOf(desk);
  await desk.say("We will solve this another way.", "nothing", { on: number });
  await desk.admin.closePull(desk.issue.repository, desk.notes.story.owner, number);
});

export const closesIssue: Twist = twist("pull", "closes the issue", ({ admin, notes, issue }) =>
  admin.closeIssue(issue.repository, notes.story.owner, issue.number),
);
