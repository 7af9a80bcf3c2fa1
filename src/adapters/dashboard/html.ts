// HTML that is escaped by construction: only the literal parts of a template become markup.
import { packageText } from "../../core/package-files.ts";

/** A class, so that no parsed data can pass for markup. */
class Html {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  get markup(): string {
    return this.#text;
  }
}

export type { Html };

/** `false`, null and undefined are left out. The items of a list each get a line. */
export type HtmlValue = string | number | false | null | undefined | Html | readonly HtmlValue[];

function markupOf(value: HtmlValue): string {
  if (value === false || value === null || value === undefined) return "";
  if (value instanceof Html) return value.markup;
  if (Array.isArray(value)) return value.map(markupOf).join("\n");
  const text = typeof value === "object" ? JSON.stringify(value) : String(value);
  return text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
}

/** Values are safe as content and in quoted attributes. An address must come from our own code. */
export const markup = (parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html =>
  new Html(String.raw({ raw: parts }, ...values.map(markupOf)));

/** A style sheet or script of this package, unescaped. The path must come from our own code. */
export const markupFile = (path: string): Html => new Html(packageText(path));

export const joinMarkup = (values: readonly HtmlValue[]): Html =>
  new Html(values.map(markupOf).join(""));
