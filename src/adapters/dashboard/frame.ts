// The document around every page, and the headers that go with it.
import { hash } from "node:crypto";
import { markup, markupFile, type Html, type HtmlValue } from "./html.ts";
import type { SiteReply } from "./http.ts";
import type { SignedInRequest } from "./viewer.ts";

const style = markupFile("src/adapters/dashboard/templates/style.css");
const script = markupFile("src/adapters/dashboard/templates/script.js");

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
  readonly body: HtmlValue;
}

const hashSourceOf = ({ markup: text }: Html): string =>
  `'sha256-${hash("sha256", text, "base64")}'`;

const headers = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    `default-src 'none'; style-src ${hashSourceOf(style)}; script-src ${hashSourceOf(script)}; ` +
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

const documentReply = (status: number, title: string, body: Html): SiteReply => ({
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
export function pageReply(
  { base, viewer }: SignedInRequest,
  page: Page,
  waiting: number,
  lead: HtmlValue,
): SiteReply {
  const links = Object.entries(tabs).map(
    ([
      name,
      path,
    ]) => markup`<a href="${base}${path}"${name === page.tab && markup` aria-current="page"`}
 >${name}${name === "Waiting" && waiting > 0 && markup` <b>${waiting}</b>`}</a>`,
  );
  return documentReply(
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
export const noticeReply = (status: number, title: string, body: HtmlValue): SiteReply =>
  documentReply(
    status,
    title,
    markup`<main class="notice card"><span class="brand">${logo}Quorum</span>
<h1>${title}</h1>
${body}</main>`,
  );

export const refusalReply = (): SiteReply =>
  noticeReply(
    403,
    "This request is refused",
    markup`<p>Open the dashboard at its own address.</p>`,
  );

export const redirect = (location: string, ...cookies: string[]): SiteReply => ({
  status: 303,
  headers: { ...headers, location, "set-cookie": cookies },
  body: "",
});
