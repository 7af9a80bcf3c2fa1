// An issue in a Markdown file: the first heading or line is the title, the rest the body.
import { readLimited, TooLarge } from "../adapters/read-limited.ts";
import { issueRefusal, specificationHint } from "../core/brief/issue.ts";
import { flat } from "../core/report/markdown.ts";
import { clipText } from "../core/text/clip.ts";
import { sanitizePlain, visibleBlocks } from "../core/text/sanitize.ts";
import { splitSentences, wordsOf } from "../core/text/sentences.ts";
import { decodeTypedText } from "./typed-text.ts";
import { Misuse, Refusal, textOf, type OptionValues } from "./verb.ts";

const titleCharsMax = 100;

const issueBytesMax = 64 * 1024;

const titleIn = (line: string): string => line.trim().replace(/^#+(?:\s+|$)/, "");

/** Any line ends become LF; the body's first line keeps its indentation, which may mark code. */
export function splitIssue(text: string): { readonly title: string; readonly body: string } {
  const [first = "", ...rest] = text.replace(/\r\n?/g, "\n").trimStart().split("\n");
  const body = rest.join("\n").replace(/^\s*\n/, "");
  const title = titleIn(first);
  // A request that was pasted as one paragraph has no title of its own.
  const isParagraph = body.trim() === "" && title.length > titleCharsMax;
  return isParagraph
    ? { title: clipText(title, titleCharsMax), body: title }
    : { title, body: body.trimEnd() };
}

const sectionWords = (
  "the bug feature issue problem task describe description goal goals summary overview " +
  "background context motivation objective requirements report request statement title"
).split(" ");

const namesSection = (line: string): boolean =>
  wordsOf(line)
    .split(" ")
    .every((word) => word === "" || sectionWords.includes(word));

/**
 * Where the first line names a section or is a whole paragraph, it joins the text, and the first
 * sentence becomes the title. A kept run is recognized by what `splitIssue` gives, not by this.
 */
export function withTitle(issue: ReturnType<typeof splitIssue>): ReturnType<typeof splitIssue> {
  const [{ body }, plain] = [issue, sanitizePlain(issue.title)];
  const title = plain === issue.title ? plain : titleIn(plain);
  const isClipped = body.length > titleCharsMax && issue.title === clipText(body, titleCharsMax);
  const isTitle = title.length <= titleCharsMax && !namesSection(title);
  if (isTitle && !isClipped) return { title, body };
  const text = isClipped ? body : `${title}\n\n${body}`.trimEnd();
  const paragraph = visibleBlocks(text)
    .flatMap((block) =>
      block.kind === "prose" ? block.text.split(/\n\s*\n|^(#+ .*)|^[-*] /mu) : [],
    )
    .find((one) => one && !namesSection(one));
  const [sentence = title] = splitSentences(flat(paragraph ?? "", 1000).replace(/^#+ /u, ""));
  const short = clipText(sentence.replace(/[.:]$/u, ""), titleCharsMax);
  return { title: short.replace(/,? \S*…$/u, "…"), body: text };
}

/** The issue that `--issue` names. Throws Refusal. */
export function issueOf(values: OptionValues): ReturnType<typeof splitIssue> {
  const file = textOf(values, "issue");
  if (file === null)
    throw new Misuse("Which issue? Give --issue FILE.md (its first line is the title).");
  return issueIn(file);
}

/** Throws Refusal. */
export function issueIn(file: string): ReturnType<typeof splitIssue> {
  const text = decodeTypedText(readIssue(file));
  if (text === null) {
    throw new Refusal(
      `${file} is not UTF-8 text, nor UTF-16 with a byte order mark. ` +
        "Save it as UTF-8; nothing was started.",
    );
  }
  if (Buffer.byteLength(text) > issueBytesMax) throw tooLarge(file);
  const issue = splitIssue(text);
  if (issue.title === "") throw new Refusal(`${file} needs a title in its first line.`);
  const refusal = issueRefusal(issue);
  if (refusal !== null) throw new Refusal(`${refusal} Shorten ${file}; nothing was started.`);
  return issue;
}

const tooLarge = (file: string): Refusal =>
  new Refusal(`${file} is larger than 64 KiB. ${specificationHint} Nothing was started.`);

function readIssue(file: string): Uint8Array {
  try {
    return readLimited(file);
  } catch (error) {
    if (error instanceof TooLarge) throw tooLarge(file);
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(`The issue ${file} cannot be read (${because}). Nothing was started.`);
  }
}
