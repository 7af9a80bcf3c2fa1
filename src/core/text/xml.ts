// Reads XML as test runners and build tools write it: among other output, and perhaps cut off.
import { SaxesParser } from "saxes";

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly parent: XmlElement | null;
  readonly children: XmlElement[];
  /** Its own text, without that of its children. */
  text: string;
  /** The offset of its start tag. */
  readonly start: number;
  /** The offset of its end tag, or `start` for `<a/>`. Null if the document breaks before that. */
  end: number | null;
}

/** Runners copy what tests print into their reports, also what XML forbids there. */
const harmlessError = /^disallowed character\.|^[^:]*(?:entity|comment|char data)/u;

/**
 * A script that writes a report may not escape. The parser would skip all tags from a lone `&` to
 * the next `;`, so it gets a noncharacter in the place of each lone `&` or `<`.
 */
const masked = (xml: string): string =>
  xml.replace(/&(?!#?\w{1,32};)/gu, "\ufdd0").replace(/<(?=[\s=\d])/gu, "\ufdd1");

const unmasked = (text: string): string => text.replaceAll("\ufdd0", "&").replaceAll("\ufdd1", "<");

/**
 * @param root a global pattern that finds where a document starts.
 * @returns the elements of each document, in the order in which they end, so the root is last.
 */
export function readXmlDocuments(text: string, root: RegExp): readonly (readonly XmlElement[])[] {
  const documents: (readonly XmlElement[])[] = [];
  const xml = masked(text);
  let reached = 0;
  for (const { index } of text.matchAll(root)) {
    if (index < reached) continue;
    const { elements, length } = readDocument(xml, index);
    documents.push(elements);
    reached = index + length;
  }
  return documents;
}

function readDocument(text: string, offset: number) {
  // Only version 1.1 can refer to a control character, as in the colour code `&#27;[31m`.
  const parser = new SaxesParser({ xmlns: false, defaultXMLVersion: "1.1", forceXMLVersion: true });
  const elements: XmlElement[] = [];
  const open: XmlElement[] = [];
  let isBroken = false;
  const tagStart = (): number => text.lastIndexOf("<", offset + parser.position - 1);
  const addText = (piece: string) => open.slice(-1).forEach((one) => (one.text += unmasked(piece)));
  // The usual handler gets an Error for each, which takes half a minute for a million of them.
  parser.fail = (message) => {
    isBroken ||= !harmlessError.test(message);
    return parser;
  };
  parser.on("text", addText);
  parser.on("cdata", addText);
  parser.on("opentag", ({ name, attributes }) => {
    const parent = open.at(-1) ?? null;
    for (const [key, value] of Object.entries(attributes)) attributes[key] = unmasked(value);
    const element = {
      name,
      attributes,
      parent,
      children: [],
      text: "",
      start: tagStart(),
      end: null,
    };
    parent?.children.push(element);
    open.push(element);
  });
  parser.on("closetag", ({ name, isSelfClosing }) => {
    for (const element of open.splice(-1)) {
      // The parser closes the elements that lack an end tag before it reports them.
      isBroken ||= !isSelfClosing && !text.startsWith(`</${name}`, tagStart());
      if (!isBroken) element.end = tagStart();
      elements.push(element);
    }
  });
  // What follows the root is no XML, so the parser gets one tag at a time.
  let at = offset;
  while (at < text.length && (open.length > 0 || elements.length === 0)) {
    parser.write(text.slice(at, (at = text.indexOf(">", at) + 1 || text.length)));
  }
  return { elements: [...elements, ...open.reverse()], length: at - offset };
}
