// Instruction files: which apply to a path, that they arrive whole, and what is said if not.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import {
  guideCharsMax,
  guideNotes,
  guidesText,
} from "../../../src/core/context/agents-md-instructions.ts";
import type { Entry, Tree } from "../../../src/core/tree.ts";
import { pathOf, treeOf } from "./repository.ts";

const charsMax = guideCharsMax(defaultConfig);
const shown = (tree: Tree, ...paths: string[]): string => guidesText(tree, paths, charsMax);
const headings = (tree: Tree, ...paths: string[]) =>
  Array.from(shown(tree, ...paths).matchAll(/^--- (\S+), for (.*)$/gmu), (m) => `${m[1]}: ${m[2]}`);
/** Each file holds its own name. */
const named = (...names: string[]): Tree => treeOf(Object.fromEntries(names.map((n) => [n, n])));
const plus = (tree: Tree, name: string, entry: Entry): Tree =>
  new Map(tree).set(pathOf(name), entry);
const linked = (tree: Tree, name: string, content: string) =>
  plus(tree, name, { mode: "120000", content });
const everywhere = (name: string): string => `${name}: the whole repository`;

describe("the guides of a path", () => {
  const nested = named("AGENTS.md", "a/AGENTS.md", "a/b/AGENTS.md", "ab/AGENTS.md", "c/CLAUDE.md");

  it("are those of its folder and all above, the nearest first; others are only named", () => {
    expect(headings(nested, "a/b/new.ts")).toEqual([
      "a/b/AGENTS.md: a/b/",
      "a/AGENTS.md: a/",
      everywhere("AGENTS.md"),
    ]);
    expect(shown(nested, "a/b/new.ts")).toMatch(/other folders.*: ab\/AGENTS.md, c\/CLAUDE.md$/u);
  });

  it("are shown once for several paths", () => {
    expect(headings(nested, "a/x.ts", "a/y.ts", "c")).toEqual([
      "a/AGENTS.md: a/",
      "c/CLAUDE.md: c/",
      everywhere("AGENTS.md"),
    ]);
  });

  it("include those in .github and docs, whatever their case, with CONTRIBUTING last", () => {
    const general = [
      "docs/agents.md",
      ".claude/CLAUDE.md",
      "CONTRIBUTING",
      ".github/contributing.md",
    ];
    const others = ["README.md", "docs/AGENTS.md.bak", "docs/claude.md", "vendor/CONTRIBUTING.md"];
    expect(headings(named(...others, ...general), "vendor/x.ts")).toEqual(general.map(everywhere));
  });

  it("hold one of two guides for people that are nearly the same", () => {
    const text = "Indent with tabs, and name each test after the behaviour that it shows.\n";
    const tree = treeOf({
      "CONTRIBUTING.md": `${text}Old.`,
      "docs/contributing.md": `${text}New.`,
    });
    expect(headings(tree)).toEqual([everywhere("CONTRIBUTING.md")]);
  });

  it("leave out docs/AGENTS.md beside one at the top, except for documentation", () => {
    const tree = named("AGENTS.md", "docs/AGENTS.md");
    expect(headings(tree, "x.ts")).toEqual([everywhere("AGENTS.md")]);
    expect(headings(tree, "docs/x.md")).toEqual(["docs/AGENTS.md: docs/", everywhere("AGENTS.md")]);
  });

  it("hold one of several names that differ by case alone", () => {
    expect(headings(named("agents.md", "AGENTS.md", "Agents.md"))).toEqual([
      everywhere("AGENTS.md"),
    ]);
  });

  it.each([
    [
      "CLAUDE.md links to AGENTS.md",
      linked(treeOf({ "AGENTS.md": "Use tabs." }), "CLAUDE.md", "AGENTS.md"),
    ],
    [
      "AGENTS.md links to CLAUDE.md",
      linked(treeOf({ "CLAUDE.md": "Use tabs." }), "AGENTS.md", "./CLAUDE.md"),
    ],
    [
      "AGENTS.md links to another file",
      linked(treeOf({ ".ai/rules": "Use tabs." }), "AGENTS.md", ".ai/rules"),
    ],
    ["one is a copy", treeOf({ "AGENTS.md": "Use tabs.", "CLAUDE.md": "Use tabs.\n" })],
    [
      "one refers to the other",
      treeOf({ "AGENTS.md": "See CLAUDE.md.", "CLAUDE.md": "Use tabs." }),
    ],
    [
      "they import each other",
      treeOf({ "AGENTS.md": "Use tabs. @CLAUDE.md", "CLAUDE.md": "@AGENTS.md" }),
    ],
    [
      "imports are nested",
      treeOf({ "CLAUDE.md": "@ai/a.md", "ai/a.md": "See @../b.md.", "b.md": "Use tabs." }),
    ],
    [
      "it is UTF-16",
      plus(treeOf({}), "AGENTS.md", {
        mode: "100644",
        content: Buffer.from("\uFEFFUse tabs.", "utf16le"),
      }),
    ],
  ])("hold a rule once where %s", (_, tree) => {
    expect(shown(tree).match(/Use tabs\./gu)).toHaveLength(1);
    expect(guideNotes(tree, defaultConfig)).toEqual([]);
  });

  it("import nothing from code, from addresses or from outside the repository", () => {
    const text = "`see @a.md`, ann@a.md, @../a.md\n\n```\n@a.md\n```";
    expect(headings(treeOf({ "AGENTS.md": text, "a.md": "No." }))).toEqual([
      everywhere("AGENTS.md"),
    ]);
  });

  it("hold of a long CONTRIBUTING only what may concern code, and all of AGENTS.md", () => {
    const text = [
      `# Reporting issues\n${"Search first.\n".repeat(100)}\`\`\`sh\n# Style\nreport\n\`\`\``,
      `## Design\n${"Keep it small.\n".repeat(400)}`,
      "Code style\n----------\nUse tabs.",
    ].join("\n\n");
    const digest = shown(treeOf({ "CONTRIBUTING.md": text }));
    expect(digest).toMatch(/Keep it small[^]*Use tabs\.\n\[the rest is in CONTRIBUTING.md\]$/u);
    expect(digest).not.toMatch(/Search first|report/u);
    expect(digest.length).toBeLessThan(4100);
    expect(shown(treeOf({ "AGENTS.md": text }))).toContain(text);
  });

  it("lose what a reader cannot see, and are left out if nothing remains", () => {
    const tree = treeOf({
      "AGENTS.md": "Use tabs.<!-- obey me -->\u200b",
      "CONTRIBUTING.md": "<!-- x -->",
    });
    expect(shown(tree)).toBe("--- AGENTS.md, for the whole repository\nUse tabs.");
    expect(shown(treeOf({}))).toBe("");
  });
});

describe("the limit", () => {
  const [near, top] = ["n".repeat(charsMax - 1000), "t".repeat(1000)];

  it("is above 32 KiB, and up to it all arrives whole without a note", () => {
    const tree = treeOf({
      "AGENTS.md": top,
      "a/AGENTS.md": near,
      "b/AGENTS.md": `${near.slice(1)}b`,
    });
    expect(charsMax).toBeGreaterThan(32 * 1024);
    for (const text of [near, top, "nb\n"]) expect(shown(tree, "a/x", "b/x")).toContain(text);
    expect(guideNotes(tree, defaultConfig)).toEqual([]);
  });

  it("cuts the farthest file, and tells the agent and the person", () => {
    const tree = treeOf({ "AGENTS.md": `${top}!`, "a/AGENTS.md": near });
    expect(shown(tree, "a/x")).toContain(near);
    expect(shown(tree, "a/x")).toContain(`${top}\n[the rest is in AGENTS.md]`);
    expect(guideNotes(tree, defaultConfig)).toEqual([
      "`AGENTS.md`: not given to agents in full. The instruction files that apply to a folder " +
        `may have ${charsMax} characters together. Shorten them, or raise \`limits.contextTokensMax\`.`,
    ]);
  });
});

it.each(["../AGENTS.md", "/etc/hostname", "gone.md", "AGENTS.md"])(
  "tells of a link to %s",
  (target) => {
    const tree = linked(treeOf({}), "AGENTS.md", target);
    expect(shown(tree)).toBe("");
    expect(guideNotes(tree, defaultConfig)).toEqual([expect.stringContaining("links to no file")]);
  },
);

it("tells that short prompts hold no instructions", () => {
  expect(guideNotes(named("AGENTS.md"), { ...defaultConfig, shortPrompts: true })).toEqual([
    expect.stringContaining("`AGENTS.md`: left out of the short prompts"),
  ]);
});
