// Markdown divided into code, raw HTML and prose; the blocks, joined by newlines, are the text.

export interface Block {
  readonly kind: "fenced" | "indented" | "html" | "prose";
  readonly text: string;
}

/** Indentation and the markers of quotes and list items before a line's content. */
const prefix = /^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])[ \t])*/;
const fence = /^(?:`{3,}(?=[^`]*$)|~{3,})/;
const headingOrRule = /^(?:#{1,6}(?:[ \t]|$)|[-=_*]+[ \t]*$)/;
const loneTag = /^<\/?[a-z][\w-]*(?:[\s/].*)?>[ \t]*$/i;
const blockTag = new RegExp(
  "^<(?:[!?]|/?(?:address|article|aside|base|basefont|blockquote|body|caption|center|col|" +
    "colgroup|d[dlt]|details|dialog|di[rv]|fieldset|figcaption|figure|footer|form|frame|" +
    "frameset|h[1-6r]|head|header|html|iframe|legend|li|link|main|menu|menuitem|nav|noframes|" +
    "[ou]l|optgroup|option|p|param|pre|script|search|section|source|style|summary|table|tbody|" +
    "t[dhr]|textarea|tfoot|thead|title|track)(?:[\\s/>]|$))",
  "i",
);

interface Line {
  readonly text: string;
  readonly content: string;
  /** How many block quotes it is in. */
  readonly depth: number;
  /** Columns before the content, after the last quote marker. */
  readonly indent: number;
  readonly isItem: boolean;
}

/**
 * Follows CommonMark 0.31 §4, with lists and quotes read by their indentation and markers alone.
 * @param markdown with LF line ends.
 */
export function blocksOf(markdown: string): readonly Block[] {
  const lines = markdown.split("\n").map(lineOf);
  const blocks: Block[] = [];
  let margin = 0;
  let open: { readonly kind: Block["kind"]; readonly takes: Takes } | null = null;
  for (const line of lines) {
    const goesOn: boolean = open?.takes(line, margin) ?? false;
    if (!goesOn && line.indent === 0 && line.content !== "") margin = 0;
    const mayBeItem = (!goesOn || open?.kind === "prose") && line.text.search(/\S/) < margin + 4;
    if (line.isItem && mayBeItem) margin = line.indent;
    if (open === null || !goesOn) open = opened(line, margin);
    const before = goesOn ? `${blocks.pop()?.text ?? ""}\n` : "";
    blocks.push({ kind: open.kind, text: before + line.text });
  }
  return blocks;
}

function lineOf(text: string): Line {
  const lead = prefix.exec(text)?.[0] ?? "";
  return {
    text,
    content: text.slice(lead.length),
    depth: lead.split(">").length - 1,
    indent: lead.replace(/^.*> ?/, "").replaceAll("\t", "    ").length,
    isItem: /[^ \t>]/.test(lead),
  };
}

/** Whether the next line belongs to the block; `margin` is where the latest list item's text is. */
type Takes = (line: Line, margin: number) => boolean;

const isBlank = (line: Line): boolean => line.content === "" && !line.isItem;

function opened(first: Line, margin: number): { kind: Block["kind"]; takes: Takes } {
  if (isBlank(first)) return { kind: "prose", takes: () => false };
  if (first.indent >= margin + 4) {
    const takes: Takes = (line) => isInside(line, first.depth, margin + 4);
    return { kind: "indented", takes };
  }
  const mark = fence.exec(first.content)?.[0];
  if (mark !== undefined) return { kind: "fenced", takes: fenced(first, mark, margin) };
  if (blockTag.test(first.content) || loneTag.test(first.content)) {
    return { kind: "html", takes: html(first) };
  }
  return { kind: "prose", takes: headingOrRule.test(first.content) ? () => false : paragraph };
}

const paragraph: Takes = (line, margin) =>
  !isBlank(line) &&
  ((line.indent >= margin + 4 && !line.isItem) ||
    ![fence, blockTag, headingOrRule].some((start) => start.test(line.content)));

/** Code ends with the quote or list item that holds it. */
function isInside(line: Line, depth: number, indent: number): boolean {
  if (line.depth < depth) return false;
  const rest = line.text.replace(new RegExp(`^(?:[^>]*> ?){${depth}}`), "");
  const column = rest.replaceAll("\t", "    ").search(/[^ ]/);
  return column < 0 || column >= indent;
}

function fenced(first: Line, mark: string, margin: number): Takes {
  let closed = false;
  return (line) => {
    if (closed || !isInside(line, first.depth, Math.min(margin, first.indent))) return false;
    const inPlace = !line.isItem && line.depth === first.depth && line.indent < margin + 4;
    closed = inPlace && line.content.startsWith(mark) && /^(?:`+|~+)[ \t]*$/.test(line.content);
    return true;
  };
}

/** Up to a blank line or its own end, but never ended inside a comment. */
function html(first: Line): Takes {
  const verbatim = /^<(pre|script|style|textarea)\b/i.exec(first.content)?.[1]?.toLowerCase();
  const end = first.content.startsWith("<!--") ? "-->" : verbatim && `</${verbatim}>`;
  let last = first.text;
  let inComment = false;
  return (line) => {
    const [opens, closes] = [last.lastIndexOf("<!--"), last.lastIndexOf("-->")];
    if (opens !== closes) inComment = opens > closes;
    const ended = end ? last.toLowerCase().includes(end) : isBlank(line);
    last = line.text;
    return inComment || !ended;
  };
}
