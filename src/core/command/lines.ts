// The lines that a comment's author wrote as their own words, as opposed to quotes, code, hidden
// text and the mail below a reply by email. Linear in the comment's length.

interface Line {
  /** Without invisible characters, and with plain spaces for all others. */
  readonly text: string;
  /** It does not begin in a quote, in code or in hidden text. */
  readonly isOwn: boolean;
}

interface Open {
  /** The backticks or tildes that opened a code block. */
  fence: string | null;
  isComment: boolean;
  /** How many of the elements that quote or hide. */
  elements: number;
}

/** Where Markdown is unclear, a line is not the author's own. A signature or a mail ends them. */
export function linesOf(comment: string): readonly Line[] {
  const texts = comment
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Zs}/gu, " ")
    .split(/\r\n?|[\n\u2028\u2029]/u);
  const open: Open = { fence: null, isComment: false, elements: 0 };
  const lines: Line[] = [];
  for (const [at, text] of texts.entries()) {
    const isPlain = open.fence === null && !open.isComment && open.elements === 0;
    const mail = isPlain && text !== "" ? mailAt(texts, at) : null;
    if (mail === "unquoted") break;
    if (mail === "quoted") continue;
    const isQuote = /^ {0,3}>/.test(text);
    lines.push({ text, isOwn: isPlain && !isQuote && !/^(?: {4}| {0,3}\t)/.test(text) });
    if (!isPlain || !isQuote) advance(open, text);
  }
  return lines;
}

function advance(open: Open, text: string): void {
  if (open.fence !== null) {
    const marks = /^ {0,3}(`+|~+)$/.exec(text.trimEnd())?.[1];
    if (marks?.startsWith(open.fence)) open.fence = null;
    return;
  }
  // Also after the marker of a list item, and for a code span that starts on a line of its own.
  const fence = /^ {0,3}(?:(?:[-*+]|\d{1,9}[.)]) {1,4})?(`{3,}(?=[^`]*$)|~{3,}|`+$)/.exec(text);
  if (fence && !open.isComment) {
    open.fence = fence[1] ?? null;
    return;
  }
  const markup = open.isComment ? text : text.replace(/`[^`]*`/g, "");
  for (const [tag] of markup.matchAll(tags)) {
    if (open.isComment || tag === "-->") open.isComment &&= tag !== "-->";
    else if (tag === "<!--") open.isComment = true;
    else open.elements = Math.max(0, open.elements + (tag.startsWith("</") ? -1 : 1));
  }
}

const tags = /<!--|-->|<\/?(?:details|pre|blockquote|code|script|style|textarea)(?![\w-])/gi;

const wrote = "wrote|schrieb|a écrit|escribió|ha scritto|escreveu|schreef";
const attribution = new RegExp(`^(?:On|Am|Le|El|Il|Em|Op) .* (?:${wrote}).*:$`);
const separator = /^(?:-- |-{2,} ?(?:Original|Forwarded) Message ?-{2,}|Sent from my \w+)$/i;
const header = /^\*{0,2}(?:From|Von|De|Van|Da) ?:/;
const nextHeader = /^\*{0,2}(?:Sent|Date|To|Gesendet|Datum|Envoyé|Enviado|Verzonden|Inviato)\b/;
const mailLineMax = 300;

/** Whether a mail starts at this line. Below a quoted one, its sender may write more. */
function mailAt(texts: readonly string[], at: number): "quoted" | "unquoted" | null {
  const [text = "", next = "", ...rest] = texts
    .slice(at, at + 5)
    .map((one) => one.slice(0, mailLineMax));
  if (separator.test(text) || (header.test(text) && nextHeader.test(next))) return "unquoted";
  const isWhole = attribution.test(text.trim());
  // Mail programs wrap a long one.
  if (!isWhole && !attribution.test(`${text} ${next}`.trim())) return null;
  const first = (isWhole ? [next, ...rest] : rest).find((one) => one.trim() !== "");
  return first?.trimStart().startsWith(">") ? "quoted" : "unquoted";
}
