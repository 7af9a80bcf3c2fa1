// The interfaces that a brief fixes: for each module its path and its exported declarations.
import type { Field } from "../../../core/brief/fields.ts";

export interface Module {
  readonly path: string;
  readonly code: string;
}

/** The form of `Unit.interface`. */
export const interfaceText = (modules: readonly Module[]): string =>
  modules.map(({ path, code }) => `${path}\n\`\`\`\n${code}\n\`\`\``).join("\n");

/** The inverse of interfaceText(). */
export const modulesIn = (text = ""): readonly Module[] =>
  [...text.matchAll(/^(.+)\n```\n([^]*?)\n```$/gmu)].map(([, path = "", code = ""]) => ({
    path,
    code,
  }));

const pathLine = /^(?:\/\/|#)?[ `]*(?:\.\/)?([\w@./-]+\.\w+)[`: ]*(?: \(.*\))?$/u;

/**
 * The modules in the values of `interface:` lines.
 * @param files those of the unit; code without a path belongs to the first.
 */
export function readModules(values: readonly string[], files: readonly string[]): Module[] {
  const found = new Map<string, string[]>();
  for (const value of values) {
    let path = files[0] ?? "";
    const lines = value.replace(/^(\S+) +(?=```)/u, "$1\n").split("\n");
    for (const [i, line] of lines.entries()) {
      const named = pathLine.exec(line.trim())?.[1];
      if (named !== undefined && (i === 0 || files.includes(named))) path = named;
      else if (!/^\s*```/u.test(line)) found.set(path, [...(found.get(path) ?? []), line]);
    }
  }
  return [...found]
    .map(([path, lines]) => ({ path, code: lines.join("\n").trim() }))
    .filter(({ path, code }) => path !== "" && code !== "");
}

/** A sentence of `does:` may begin with "Interface:", "Public:", "Design:" or "Contract:" too. */
export function withProseRestored(fields: readonly Field[]): readonly Field[] {
  const all: Field[] = [];
  for (const { key, value } of fields) {
    const last = all.at(-1);
    const isProse =
      key === "design"
        ? !value.includes("=>")
        : ["interface", "public", "revises", "contract"].includes(key) &&
          !value.includes("```") &&
          !pathLine.test(value.split(/[,\n]/u, 1)[0] ?? "");
    if (isProse && last?.key === "does") {
      all.splice(-1, 1, { ...last, value: `${last.value}\n${key}: ${value}` });
    } else all.push({ key, value });
  }
  return all;
}

/** The file paths in the values of a key. */
export const pathsIn = (values: readonly string[]): readonly string[] =>
  values.flatMap((value) =>
    (value.split("\n\n", 1)[0] ?? "")
      .split(/[,\s]+/u)
      .flatMap((word) => pathLine.exec(word.replace(/#.*/u, ""))?.[1] ?? []),
  );
