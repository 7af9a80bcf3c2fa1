// A conversation with the app on the forge, under the virtual clock.
import { oneUnit } from "./held.ts";
import { name, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

export async function talk(scene: Scene = {}) {
  const s = await virtualStage({ plan: oneUnit, ...scene });
  const { admin } = s.forge;
  const file = () => admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  const reaches = (issue: number, phase: string) =>
    s.within(10 * minute, () => s.run(issue).phase.kind === phase);
  return {
    ...s,
    reaches,
    admin,
    file,
    /** Files and labels an issue, and waits for a phase of its run. @returns its number. */
    async reach(label: string, phase: string): Promise<number> {
      const issue = await file();
      await admin.labelIssue(name, "ann", issue, label);
      await s.pass(5000);
      await reaches(issue, phase);
      return issue;
    },
    /** @returns the reactions that the comment has after five seconds. */
    async say(issue: number, text: string, as = "ann"): Promise<readonly string[]> {
      const id = await admin.comment(name, as, issue, text);
      await s.pass(5000);
      return await s.reactions(`issues/comments/${id}`);
    },
    async command(as: string, issue: number, text: string): Promise<string> {
      const id = await admin.comment(name, as, issue, text);
      await s.pass(5000);
      return await s.answer(issue, id);
    },
    async told(issue: number, words: string): Promise<string> {
      await s.within(10 * minute, async () => !!(await s.status(issue))?.body.includes(words));
      return await s.told(issue, words);
    },
    /** What Quorum wrote in answer to commands and labels. */
    replies: async (issue: number) =>
      (await admin.comments(name, issue)).filter((one) => /^<!-- quorum:(answer|trig)/.test(one)),
    count: (kind: string) => s.events.filter((one) => one.kind === kind).length,
  };
}
