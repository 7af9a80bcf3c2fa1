// The document around every page, and the headers that go with it.
import { hash } from "node:crypto";
import { markup, type Html, type Value } from "./html.ts";
import type { Reply } from "./http.ts";
import type { Admitted } from "./viewer.ts";

// § The pages' style sheet. Every pair of text and background has a contrast of at least 4.5:1.

const colours = markup`
:root { color-scheme: light dark; --back: #f7f7fa; --card: #fff; --soft: #f0f0f5; --line: #e0e0e9;
  --text: #1b1b26; --muted: #5b5c6e; --accent: #5240d0; --on-accent: #fff;
  --good: #136c3a; --good-back: #e1f5e8; --busy: #4a39c4; --busy-back: #ecebfe;
  --warn: #824b00; --warn-back: #fff1d2; --bad: #b01f32; --bad-back: #ffe9eb }
@media (prefers-color-scheme: dark) { :root { --back: #111118; --card: #1a1a24; --soft: #252532;
  --line: #30303f; --text: #ececf4; --muted: #a4a5b8; --accent: #aea4ff; --on-accent: #111118;
  --good: #6edc9b; --good-back: #15301f; --busy: #bcb4ff; --busy-back: #292550;
  --warn: #f5c468; --warn-back: #2f2818; --bad: #ff9aa4; --bad-back: #3f1a20 } }
.plain { --tone: var(--muted); --tint: var(--soft) }
.good { --tone: var(--good); --tint: var(--good-back) }
.busy { --tone: var(--busy); --tint: var(--busy-back) }
.warn { --tone: var(--warn); --tint: var(--warn-back) }
.bad { --tone: var(--bad); --tint: var(--bad-back) }
b.bad { color: var(--bad) }`;

const text = markup`
* { box-sizing: border-box; margin: 0; min-width: 0 }
body { font: 15px/1.5 system-ui, sans-serif; color: var(--text); background: var(--back);
  overflow-wrap: anywhere }
h1 { font-size: 1.65rem; line-height: 1.25; letter-spacing: -.02em }
h2 { font-size: 1.1rem; letter-spacing: -.01em; margin: 2.25rem 0 .65rem }
h3 { font-size: 1rem; font-weight: 600 }
a { color: var(--accent); text-underline-offset: .2em }
h3 a, th a, .facts a, .crumbs a { color: inherit; text-decoration: none }
.facts a, .crumbs a, th a { color: var(--accent) }
a:hover { text-decoration: underline }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; border-radius: 4px }
main:focus-visible { outline: 0 }
code, pre { font: .85rem/1.55 ui-monospace, "SF Mono", Menlo, Consolas, monospace;
  white-space: pre-wrap; background: var(--soft); border-radius: 5px }
code { padding: .1em .35em; box-decoration-break: clone; -webkit-box-decoration-break: clone }
.ask code { display: inline-block; user-select: all; font-weight: 600; color: var(--busy);
  background: var(--busy-back) }
pre { padding: .75rem 1rem; border-radius: 8px; tab-size: 2 }
.diff { padding: .5rem 0 } .diff span { display: block; padding: 0 1rem }
.added { color: var(--good); background: var(--good-back) }
.removed { color: var(--bad); background: var(--bad-back) }
.prose { white-space: pre-wrap }
.muted, .note, .aside, .head, small, dt, .crumbs { color: var(--muted) }
.note { margin: -.4rem 0 .75rem; font-size: .9rem }
.aside { font-size: .875rem } .aside code { color: var(--text) }
.crumbs { margin-bottom: .4rem; font-size: .9rem }
.facts { display: flex; flex-wrap: wrap; gap: .15rem 1rem; color: var(--muted); font-size: .875rem }
.pill { display: inline-block; padding: .1rem .6rem; border-radius: 1rem; font-size: .8rem;
  font-weight: 600; color: var(--tone); background: var(--tint) }
.mark { display: inline-grid; place-items: center; min-width: 1.6rem; height: 1.6rem; flex: none;
  padding: 0 .35rem; border-radius: 6px; font-size: .8rem; font-weight: 700; white-space: nowrap;
  color: var(--tone); background: var(--tint) }`;

const frame = markup`
header { background: var(--card); border-bottom: 1px solid var(--line) }
header > div, main { max-width: 64rem; margin: 0 auto; padding: 0 1.25rem }
main { padding-block: 2rem 4rem }
header > div { display: flex; align-items: center; gap: 0 1rem }
.brand { display: flex; align-items: center; gap: .5rem; font-weight: 700; font-size: 1.1rem;
  letter-spacing: -.02em; flex: none }
.brand svg { width: 1.35rem }
#tabs { display: flex; margin: 0 auto 0 .75rem; flex: none }
#tabs a { padding: 1rem .55rem; color: var(--muted); font-weight: 500; text-decoration: none;
  outline-offset: -6px; white-space: nowrap }
#tabs a:hover, #tabs [aria-current] { color: var(--text) }
#tabs [aria-current] { box-shadow: inset 0 -2px var(--accent) }
#tabs b { padding: 0 .45rem; border-radius: 1rem; font-size: .8rem; color: var(--warn);
  background: var(--warn-back) }
header form { display: flex; align-items: center; gap: .75rem; font-size: .875rem;
  font-weight: 600 }
header form span { overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
header button { padding: .6rem 0; border: 0; background: none; color: var(--muted); flex: none;
  font: 400 .875rem system-ui, sans-serif; cursor: pointer }
header button:hover { color: var(--text) }
.button { display: inline-block; padding: .45rem .9rem; border: 1px solid var(--line);
  border-radius: 8px; background: var(--card); color: var(--text); font: inherit; font-weight: 500;
  text-decoration: none; cursor: pointer }
.button.primary { border-color: var(--accent); background: var(--accent); color: var(--on-accent) }
.button[aria-current] { border-color: var(--busy); background: var(--busy-back);
  color: var(--busy) }
.skip { position: absolute; top: -4rem; left: 1rem } .skip:focus { top: .5rem }
#connection:not(:empty) { position: fixed; inset: auto 0 0; z-index: 1; padding: .6rem 1rem;
  text-align: center; color: var(--warn); background: var(--warn-back) }
.notice { display: grid; gap: 1rem; width: min(26rem, 100% - 2rem); margin-top: 14vh;
  padding: 2rem }
.notice form { display: grid; gap: .6rem } .notice .button { text-align: center }
label { font-weight: 600 }
input { padding: .5rem .7rem; font: inherit; color: inherit; background: var(--back);
  border: 1px solid var(--muted); border-radius: 8px }`;

const content = markup`
.top { display: grid; gap: .5rem; margin-bottom: 1.25rem }
.spread { display: flex; align-items: baseline; justify-content: space-between; gap: .4rem 1rem }
.spread > .pill { flex: none; max-width: 50% }
.beside { display: flex; align-items: baseline; gap: .6rem }
.wrap, .pager { display: flex; flex-wrap: wrap; align-items: center; gap: .4rem }
.pager { justify-content: center; gap: 1rem; margin-top: 1rem; color: var(--muted) }
.stack, .rows > li { display: grid; gap: .35rem }
.card { background: var(--card); border: 1px solid var(--line); border-radius: 12px }
.card + .card, .figures + .card { margin-top: .75rem }
.empty { padding: 1rem 1.25rem; color: var(--muted) }
ul { padding: 0; list-style: none }
.rows > li { padding: .9rem 1.25rem } .rows > li + li { border-top: 1px solid var(--line) }
.callout { display: grid; gap: .6rem; margin: .5rem 0; padding: .8rem 1rem; border-radius: 8px;
  border-left: 3px solid var(--tone); background: var(--tint) }
.callout code, .callout .mark { background: var(--card) }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: .75rem;
  margin: 1.25rem 0 }
.figures div { padding: .85rem 1.25rem; background: var(--card); border: 1px solid var(--line);
  border-radius: 12px }
dt, small { font-size: .8rem; font-weight: 400; letter-spacing: 0 } small { display: block }
dd { font-size: 1.4rem; font-weight: 600; letter-spacing: -.02em }
dd, td { font-variant-numeric: tabular-nums }
progress { appearance: none; width: 6rem; height: .4rem; border: 0; border-radius: 1rem;
  overflow: hidden; background: var(--line); vertical-align: middle; margin-right: .5rem }
progress::-webkit-progress-bar { background: var(--line) }
progress::-webkit-progress-value { background: var(--tone) }
progress::-moz-progress-bar { background: var(--tone) }
summary { width: fit-content; padding: .15rem 0; color: var(--muted); font-size: .875rem;
  cursor: pointer }
summary:hover { color: var(--text) } details[open] > summary { margin-bottom: .4rem }
section > details { margin-top: .6rem }
.result { display: grid; grid-template-columns: 6rem 1fr auto; gap: .3rem 1rem; margin-top: .15rem;
  padding-top: .5rem; align-items: baseline; border-top: 1px dashed var(--line) }
.named { display: grid; grid-template-columns: 12rem 1fr; gap: 0 1rem; color: var(--muted) }
.named b { color: var(--text); font-weight: 600 }
table { width: 100%; border-collapse: collapse } thead th:first-child { width: 26% }
td progress { width: 3.5rem }
th, td { padding: .6rem 1.25rem .6rem 0; text-align: right; font-weight: 400 }
td { white-space: nowrap } th:first-child { text-align: left; padding-left: 1.25rem }
tbody th { font-weight: 500 }
thead th { color: var(--muted); font-size: .8rem; white-space: nowrap }
tbody tr { border-top: 1px solid var(--line) }
@media (min-width: 50.01rem) {
  .wide .card { overflow-x: auto } .wide thead th:first-child { width: auto }
  .wide table { font-size: .875rem } .wide :is(th, td):not(:last-child) { padding-right: .6rem }
}
.chart { padding: 1rem 1.25rem } .chart svg { display: block; width: 100%; height: 8rem;
  margin: .4rem 0; border-bottom: 1px solid var(--line); fill: var(--accent) }`;

const phone = markup`
@media (max-width: 50rem) {
  header > div { flex-wrap: wrap; padding-top: .4rem } header > div, main { padding-inline: 1rem }
  header .brand { margin-right: auto } header form span { display: none }
  #tabs { order: 1; width: 100%; margin: 0; justify-content: space-between }
  #tabs a { padding: .7rem .1rem; font-size: .85rem }
  main { padding-top: 1.25rem } h1 { font-size: 1.35rem }
  .rows > li, .figures div, .chart { padding-inline: 1rem } dd { font-size: 1.2rem }
  .figures { grid-template-columns: 1fr 1fr }
  .figures :nth-child(3):last-child { grid-column: span 2 }
  .spread > .beside, .spread > .named { flex: 1 1 9rem }
  .spread { flex-wrap: wrap } .spread > .pill { max-width: 100% } progress { width: 3rem }
  .result { grid-template-columns: 1fr auto } .result > :nth-child(2) { grid-area: 2 / 1 / 3 / -1 }
  .named { grid-template-columns: 1fr }
  thead { display: none } table, tbody { display: block } tbody tr:first-child { border: 0 }
  tbody tr { display: grid; grid-template-columns: repeat(3, 1fr); gap: .3rem .5rem;
    padding: .8rem 1rem }
  th:first-child, td { padding: 0; text-align: left; white-space: normal }
  tbody th { grid-column: 1 / -1 } td:nth-of-type(4) { grid-column: span 2 }
  td::before { content: attr(data-name); display: block; color: var(--muted); font-size: .75rem }
  td progress { display: none }
}`;

const style = markup`${[colours, text, frame, content, phone]}`;

// § The pages' only script. It fetches the page again and changes just the nodes that differ, so that
// focus, selection, scroll position and opened details stay. Every page works without it.

const script = markup`
const byId = (id) => document.getElementById(id);
const [pause, connection, form] = ["pause", "connection", "token-form"].map(byId);

function update(old, fresh) {
  if (old.isEqualNode(fresh)) return;
  if (old.nodeType !== Node.ELEMENT_NODE) return void (old.data = fresh.data);
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open" || value === old.getAttribute(name)) continue;
    if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
  const keyOf = (node) => node.nodeName + "#" + (node.id ?? "");
  const spare = new Map();
  for (const node of old.childNodes) {
    if (!spare.has(keyOf(node))) spare.set(keyOf(node), []);
    spare.get(keyOf(node)).push(node);
  }
  const pairs = [...fresh.childNodes].map((node) => [spare.get(keyOf(node))?.shift(), node]);
  for (const node of [...spare.values()].flat()) node.remove();
  let next = old.firstChild;
  for (const [own, node] of pairs) {
    if (own) update(own, node);
    // Moving the focused element would blur it, so its siblings move around it instead.
    if (own === next || own?.contains(document.activeElement)) next = own.nextSibling;
    else old.insertBefore(own ?? node, next);
  }
}

async function refresh() {
  const response = await fetch(location.href, { signal: AbortSignal.timeout(20000) });
  if ([401, 404].includes(response.status)) return location.reload();
  if (!response.ok) throw new Error(response.statusText);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  document.title = page.title;
  for (const old of document.querySelectorAll("[data-live]")) {
    update(old, page.getElementById(old.id));
  }
}

function say(text) {
  if (connection.textContent !== text) connection.textContent = text;
}

async function follow() {
  let isPaused = false;
  pause.hidden = false;
  pause.onclick = () => {
    isPaused = !isPaused;
    pause.textContent = isPaused ? "Resume updates" : "Pause updates";
  };
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 2000));
    if (isPaused || document.hidden) continue;
    await refresh().then(() => say(""), () => say("This page is out of date. Reconnecting…"));
  }
}

// A browser sends a link's fragment to no server.
function signIn() {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (!token) return;
  history.replaceState(null, "", location.pathname);
  form.elements.token.value = token;
  form.submit();
}

if (pause) follow();
if (form) signIn();
`;

// § The document around every page, and the headers that go with it.

const tabs = {
  Runs: "",
  Waiting: "/waiting",
  Outcomes: "/outcomes",
  Spending: "/spending",
  Health: "/health",
} as const;

export interface Page {
  readonly tab: keyof typeof tabs;
  /** One line of plain text. */
  readonly title: string;
  readonly body: Value;
}

const source = ({ markup: text }: Html): string => `'sha256-${hash("sha256", text, "base64")}'`;

const headers = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    `default-src 'none'; style-src ${source(style)}; script-src ${source(script)}; ` +
    "connect-src 'self'; img-src data:; form-action 'self'; base-uri 'none'; " +
    "frame-ancestors 'none'",
  // With `no-referrer`, browsers would not name the origin of our own forms either.
  "referrer-policy": "same-origin",
  "cache-control": "no-store",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cross-origin-opener-policy": "same-origin",
};

const logo = markup`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24" aria-hidden="true">
<g fill="#6d5ce8"><circle cx="6.5" cy="6.5" r="4.5"/><circle cx="17.5" cy="6.5" r="4.5"/>
<circle cx="6.5" cy="17.5" r="4.5"/></g>
<circle cx="17.5" cy="17.5" r="3.5" fill="none" stroke="#6d5ce8" stroke-width="2"/></svg>`;

const document = (status: number, title: string, body: Html): Reply => ({
  status,
  headers,
  body: markup`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Quorum</title>
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(logo.markup)}">
<style>${style}</style>
<script type="module">${script}</script>
</head><body>
${body}
</body></html>
`.markup,
});

/** @param waiting how many runs wait for a person. @param lead stands above the page. */
export function framed(
  { base, viewer }: Admitted,
  page: Page,
  waiting: number,
  lead: Value,
): Reply {
  const links = Object.entries(tabs).map(
    ([
      name,
      path,
    ]) => markup`<a href="${base}${path}"${name === page.tab && markup` aria-current="page"`}
 >${name}${name === "Waiting" && waiting > 0 && markup` <b>${waiting}</b>`}</a>`,
  );
  return document(
    200,
    page.title,
    markup`<a class="skip button" href="#main">Skip to content</a>
<header><div>
<span class="brand">${logo}Quorum</span>
<nav id="tabs" aria-label="Main" data-live>${links}</nav>
<button id="pause" hidden>Pause updates</button>
<form method="post" action="${base}/sign-out"><span>${viewer.name}</span>
<button>Sign out</button></form>
</div></header>
<p id="connection" role="status"></p>
<main id="main" tabindex="-1" data-live>${lead}${page.body}</main>`,
  );
}

/** A page for somebody who is not signed in, or about an error. */
export const notice = (status: number, title: string, body: Value): Reply =>
  document(
    status,
    title,
    markup`<main class="notice card"><span class="brand">${logo}Quorum</span>
<h1>${title}</h1>
${body}</main>`,
  );

export const refused = (): Reply =>
  notice(403, "This request is refused", markup`<p>Open the dashboard at its own address.</p>`);

export const redirect = (location: string, ...cookies: string[]): Reply => ({
  status: 303,
  headers: { ...headers, location, "set-cookie": cookies },
  body: "",
});
