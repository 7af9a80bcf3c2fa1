// What a job must not write into the journal, which all readers of the repository can read.
import { expect, it } from "vitest";
import { registerSecrets } from "../../../../src/engine/secrets.ts";
import { oneUnit } from "../../../flows/held.ts";
import { name } from "../../../flows/stage.ts";
import { leaked, personalToken, random } from "../../../secrets.ts";
import { jobStage, schedule } from "./stage.ts";

it("keeps secrets out of a reply that waits in the journal", async () => {
  const s = await jobStage();
  const secret = "quorumsecretvalue";
  registerSecrets([secret]);
  const issue = await s.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "ann", issue, `/quorum help ${secret}`);
  expect(await s.job()).toBe("idle");
  const history = s.git("log", "--patch", "refs/quorum/journal");
  expect(history).toContain("<!-- quorum:refused -->");
  expect(history).not.toContain(secret);
});

it("stores no secret of an issue, a comment, a review or a check in any job", async () => {
  const s = await jobStage({ plan: oneUnit });
  const places = ["title", "comment", "edit", "log", "review", "command"];
  const said = (place: string): string => `DB_PASSWORD=${random(place, 24)}`;
  const words = { title: `Do it ${said("title")}`, body: `It fails with ${personalToken}.` };
  const issue = await s.admin.createIssue(name, "eve", words);
  await s.admin.comment(name, "ann", issue, `For me too, with ${said("comment")}`);
  await s.admin.labelIssue(name, "ann", issue, "quorum");
  await s.job();
  // Reading the issue again must not look like an edit.
  await s.job(schedule);
  expect(s.events.map(({ kind }) => kind)).not.toContain("issueEdited");
  await s.admin.editIssue(name, "ann", issue, { body: `${words.body} And ${said("edit")}` });
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.job();
  const output = `not ok 1 - refused ${said("log")} for mysql://app:hunter22@db.internal`;
  await s.admin.disturbCi(name, () => ({ conclusion: "failure", output }));
  await s.approveCi();
  await s.job();
  await s.admin.review(name, "ann", 2, "COMMENT", `/quorum is ${said("review")} right?`);
  await s.job();
  await s.admin.comment(name, "ann", issue, `/quorum fix try ${said("command")}`);
  await s.job();

  const history = s.git("log", "--patch", "refs/quorum/journal");
  for (const lead of ["Do it", "too, with", "And", "refused", "is", "try"]) {
    expect(history).toContain(`${lead} DB_PASSWORD=[redacted]`);
  }
  const secrets = [personalToken, ...places.map((place) => random(place, 24))];
  expect(secrets.flatMap((secret) => leaked(history, secret))).toEqual([]);
  expect(history).not.toContain("hunter22");
});
