// A run whose final pull request is ready for review, under a virtual clock and with a sandbox.
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { random } from "../../lab/simulate/random.ts";
import type { Tree } from "../../src/core/tree.ts";
import { oneUnit, phase } from "./held.ts";
import { name, settings, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

/** Fails the files that say "wrong", and is never out of slots. */
export const steadySandbox = (passed: (tree: Tree) => void = () => {}) =>
  simulatedSandbox(
    Object.assign(random("slots"), { chance: () => false }),
    async () => {},
    { count() {} },
    passed,
  );

/** @param more lines of the settings file. */
export async function reviewing(scene: Scene = {}, more = "") {
  /** Every tree that passed in the sandbox. */
  const passed: Tree[] = [];
  const sandbox = steadySandbox((tree) => void passed.push(tree));
  const files = { ".github/quorum.yml": `${settings}test: test\n${more}`, ...scene.files };
  const s = await virtualStage({ plan: oneUnit, sandbox, ...scene, files });
  const { admin } = s.forge;
  const issue = await s.labelled();
  await s.within(20 * minute, () => phase(s, issue) === "review");
  await s.pass(2 * minute);
  const { final, branch } = s.run(issue);
  const head = async (): Promise<string> => (await s.head(branch.name)) ?? "";
  const status = async (): Promise<string> =>
    ((await s.status(issue))?.body ?? "").replaceAll("&#8203;", "");
  return {
    s,
    admin,
    issue,
    passed,
    head,
    status,
    pull: final.number ?? 0,
    branch: branch.name,
    phase: () => phase(s, issue),
    gate: async () => (await s.check(await head(), "quorum/gate"))?.conclusion,
    /** How many commits Quorum has pushed since it was ready. */
    pushes: () => s.events.filter(({ kind }) => kind === "finalPushed").length,
    push: (to: string, changed: Readonly<Record<string, string>>) =>
      admin.pushCommit(name, "ann", { branch: to, message: "By hand" }, changed),
    says: (words: string) => s.within(20 * minute, async () => (await status()).includes(words)),
    command: (text: string) => admin.comment(name, "ann", issue, text),
  };
}
