// Code inside untrusted text stays exact, and nothing in it acts on GitHub.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { code, paragraphs, prose } from "../../../src/core/report/markdown.ts";

const pieces = ["`", "|", "\\", "@mona", "fixes #3", "<b>", "&amp;", "  ", "*", "a", "https://x"];
const texts = fc
  .array(fc.constantFrom(...pieces, "![x](y)", "GH-1", "<!--"), { minLength: 1 })
  .map((parts) => parts.join(""));

/** What a reader sees of inline code. */
const rendered = (shown: string): string =>
  /^`([^`]+)`$/.exec(shown)?.[1] ??
  shown
    .slice("<code>".length, -"</code>".length)
    .replace(/&#x(\w+);/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));

it("keeps code exact, and within its table cell", async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(rendered(code(text))).toBe(text);
      expect(code(text)).not.toContain("|");
    }),
  );
  expect(code("a\n\u200b")).toBe("`a↵‹U+200B›`");
});

it("leaves no mention, reference, link or tag", async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      for (const shown of [code(text), prose(text), paragraphs(`- ${text}`, 2000)]) {
        const bare = shown.replace(/<\/?code>|&#8203;/g, " ");
        expect(bare).not.toMatch(/@\w|#\d|\bGH-\d|:\/\/|<|(?<!\\)\]\(/);
      }
    }),
  );
});

it("closes a block that a reply left open, and draws no diagram", () => {
  expect(paragraphs("/quorum stop\n```mermaid\n  a", 100)).toBe("\\/quorum stop\n```\n  a\n```");
});
