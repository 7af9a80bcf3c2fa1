// The examples of a README: code blocks in which calls state their results.
import { textAt, type Tree } from "../../../core/tree.ts";

export const readmePath = "README.md";

export const isReadme = (path: string): boolean => /^readme\.md$/iu.test(path);

/** Under the spelling that the repository uses; the text is empty if there is none yet. */
export function readmeIn(tree: Tree): { readonly path: string; readonly text: string } {
  const path = [...tree.keys()].find(isReadme);
  return { path: path ?? readmePath, text: (path && textAt(tree, path)) ?? "" };
}

interface Block {
  readonly text: string;
  readonly setup: string;
  readonly calls: readonly { readonly call: string; readonly expected: string }[];
}

const notCode = /^(?:sh|bash|shell|console|text|json|toml|ya?ml|xml)$/u;
const stated = /^(\S.*?);?\s*(?:\/\/|#) => (.+)$/gmu;

/** Every fenced block but commands and data. A result follows its call, or is on the next line. */
export function examplesIn(markdown: string): readonly Block[] {
  return [...markdown.matchAll(/^( *)(`{3,}|~{3,})(\w*).*\n([^]*?)\n *\2 *$/gmu)]
    .filter(([, , , tag = ""]) => !notCode.test(tag))
    .map(([, indent = "", , , body = ""]) => {
      const text = body.replace(new RegExp(`^${indent}`, "gmu"), "");
      const calls = [...text.matchAll(stated)].map(([, call = "", expected = ""]) => ({
        call,
        expected,
      }));
      return { text, setup: text.replace(stated, ""), calls };
    });
}

/** Equal but for layout and quotes. An error may be stated without its message. */
export function isStated(result: string, expected: string): boolean {
  const plain = (text: string): string =>
    text.replace(
      /(["'])((?:\\.|(?!\1)[^\\])*)\1(\s*:)?|\s/gu,
      (_, quote?: string, inner?: string, colon?: string) => {
        const value = (inner ?? "").replace(/\\(["'])/gu, "$1");
        return colon ? `${value}:` : quote ? `"${value}"` : "";
      },
    );
  const [got, said] = [plain(result), plain(expected)];
  return got === said || (said.startsWith("throws") && got.startsWith(said));
}

export const readmeRules =
  "Every code block is run by itself, unless it is marked sh, text or json; mark lists of " +
  "signatures as text. A block has its imports and definitions first, then expressions, each on " +
  'one unindented line with its full result as a literal in a comment: `f("a") // => ["a", 1]` ' +
  'or `f("") // => throws NameOfError` (`# =>` where comments start so). Print nothing. The ' +
  "results are checked. Where you send the whole file, fence it with four backticks.";
