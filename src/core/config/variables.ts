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

/** Docker keeps the quotes of an env file, which would hide whose key a value is. */
export const unquote = (text: string): string => text.trim().replace(/^["']|["']$/g, "");

/** The values between commas, some of which may be empty. An unset variable has one, too. */
export const splitList = (text = ""): readonly string[] => text.split(",").map(unquote);

/** Whether a list has one value for all, or one for each of `count`. Complains otherwise. */
export function fitsCount<Name extends string>(
  name: Name,
  { length }: readonly string[],
  count: number,
  complain: (name: Name, because: string) => void,
): boolean {
  if (length === 1 || length === count) return true;
  complain(name, `has ${length} values where 1${count > 1 ? ` or ${count}` : ""} belongs`);
  return false;
}
