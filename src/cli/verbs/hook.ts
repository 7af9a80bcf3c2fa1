// `quorum hook`: what a coding agent runs at both ends of a turn, and pre-commit before a push.
import { z } from "zod";
import { flat } from "../../core/report/markdown.ts";
import { jsonIn } from "../../core/text/json.ts";
import { hosts, isHostName, type Host } from "../agents/hosts.ts";
import { endTurn, startTurn, type Word } from "../agents/turn-hook.ts";
import { findCheckout } from "../agents/turn.ts";
import { callersFolder, readHookInput } from "../terminal.ts";
import { flag, operandsOf, Refusal, type Verb } from "../verb.ts";

const names = [...Object.keys(hosts), "pre-push"].join(", ");

export const verb: Verb = {
  takesOperands: true,
  options: { start: flag("a turn starts: only note the state of the code") },
  usage: `npm run quorum -- hook NAME\n\nNAME is one of ${names}. \`init\` sets these hooks up.`,

  async run(values) {
    const name = operandsOf(values).join(" ");
    if (name === "pre-push") {
      const { checkPush } = await import("../agents/pre-push.ts");
      return await checkPush(callersFolder());
    }
    // This is no Misuse, because hosts take its exit code 2 as an order to send the agent back.
    if (!isHostName(name)) throw new Refusal(`\`hook\` needs one of these names: ${names}.`);
    const isStart = values["start"] === true;
    const word = await hear(isStart).catch((error: unknown): Word => {
      const cause = flat(error instanceof Error ? error.message : String(error));
      return { to: "person", text: `Quorum's hook failed, so nothing was checked: ${cause}` };
    });
    if (word?.to === "person") console.error(word.text);
    console.log(JSON.stringify(isStart ? { continue: true } : answerOf(hosts[name], word)));
    return 0;
  },
};

function answerOf(host: Host, word: Word): object {
  if (word === null) return {};
  return word.to === "agent" ? host.handBack(word.text) : host.tell(word.text);
}

async function hear(isStart: boolean): Promise<Word> {
  // The hook can work without any of the fields.
  const input = inputShape.safeParse(jsonIn(await readHookInput())).data ?? {};
  // Cursor names no folder, but starts a project's hooks in that project.
  const last = input.cwd || callersFolder();
  // The agent may have ended in a folder outside its project.
  const folder = findCheckout(last) ? last : process.env["CLAUDE_PROJECT_DIR"] || last;
  const session = input.conversation_id ?? input.session_id ?? "";
  if (isStart) startTurn(folder, session);
  // Cursor also calls the hook for a turn that the person has aborted.
  else if ((input.status ?? "completed") === "completed") return await endTurn(folder, session);
  return null;
}

const field = z.string().optional().catch(undefined);

/** The fields of all hosts, because Cursor also runs the hooks of Claude Code. */
const inputShape = z.object({
  cwd: field,
  session_id: field,
  conversation_id: field,
  status: field,
});
