// The tables of the documentation are those of the code, and its links lead somewhere.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { verb as run } from "../src/cli/verbs/run.ts";
import { commandTable } from "../src/core/command/table.ts";
import { defaultConfig } from "../src/core/config/config.ts";
import { oddsText } from "../lab/odds/text.ts";
import { oddsReport } from "../lab/odds/report.ts";
import { redFlags } from "../src/core/redflag/table.ts";
import { variableTable } from "../src/core/config/variables.ts";
import { variables as ofGithub } from "../src/github/settings.ts";
import { variables as ofModels } from "../src/openai/settings.ts";
import { variables as ofProcess } from "../src/settings.ts";
import { runners } from "../src/core/verify/runners.ts";
import { top } from "./tidy/source.ts";

const read = (path: string): string => readFileSync(join(top, path), "utf8");
const docs = readdirSync(join(top, "docs"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => `docs/${name}`);
const settings = read("docs/settings.md");
const commands = read("docs/commands.md");
const aboutFlags = read("docs/red-flags.md");

/** The rows between `<!-- table: name -->` and `<!-- end -->`, without indentation. */
function table(name: string, page = settings): string {
  const after = page.split(`<!-- table: ${name} -->\n`)[1];
  const rows = after?.split("<!-- end -->")[0] ?? "";
  return rows.replace(/^ +/gm, "").trimEnd();
}

/** `vote.lead` → 5, for every key of the standard settings. */
function flatten(value: object, prefix = ""): [string, unknown][] {
  return Object.entries(value).flatMap(([key, inner]): [string, unknown][] => {
    const name = prefix + key;
    const group = typeof inner === "object" && inner !== null && !Array.isArray(inner);
    return group && Object.keys(inner).length > 0 ? flatten(inner, `${name}.`) : [[name, inner]];
  });
}

const shown = (value: unknown): string => {
  if (value === null) return "none";
  return `\`${typeof value === "string" ? value : JSON.stringify(value)}\``;
};

describe("the documentation", () => {
  it("lists the commands as their table does", () => {
    expect(table("commands", commands)).toBe(commandTable());
  });

  it("lists every key of the settings with its default", () => {
    const rows = table("config").split("\n").slice(2);
    const keys = rows.map((row) =>
      row
        .split("|")
        .slice(1, 3)
        .map((cell) => cell.trim()),
    );
    const expected = flatten(defaultConfig).map(([key, value]) => [`\`${key}\``, shown(value)]);
    expect(keys).toEqual(expected);
  });

  it.each([
    ["app variables", ofGithub],
    ["model variables", ofModels],
    ["process variables", ofProcess],
  ])("lists the %s with their meaning", (name, variables) => {
    expect(table(name)).toBe(variableTable(variables));
  });

  it("lists the options of run with what they do", () => {
    const rows = Object.entries(run.options).map(
      ([name, { value = "", help }]) => `| \`--${name} ${value}\` | ${help} |`,
    );
    const head = ["| option | meaning |", "|---|---|"];
    expect(table("run options", read("docs/local-run.md"))).toBe([...head, ...rows].join("\n"));
  });

  it("lists the red flags that can be made more lenient, and how far", () => {
    const rows = redFlags.flatMap(({ id, severity, minimum: least = severity }) => {
      return least === severity ? [] : [`| \`${id}\` | ${severity} | ${least} |`];
    });
    const head = ["| red flag | default | minimum |", "|---|---|---|"];
    expect(table("lenient flags")).toBe([...head, ...rows].join("\n"));
  });

  it("lists every red flag with its rule and what people are told", () => {
    const rows = table("red flags", aboutFlags).split("\n").slice(2);
    const cells = rows.map((row) => row.split(" | ").map((cell) => cell.replace(/^\| | \|$/g, "")));
    expect(cells.map(([id, , ...more]) => [id, ...more])).toEqual(
      redFlags.map(({ id, severity, rule, explain }) => [`\`${id}\``, severity, rule, explain]),
    );
  });

  it("lists the runners whose output is read, with a command for each", () => {
    const rows = runners.map(({ name, command }) => `| ${name} | \`${command}\` |`);
    const head = ["| runner | a command that names every test |", "|---|---|"];
    expect(table("runners")).toBe([...head, ...rows].join("\n"));
  });

  it("shows what `odds` prints, whole", () => {
    const report = oddsReport({ p: 0.9978, steps: 1_048_575, target: 0.95, pricePerVote: null });
    if (!report.ok) throw new Error(report.error);
    const call = "$ npm run quorum -- odds --p 0.9978 --steps 1048575 --target 0.95";
    expect(read("docs/voting.md")).toContain(`${call}\n${oddsText(report.value)}\n\`\`\`\n`);
  });

  it("calls every command of the command line with what it cannot do without", () => {
    const rows = commands.split("## The command line")[1]?.split("\n\n")[1] ?? "";
    expect(rows).toContain("-- replay --journal FILE`");
    expect(rows).toContain("-- odds --p P --steps N`");
    expect(rows).toContain("-- run --repo PATH --issue FILE.md`");
  });

  it("lists every page in the README", () => {
    expect(linksIn("README.md")).toEqual(expect.arrayContaining(docs));
  });

  it.each(["README.md", "CONTRIBUTING.md", "SECURITY.md", ...docs])(
    "links only to files and headings that exist: %s",
    (page) => {
      const broken = linksIn(page).filter((link) => {
        const [file, anchor] = link.split("#");
        const path = file ? join(dirname(page), file) : page;
        if (!existsSync(join(top, path))) return true;
        return anchor !== undefined && !anchorsIn(path).includes(anchor);
      });
      expect(broken).toEqual([]);
    },
  );
});

function linksIn(page: string): readonly string[] {
  const prose = read(page).replace(/^```[^]*?^```|`[^`\n]*`/gm, "");
  return prose.match(/(?<=\]\()[^):]+(?=\))/g) ?? [];
}

function anchorsIn(page: string): readonly string[] {
  const headings = read(page).match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((one) =>
    one
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
}
