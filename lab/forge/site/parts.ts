// The frame, links and forms of the forge's pages.
import { joinMarkup, markup, type Html } from "../../../src/adapters/dashboard/html.ts";

/** Markdown or a log as it was written, with the addresses of this forge as links. */
export function plain(text: string, site: string): Html {
  const address = new RegExp(`(${site.replaceAll(".", "\\.")}/[\\w/-]*)`);
  const pieces = text.split(address).map((one, i) => (i % 2 ? link(one, one) : one));
  return markup`<pre>${joinMarkup(pieces)}</pre>`;
}

export const link = (href: string, text: string): Html => markup`<a href="${href}">${text}</a>`;

export const list = (items: readonly Html[]): Html =>
  items.length === 0
    ? markup`<p>None.</p>`
    : markup`<ul>\n${items.map((one) => markup`<li>${one}</li>`)}\n</ul>`;

export const line = (name: string, label: string, value = ""): Html =>
  markup`<label>${label} <input name="${name}" value="${value}" required></label>`;

export const area = (name: string, label: string, value = ""): Html =>
  markup`<label>${label} <textarea name="${name}" rows="5">${value}</textarea></label>`;

export const form = (action: string, button: string, ...fields: readonly Html[]): Html =>
  markup`<form method="post" action="${action}">${fields}<button>${button}</button></form>`;

const style = markup`
body { font: 14px/1.5 "Segoe UI", "Noto Sans", Helvetica, Arial, sans-serif; color: #1f2328;
  max-width: 54rem; margin: 1rem auto; padding: 0 1rem; overflow-wrap: break-word }
body > h1 { font-weight: 400; line-height: 1.25 } h3 { font-size: 1.25em }
h2 { border-bottom: 1px solid #d1d9e0; padding-bottom: .3em }
a { color: #0969da } summary { cursor: pointer } hr { border: 2px solid #d1d9e0 }
pre, code { font: 85%/1.45 Menlo, Consolas, "Liberation Mono", monospace; border-radius: 6px }
code { background: #818b981f; padding: .2em .4em; white-space: break-spaces }
pre { background: #f6f8fa; padding: 1rem; white-space: pre-wrap; overflow: auto }
pre code { background: none; padding: 0; font: inherit; white-space: pre }
article { border: 1px solid #d1d9e0; border-radius: 6px; margin: 1rem 0; overflow: hidden }
article > header { background: #f6f8fa; border-bottom: 1px solid #d1d9e0; padding: .5rem 1rem }
article > .markdown { margin: 1rem } .markdown > *, details > :not(summary) { margin: 1rem 0 }
ul, ol { padding-left: 2em } li + li { margin-top: .25em }
li:has(> input, > p > input) { list-style: none }
li input { margin: 0 .2em .25em -1.4em; vertical-align: middle }
blockquote { color: #59636e; border-left: .25em solid #d1d9e0; padding: 0 1em }
img { max-width: 100% }
table { border-collapse: collapse; display: block; overflow: auto }
td, th { border: 1px solid #d1d9e0; padding: 6px 13px } tr:nth-child(2n) { background: #f6f8fa }
label, textarea { display: block; width: 100%; margin: .3rem 0 } form { margin: 1rem 0 }`;

/** @param home the repository's path, such as `/mira/garden`. */
export const document = (home: string, title: string, body: Html): string =>
  markup`<!doctype html>
<html lang="en"><meta charset="utf-8"><title>${title}</title><style>${style}</style>
<nav>${link(home, home.slice(1))} · ${link(`${home}/actions`, "Actions")} ·
${link(`${home}/settings/secrets/actions/new`, "Secrets")} ·
${link(`${home}/settings/actions`, "Settings")}</nav>
<h1>${title}</h1>
${body}
`.markup;
