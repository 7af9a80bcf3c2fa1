// Renders Markdown much as GitHub does. Only a few tags pass, and only the forge's addresses.
import { Marked } from "marked";
import { markup, type Html } from "../../../src/adapters/dashboard/html.ts";

const plainTag =
  /^<\/?(?:details(?: open)?|summary|code|pre|br|sub|sup|kbd|b|i|em|strong) ?\/?>$/iu;

const isOwn = (address: string, site: string): boolean => URL.parse(address, site)?.origin === site;

const openLink = (href: string, site: string): string =>
  (isOwn(href, site) ? markup`<a href="${href}">` : markup`<a title="${href}">`).markup;

function image(src: string, alt: string, site: string, width?: string): string {
  if (!isOwn(src, site)) return markup`[image: ${alt}]`.markup;
  return markup`<img src="${src}" alt="${alt}"${width ? markup` width="${width}"` : ""}>`.markup;
}

/** Links and images are built anew from the attributes that are known. */
function sanitizeTag(tag: string, site: string): string {
  if (plainTag.test(tag) || tag === "</a>") return tag;
  const valueOf = (name: string) => new RegExp(`\\s${name}="([^"]*)"`, "u").exec(tag)?.[1];
  const [href, src] = [valueOf("href"), valueOf("src")];
  if (tag.startsWith("<a ") && href) return openLink(href, site);
  if (tag.startsWith("<img ") && src)
    return image(src, valueOf("alt") ?? "", site, valueOf("width"));
  return `&lt;${tag.slice(1)}`;
}

/** @param site the forge's address. */
export function renderMarkdown(source: string, site: string): Html {
  const sanitize = (html: string): string =>
    html.replace(/<!--[^]*?-->/gu, "").replace(/<(?:[^<>]*>)?/gu, (tag) => sanitizeTag(tag, site));
  const parser = new Marked({
    breaks: true,
    renderer: {
      html: ({ text }) => sanitize(text),
      // The parser would pass on whatever follows a `<code>` tag.
      text: (token) => (token.type === "text" && token.escaped ? sanitize(token.text) : false),
      image: ({ href, text }) => image(href, text, site),
      link({ href, tokens }) {
        return `${openLink(href, site)}${this.parser.parseInline(tokens)}</a>`;
      },
    },
  });
  const html = [`<div class="markdown">${parser.parse(source, { async: false })}</div>`];
  return markup(Object.assign(html, { raw: html }));
}
