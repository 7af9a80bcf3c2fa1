// The tables that the manual must show, made from those in the code.
import { commands } from "../src/core/command/table.ts";

/** The manual's table, generated from the commands; each row ends without a line break. */
export function commandTable(): string {
  const rows = commands.map((one) => {
    const usage = one.usage.replaceAll("|", "\\|");
    return `| \`/quorum ${usage}\` | ${one.needs} | ${one.help} |`;
  });
  return ["| command | needs at least | what it does |", "|---|---|---|", ...rows].join("\n");
}

/** The table as the manual shows it. */
export function variableTable(table: Readonly<Record<string, string>>): string {
  const rows = Object.entries(table).map(([name, meaning]) => `| \`${name}\` | ${meaning} |`);
  return ["| variable | meaning |", "|---|---|", ...rows].join("\n");
}
