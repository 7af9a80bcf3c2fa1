// The frame of the setup pages.
import { markup, type Html } from "../../adapters/dashboard/html.ts";

const style = markup`
:root { color-scheme: light dark; --text: #1f2328; --muted: #59636e; --back: #fff;
  --card: #f6f8fa; --line: #818b98; --accent: #0969da; --wrong: #d1242f }
@media (prefers-color-scheme: dark) { :root { --text: #f0f6fc; --muted: #9198a1; --back: #0d1117;
  --card: #151b23; --line: #656c76; --accent: #4493f8; --wrong: #ff7b72 } }
* { box-sizing: border-box }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--text); background: var(--back);
  max-width: 40rem; margin: 2.5rem auto; padding: 0 1rem; overflow-wrap: anywhere }
h1 { font-size: 1.6rem; margin: 0 0 .5rem }
a { color: var(--accent) }
fieldset, dl { background: var(--card); border: 0; border-radius: 8px; margin: 1.25rem 0;
  padding: 1rem 1.25rem; min-width: 0 }
legend { float: left; width: 100%; padding: 0; font-size: 1.1rem; font-weight: 600 }
legend + * { clear: both }
label, dt { display: block; padding-top: .6rem; font-weight: 600 }
dt:first-child { padding-top: 0 }
dd { margin: 0 }
small { display: block; color: var(--muted); font-size: .875rem }
input:not([type=radio]) { width: 100%; margin: .25rem 0; padding: .45rem .6rem; font: inherit;
  color: inherit; background: var(--back); border: 1px solid var(--line); border-radius: 6px }
input[type=radio] { margin: 0 .4rem 0 0; accent-color: var(--accent) }
.option > :not(:first-child) { margin-left: 1.5rem }
.option:not(:has(:checked)) > .field { display: none }
.wrong { color: var(--wrong); font-weight: 600 }
button { padding: .55rem 1.25rem; margin-right: 1rem; font: inherit; font-weight: 600; color: #fff;
  background: #1f7a37; border: 0; border-radius: 6px; cursor: pointer }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px }`;

export const page = (title: string, body: Html): Html => markup`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Quorum</title>
<style>${style}</style>
<main>
<h1>${title}</h1>
${body}
</main>
</html>
`;
