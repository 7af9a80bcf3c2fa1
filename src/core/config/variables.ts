// Environment variables. Each group has one table, which documents them and words their errors.

/** What each variable is, in words that follow "it is:" and fill the manual's table. */
type Variables = Readonly<Record<string, string>>;

export type Complain<Table extends Variables> = (
  name: keyof Table & string,
  because: string,
) => void;

/** One sentence about a variable that is missing or wrong. */
export const variableComplaint = <Table extends Variables>(
  table: Table,
  name: keyof Table & string,
  because: string,
): string => `${name} ${because}; it is: ${table[name] ?? ""}`;

/** @returns a list of such sentences, and what adds one. */
export function complaintsOn<Table extends Variables>(
  table: Table,
): { readonly mistakes: readonly string[]; readonly complain: Complain<Table> } {
  const mistakes: string[] = [];
  return {
    mistakes,
    complain: (name, because) => void mistakes.push(variableComplaint(table, name, because)),
  };
}

/** The table as the manual shows it. */
export function variableTable(table: Variables): string {
  const rows = Object.entries(table).map(([name, meaning]) => `| \`${name}\` | ${meaning} |`);
  return ["| variable | meaning |", "|---|---|", ...rows].join("\n");
}
