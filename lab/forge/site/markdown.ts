// Renders Markdown much as GitHub does. Only a few tags pass, and links lead only to the forge.
import { Marked } from "marked";
import { markup, type Html } from "../../../src/adapters/dashboard/html.ts";

const tagOrBracket =
  /(<\/?(?:details(?: open)?|summary|code|pre|br|sub|sup|kbd|b|i|em|strong) ?\/?>)|</giu;

const sanitize = (html: string): string =>
  html.replace(/<!--[^]*?-->/gu, "").replace(tagOrBracket, (_, tag?: string) => tag ?? "&lt;");

/** @param site the forge's address. */
export function renderMarkdown(source: string, site: string): Html {
  const parser = new Marked({
    breaks: true,
    renderer: {
      html: ({ text }) => sanitize(text),
      // The parser would pass on whatever follows a `<code>` tag.
      text: (token) => (token.type === "text" && token.escaped ? sanitize(token.text) : false),
      image: ({ text }) => markup`[image: ${text}]`.markup,
      link({ href, tokens }) {
        const isOwn = URL.parse(href, site)?.origin === site;
        const opening = isOwn ? markup`<a href="${href}">` : markup`<a title="${href}">`;
        return `${opening.markup}${this.parser.parseInline(tokens)}</a>`;
      },
    },
  });
  const html = [`<div class="markdown">${parser.parse(source, { async: false })}</div>`];
  return markup(Object.assign(html, { raw: html }));
}
