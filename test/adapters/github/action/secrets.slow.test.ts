// What a job must not write into the journal, which all readers of the repository can read.
import { expect, it } from "vitest";
import { registerSecrets } from "../../../../src/engine/secrets.ts";
import { name } from "../../../flows/stage.ts";
import { jobStage } from "./stage.ts";

it("keeps secrets out of a reply that waits in the journal", async () => {
  const s = await jobStage();
  const secret = "quorumsecretvalue";
  registerSecrets([secret]);
  const issue = await s.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "ann", issue, `/quorum help ${secret}`);
  expect(await s.job()).toBe("idle");
  const history = s.git("log", "--patch", "refs/quorum/journal");
  expect(history).toContain("There is no command");
  expect(history).not.toContain(secret);
});
