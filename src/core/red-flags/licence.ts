// Changes to license files and to license or copyright headers.
import { rulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { RedFlag } from "./flag.ts";

const terms = new RegExp(
  "\\bcopyright\\b|\\(c\\)\\s*\\d{4}|©|\\blicen[cs]ed?\\b|\\bSPDX-|\\ball rights reserved\\b|" +
    "\\bpublic domain\\b",
  "i",
);

export const licence: RedFlag = {
  id: "licence",
  severity: "person",
  rule:
    "the comment that opens a file mentions a licence or copyright and is changed or gone, " +
    "or a licence file is deleted",
  explain: "The change touches a license or copyright notice; a person must approve that.",
  raised({ path, after, oldText, newText, oldParsed, newParsed }) {
    if (!after.has(path) && /(?:^|\/)(?:LICEN[CS]E|COPYING|NOTICE)[^/]*$/.test(path)) {
      return `${path} is deleted`;
    }
    if (oldParsed === null || newParsed === null) return null;
    const before = termsOf(oldParsed);
    if (before === "" || before === termsOf(newParsed)) return null;
    let oldOffset = 0;
    while (oldOffset < oldText.length && oldText[oldOffset] === newText[oldOffset]) oldOffset += 1;
    return { said: `the file's head said: ${before.slice(0, 120)}`, oldOffset };
  },
};

/** The comments above the first code of a file up to the last block with such words; else "". */
function termsOf({ language, root, text }: ParsedText): string {
  const { comments } = rulesOf(language);
  const head: string[] = [];
  let end = 0;
  for (const node of root.children) {
    if (node.type === "hash_bang_line" || node.type === "shebang") continue;
    if (!comments.has(node.type)) break;
    const adjacent = !/\n\s*\n/.test(text.slice(end, node.start));
    head.push(`${adjacent ? (head.pop() ?? "") : ""}\n${text.slice(node.start, node.end)}`);
    ({ end } = node);
  }
  const all = head.slice(0, head.findLastIndex((block) => terms.test(block)) + 1).join("\n");
  return terms.test(all) ? all.replace(/[\s/*#]+/g, " ").trim() : "";
}
