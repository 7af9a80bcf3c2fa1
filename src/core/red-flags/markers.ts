// Leftovers of a merge or of Markdown in code.
import type { RedFlag } from "./flag.ts";
import { moreOften } from "./changed-code.ts";

const leftover = /^(?:<{7}(?: .*)?|={7}|>{7}(?: .*)?|\|{7}(?: .*)?|```[\w-]*)$/gm;

export const markers: RedFlag = {
  id: "markers",
  severity: "spoil",
  minimum: "off",
  rule: "a line is a conflict marker or a code fence, outside of strings and Markdown files",
  explain: "The answer holds leftovers of a merge or of Markdown; another one was drawn.",
  fix: "Remove the line.",
  raised(reading) {
    const found = moreOften(reading, leftover);
    return found === null
      ? null
      : { said: `the line ${JSON.stringify(found.slice(0, 60))} is no code`, code: found };
  },
};
