// Which documents an issue points to, and the sections that they are cut into.
import { describe, expect, it } from "vitest";
import { sectionsIn } from "../../../src/features/specification/model/cut-into-sections.ts";
import {
  pointersIn,
  specificationIn,
} from "../../../src/features/specification/model/find-documents.ts";
import { outlineText } from "../../../src/features/specification/model/outline.ts";
import { sectionsFor } from "../../../src/features/specification/model/section.ts";
import { treeOf } from "../../core/patch/trees.ts";

const bytes = (content: Uint8Array) => ({ mode: "100644", content }) as const;
const tree = treeOf({
  "README.md": "Hello",
  "docs/spec.md": "Text",
  "docs/my rules.txt": "Text",
  "empty.md": "\n",
  "a.pdf": "%PDF",
  "link.md": { mode: "120000", content: "docs/spec.md" },
  "big.txt": bytes(new Uint8Array(5 * 1024 * 1024 + 1)),
});

function found(body: string, isEmpty = false) {
  const result = specificationIn(tree, pointersIn(["Title", body], "n", isEmpty), 8000);
  return result.ok ? (result.value?.paths ?? []) : result.error;
}

describe("an issue", () => {
  it.each([
    "Specification: docs/spec.md",
    "**Spec:** ./docs\\spec.md.",
    "## Specification\n\n- [the format](/docs/spec.md#top)\n\nSee README.md too.",
    "Please implement it as specified in\n`docs/spec.md`, completely. Update README.md.",
    "The specification is in SPEC.md.",
    "We need a package that implements [the specification](docs/spec.md).",
    "I would like an implementation of docs/spec.md",
    "Implement https://github.com/o/n/blob/feature/x/docs/spec.md?plain=1",
  ])("points to its specification with %j", (body) => {
    expect(found(body)).toEqual(["docs/spec.md"]);
  });

  it("needs no particular words to ask for a program where there is no code", () => {
    const body = "A library for our dates, please. See `docs/my rules.txt` and docs/spec.md.";
    expect(found(body)).toEqual([]);
    expect(found(body, true)).toEqual(["docs/my rules.txt", "docs/spec.md"]);
    expect(found("Fix the name of the library in docs/spec.md", true)).toEqual([]);
  });

  it.each(["Specification: docs/", "Spec: [a](docs/my%20rules.txt) and `docs/spec.md`"])(
    "names several with %j",
    (body) => {
      expect(found(body)).toEqual(["docs/my rules.txt", "docs/spec.md"]);
    },
  );

  it.each([
    "The example in README.md crashes.",
    "Fix a typo in docs/spec.md",
    "round() does not behave as specified in docs/spec.md",
    "Implement --quiet as described in README.md, and update docs/spec.md",
    "Implement pinning of the versions specified in requirements.txt",
    "Implement a check of the words specified in words.txt",
    "Implement https://github.com/other/project/blob/main/docs/spec.md",
    "Implement docs/spec.md\n\nSpecification: none",
    "## Specification\n- Write the result to out.txt",
    "```\nSpecification: docs/spec.md\n```",
  ])("has none with %j", (body) => {
    expect(found(body)).toEqual([]);
  });

  it.each([
    ["doc/spec.md", "doc/spec.md is not in the repository (nearest: docs/spec.md"],
    ["big.txt", "at most 5 MB"],
    ["empty.md", "is empty"],
    ["a.pdf", "is not text"],
    ["link.md", "symbolic link"],
  ])("is refused for %s", (path, words) => {
    expect(found(`Specification: ${path}`)).toContain(words);
  });
});

const cut = (text: Parameters<typeof treeOf>[0][string], path = "a.md", charsMax = 8000) =>
  sectionsIn(treeOf({ [path]: text }), [path], charsMax);
const heads = (...given: Parameters<typeof cut>) =>
  cut(...given).map(({ id, title }) => `${id} ${title}`);

describe("sections", () => {
  it("start at headings outside front matter, fences and comments", () => {
    const text =
      "---\na: 1\n# no\n---\n# Title\n## A {#a}\n~~~~\n~~~\n# no\n~~~~\n" +
      "<!--\n# no\n-->\n#### B\n\nC\n---\n";
    expect(heads(text)).toEqual(["0 Title", "1 A", "1.1 B", "2 C"]);
    expect(cut(text)[1]?.line).toBe(6);
  });

  it("keep the document's numbers, each once", () => {
    expect(heads("# Intro\n# 3. A\n## 3.2 B\n## 3.2 C\n# Appendix A. D")).toEqual([
      "x1 Intro",
      "3 A",
      "3.2 B",
      "3.x1 3.2 C",
      "A D",
    ]);
  });

  it("follow the underlines of reStructuredText, each with the labels above it", () => {
    const text =
      "#####\nTitle\n#####\n\nText\nnot a title\n~~~\n\n.. index:: one\n   pair: a\n.. _one:\n\n" +
      "One\n~~~\n\n.. code::\n\n   quoted\n   ------\n\nInner\n.....\n\nTwo\n~~~\n";
    expect(heads(text, "a.rst")).toEqual(["0 Title", "1 One", "1.1 Inner", "2 Two"]);
    expect(cut(text, "a.rst")[1]?.text).toMatch(/^\.\. index:: one/u);
  });

  it("follow the headings of AsciiDoc outside its blocks", () => {
    const text = "= Title\n\n== One\n\n----\n== quoted\n----\n\n=== Inner\n\n== Two\n";
    expect(heads(text, "a.adoc")).toEqual(["0 Title", "1 One", "1.1 Inner", "2 Two"]);
  });

  it("of several documents are outlined under their paths, and have their introduction", () => {
    const text = "# Types\nAbout.\n## A\n### Deep\n## B\n";
    const paths = ["binary.md", "text.md"];
    const reading = { summary: "Long. ".repeat(20), requirements: [] };
    const all = sectionsIn(treeOf({ "binary.md": text, "text.md": text }), paths, 8000);
    const outline = outlineText(
      all.map((one) => ({ ...one, reading })),
      400,
    );
    expect(outline).toMatch(/^\[binary.md\]\nd1.0 Types .*\[text.md\].*\nd2.1.1 Deep /su);
    expect(sectionsFor(all, ["d2.1.1"]).map(({ id }) => id)).toEqual(["d2.0", "d2.1", "d2.1.1"]);
  });

  it("follow an RFC's numbers across its pages", () => {
    const text =
      "1. One ..... 2\n\n1.  One\n\n   a\n\nDoe     [Page 1]\n\f\nRFC 1    May 2001\n\n" +
      "404 is a code\n\n1.1.  Two\n\n   1. item\n\nAppendix A.  More\n";
    expect(heads(text, "a.txt")).toEqual(["0 a.txt", "1 One", "1.1 Two", "A More"]);
    expect(cut(text, "a.txt")[1]?.text).not.toMatch(/Page|May|\f/u);
  });

  it.each(["word ".repeat(99), `# A\n${"a\n\n".repeat(99)}b`, `a${"😀".repeat(200)}`])(
    "are bounded and lose nothing (%#)",
    (text) => {
      const texts = cut(text, "a.md", 100).map((one) => one.text);
      expect(texts.join("")).toBe(text);
      expect(texts.filter((one) => one.length > 100 || !one.isWellFormed())).toEqual([]);
    },
  );

  it.each([Buffer.from("\uFEFF# Café\r\n", "utf16le"), Buffer.from("# Café\r", "latin1")])(
    "are read from bytes in other encodings (%#)",
    (content) => {
      expect(heads(bytes(content))).toEqual(["1 Café"]);
    },
  );
});
