// The documentation's tables, source paths and quoted messages match the code.
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { oddsReport } from "../lab/odds/report.ts";
import { oddsText } from "../lab/odds/text.ts";
import { dashboardVariables } from "../src/adapters/dashboard/settings.ts";
import { githubVariables } from "../src/adapters/github/settings.ts";
import { variables as ofModels } from "../src/adapters/models/settings.ts";
import {
  metricDefinitions,
  type MetricRow,
} from "../src/adapters/monitoring/metric-definitions.ts";
import { variables as ofTraces } from "../src/adapters/monitoring/trace-settings.ts";
import { variables as ofInstalls } from "../src/adapters/sandbox/install/registries.ts";
import { verb as check } from "../src/cli/verbs/check.ts";
import { verb as init } from "../src/cli/verbs/init.ts";
import { verb as run } from "../src/cli/verbs/run.ts";
import { keysAt } from "../src/core/config/parse.ts";
import { defaultConfig } from "../src/core/config/settings.ts";
import { redFlags } from "../src/core/red-flags/table.ts";
import { runners } from "../src/core/verify/test-report.ts";
import { grammarOf, languages, supportOf } from "../src/languages/table.ts";
import { variables as ofProcess } from "../src/service/settings.ts";
import { commandTable, variableTable } from "./manual-tables.ts";
import { top } from "./tidy/source.ts";

const read = (path: string): string => readFileSync(join(top, path), "utf8");
const settings = read("docs/settings.md");
const commands = read("docs/commands.md");
const testRunners = read("docs/languages.md");
const pages = globSync(["*.md", "{deploy,docs}/*.md", "lab/**/*.md", "sample/answer-book.md"], {
  cwd: top,
});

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

/** Also the optional ones; red flags have a table of their own, and toolchains one row. */
const keysBelow = (path: readonly string[]): string[] =>
  keysAt(path).flatMap((key) => {
    const inner = ["redFlags", "toolchains"].includes(key) ? [] : keysBelow([...path, key]);
    return inner.length > 0 ? inner : [[...path, key].join(".")];
  });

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
    const known = keysBelow([]).map((key) => `\`${key}\``);
    expect(keys.map(([key = ""]) => key).sort()).toEqual(known.sort());
    const defaults = flatten(defaultConfig).map(([key, value]) => [`\`${key}\``, shown(value)]);
    expect(keys).toEqual(expect.arrayContaining(defaults));
  });

  it.each([
    ["app variables", githubVariables],
    ["dashboard variables", dashboardVariables],
    ["model variables", ofModels],
    ["install variables", ofInstalls],
    ["process variables", ofProcess],
    ["trace variables", ofTraces],
  ])("lists the %s with their meaning", (name, variables) => {
    expect(table(name)).toBe(variableTable(variables));
  });

  it.each([
    ["run", run, "docs/local-run.md"],
    ["check", check, "docs/check.md"],
    ["init", init, "docs/action.md"],
  ])("lists the options of %s with what they do", (verb, { options }, page) => {
    const rows = Object.entries(options).map(
      ([name, { value, help }]) => `| \`--${name}${value ? ` ${value}` : ""}\` | ${help} |`,
    );
    const head = ["| option | meaning |", "|---|---|"];
    expect(table(`${verb} options`, read(page))).toBe([...head, ...rows].join("\n"));
  });

  it("lists the metrics as their table does", () => {
    expect(table("metrics", read("docs/monitoring.md"))).toBe(metricTable());
  });

  it("lists every red flag with its severities and its rule", () => {
    const rows = redFlags.map(
      ({ id, severity, minimum = severity, rule }) =>
        `| \`${id}\` | ${severity} | ${minimum} | ${rule} |`,
    );
    const head = ["| red flag | default | minimum | rule |", "|---|---|---|---|"];
    expect(table("red flags", read("docs/red-flags.md"))).toBe([...head, ...rows].join("\n"));
  });

  it("lists the languages with their extensions", () => {
    const rows = languages.map((name) => {
      const extensions = grammarOf(name).extensions.map((one) => `\`.${one}\``);
      return `| ${name} | ${extensions.join(" ")} | ${supportOf(name).harness ? "native" : "shell"} |`;
    });
    const head = ["| language | files | probes |", "|---|---|---|"];
    expect(table("languages", testRunners)).toBe([...head, ...rows].join("\n"));
  });

  it("lists the runners whose output is read, with a command for each", () => {
    const rows = runners.map(({ name, command }) => `| ${name} | \`${command}\` |`);
    const head = ["| runner | a command that names every test |", "|---|---|"];
    expect(table("runners", testRunners)).toBe([...head, ...rows].join("\n"));
  });

  it("shows what `odds` prints, whole", () => {
    const report = oddsReport({ p: 0.9978, steps: 1_048_575, target: 0.95, pricePerVote: null });
    if (!report.ok) throw new Error(report.error);
    const call = "$ npm run quorum -- odds --p 0.9978 --steps 1048575 --target 0.95";
    expect(read("lab/odds/README.md")).toContain(`${call}\n${oddsText(report.value)}\n\`\`\`\n`);
  });

  it("calls every command of the command line with what it cannot do without", () => {
    const rows = commands.split("## The command line")[1]?.split("\n\n")[1] ?? "";
    expect(rows).toContain("-- replay --journal FILE`");
    expect(rows).toContain("-- odds --p P --steps N`");
    expect(rows).toContain("-- run --repo PATH --issue FILE.md`");
  });

  it("names only source paths that exist", () => {
    // These belong to the repositories in examples.
    const examples = ["src/ab-test.js", "src/round.js"];
    const paths = inPages(
      /(?<=`(?:node |npx vitest run )?)(?:src|lab|test|bin|scripts|sample)\/[\w./-]*(?=`)/g,
    );
    expect(paths.filter((path) => !existsSync(join(top, path))).toSorted()).toEqual(examples);
  });

  it("names only npm scripts that exist", () => {
    const names = inPages(/(?<=npm run )[\w:-]+/g);
    const scripts = /"scripts": \{[^]*?\n {2}\}/.exec(read("package.json"))?.[0] ?? "";
    expect(names).toContain("demo");
    expect(names.filter((name) => !scripts.includes(`"${name}":`))).toEqual([]);
  });

  it("quotes in troubleshooting only messages that the source contains", () => {
    // Comments are removed and concatenated strings joined. `…` stands for a variable part.
    const sources = globSync(["src/**/*.ts", "bin/*.js"], { cwd: top }).map((file) =>
      read(file)
        .replace(/^ *(?:\/\/|\/?\*).*/gm, "")
        .replace(/["`] \+\s+["`]/g, ""),
    );
    const cells = read("docs/troubleshooting.md").match(/^\|[^|]+/gm) ?? [];
    const messages = cells.flatMap((cell) => cell.match(/`[^`]+`/g) ?? []);
    const missing = messages.filter((message) => {
      const parts = message.slice(1, -1).split("…");
      return !sources.some((source) => parts.every((part) => source.includes(part.trim())));
    });
    expect(messages).not.toEqual([]);
    expect(missing).toEqual([]);
  });
});

function inPages(pattern: RegExp): readonly string[] {
  return [...new Set(pages.flatMap((page) => read(page).match(pattern) ?? []))];
}

/** The table as the manual shows it. Long lists of values are left out. */
function metricTable(): string {
  const rows = Object.entries<MetricRow>(metricDefinitions).map(
    ([name, { type, labels, help }]) => {
      const shown = Object.entries(labels).map(([label, values]) =>
        values && (values.length <= 10 || label === "phase")
          ? `\`${label}\`: ${values.join(", ")}`
          : `\`${label}\``,
      );
      const word = type === "shared" ? "shared gauge" : type;
      return `| \`${name}\` | ${word} | ${shown.join("<br>")} | ${help} |`;
    },
  );
  return ["| metric | type | labels | meaning |", "|---|---|---|---|", ...rows].join("\n");
}
