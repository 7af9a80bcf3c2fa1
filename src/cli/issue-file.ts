// An issue in a Markdown file: the first heading or line is the title, the rest the body.
import { readFileSync } from "node:fs";
import { issueRefusal, specificationHint } from "../core/brief/issue.ts";
import { textOf } from "./numbers.ts";
import { Misuse, Refusal, type Values } from "./verb.ts";

const issueBytesMax = 64 * 1024;

/** Any line ends become LF; the body's first line keeps its indentation, which may mark code. */
export function splitIssue(text: string): { readonly title: string; readonly body: string } {
  const [first = "", ...rest] = text.replace(/\r\n?/g, "\n").trimStart().split("\n");
  const body = rest.join("\n").replace(/^\s*\n/, "");
  return { title: first.replace(/^#+(?:\s+|$)/, "").trim(), body: body.trimEnd() };
}

/** UTF-16, UTF-32 and binary files have NULs throughout, so the first line already shows them. */
const wideCharacters = /^[^\n]*(?:\0\n|\n\0|\0.?\0)/u;

/**
 * @returns the text of UTF-8, or of UTF-16 with a byte order mark, as Windows tools write it, less
 * the NULs of a pasted log. Null for anything else, since a guessed encoding alters words silently.
 */
export function decodeIssue(bytes: Uint8Array): string | null {
  const mark = Buffer.from(bytes.subarray(0, 2)).toString("hex");
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[mark] ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return wideCharacters.test(text) ? null : text.replaceAll("\0", "");
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

/** The issue that `--issue` names. Throws Refusal. */
export function issueOf(values: Values): ReturnType<typeof splitIssue> {
  const file = textOf(values, "issue");
  if (file === null)
    throw new Misuse("Which issue? Give --issue FILE.md (its first line is the title).");
  const text = decodeIssue(readIssue(file));
  if (text === null) {
    throw new Refusal(
      `${file} is not UTF-8 text, nor UTF-16 with a byte order mark. ` +
        "Save it as UTF-8; nothing was started.",
    );
  }
  if (Buffer.byteLength(text) > issueBytesMax) {
    throw new Refusal(`${file} is larger than 64 KiB. ${specificationHint} Nothing was started.`);
  }
  const issue = splitIssue(text);
  if (issue.title === "" || issue.body === "") {
    throw new Refusal(`${file} needs a title in its first line and a text below it.`);
  }
  const refusal = issueRefusal(issue);
  if (refusal !== null) throw new Refusal(`${refusal} Shorten ${file}; nothing was started.`);
  return issue;
}

function readIssue(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(`The issue ${file} cannot be read (${because}). Nothing was started.`);
  }
}
