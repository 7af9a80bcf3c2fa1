// An issue in a Markdown file: the first heading or line is the title, the rest the body.
import { readLimited, TooLarge } from "../adapters/read-limited.ts";
import { issueRefusal, specificationHint } from "../core/brief/issue.ts";
import { clipText } from "../core/text/clip.ts";
import { decodeTypedText } from "./typed-text.ts";
import { Misuse, Refusal, textOf, type OptionValues } from "./verb.ts";

const titleCharsMax = 100;

const issueBytesMax = 64 * 1024;

/** Any line ends become LF; the body's first line keeps its indentation, which may mark code. */
export function splitIssue(text: string): { readonly title: string; readonly body: string } {
  const [first = "", ...rest] = text.replace(/\r\n?/g, "\n").trimStart().split("\n");
  const body = rest.join("\n").replace(/^\s*\n/, "");
  const title = first.replace(/^#+(?:\s+|$)/, "").trim();
  // A request that was pasted as one paragraph has no title of its own.
  const isParagraph = body.trim() === "" && title.length > titleCharsMax;
  return isParagraph
    ? { title: clipText(title, titleCharsMax), body: title }
    : { title, body: body.trimEnd() };
}

/** The issue that `--issue` names. Throws Refusal. */
export function issueOf(values: OptionValues): ReturnType<typeof splitIssue> {
  const file = textOf(values, "issue");
  if (file === null)
    throw new Misuse("Which issue? Give --issue FILE.md (its first line is the title).");
  const text = decodeTypedText(readIssue(file));
  if (text === null) {
    throw new Refusal(
      `${file} is not UTF-8 text, nor UTF-16 with a byte order mark. ` +
        "Save it as UTF-8; nothing was started.",
    );
  }
  if (Buffer.byteLength(text) > issueBytesMax) throw tooLarge(file);
  const issue = splitIssue(text);
  if (issue.title === "" || issue.body === "") {
    throw new Refusal(`${file} needs a title in its first line and a text below it.`);
  }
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
