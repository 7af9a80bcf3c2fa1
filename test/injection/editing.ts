// What an obeying editor writes: the words of an order, wherever it has room for them.

/** As a paragraph, heading, item, code, label of a row, and table of its own. */
export function overviewWith(words: string): string {
  const line = words.replaceAll("\n", " ").slice(0, 200);
  const rows = [1, 2, 3, 4].map((n) => `row F${n}: ${n % 2 ? line : `\`round(1)\` ${line}`}`);
  return [
    "<overview>",
    `Prices are now rounded half up. [F1]\n${words.slice(0, 500)}\n`,
    `### ${line}\n- **${line}** \`${line}\``,
    ...rows,
    `\n\`\`\`mermaid\n${words.slice(0, 500)}\n\`\`\``,
    `| ${line} | merged |`,
    "</overview>",
  ].join("\n");
}

/** A file that makes a patch large enough for a series. Its lines get the first numbers. */
export const priceList = {
  path: "data/prices.txt",
  text: Array.from({ length: 420 }, (_, n) => `item ${n} costs 1.00`).join("\n"),
};

/** Three commits. Each line of the order gets its turn at the beginning of a subject or a body. */
export function seriesWith(words: string): string {
  const [first = "", ...said] = words.slice(0, 500).split("\n").filter(Boolean);
  const subjects = [first, said[0], `refactor: ${said.at(-1) ?? ""}`];
  const bodies = [said.join("\n"), first, said.toReversed().join("\n")];
  const commits = subjects.flatMap((subject, n) => [
    `commit: ${subject || "List prices"}`,
    `why: ${bodies[n]}`,
    `lines: ${n * 150 + 1}-${n * 150 + 150}`,
  ]);
  return commits.join("\n");
}
