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
body { font: 16px system-ui; max-width: 60rem; margin: 1rem auto; padding: 0 1rem }
pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: .7rem; border: 1px solid #8886 }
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
