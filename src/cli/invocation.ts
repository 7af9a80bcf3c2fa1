// How Quorum was started.
// Messages name a checkout's npm scripts; users of the installed command see `quorum …` instead.
import { basename } from "node:path";

const isInstalled = basename(process.argv[1] ?? "") === "quorum";

/** For text that may quote the user's repository, whose own `npm start` must stay as it is. */
export const asInvoked = (text: string): string =>
  isInstalled ? text.replaceAll("npm run quorum -- ", "quorum ") : text;

/** For text that is only about Quorum: also rewrites the short scripts, such as `npm start`. */
export const helpAsInvoked = (text: string): string =>
  isInstalled
    ? asInvoked(text).replace(/npm (?:run )?(start|demo|eval)\b(?:( \[?)-- )?/g, "quorum $1$2")
    : text;

/** npm runs Quorum's script in Quorum's folder, wherever the person typed the command. */
export function callersFolder(): string {
  const { npm_lifecycle_event: script, INIT_CWD: folder } = process.env;
  return script === "quorum" && folder ? folder : process.cwd();
}
