// Prompts and programs are files of their own, with `{{name}}` where a value goes.
import { parse } from "yaml";
import { z } from "zod";
import { assert } from "../kernel.ts";
import { packageText } from "../package-files.ts";

type Values = Readonly<Record<string, string | number>>;

/** Fills all places in one pass, so a value that itself contains `{{name}}` stays as it is. */
export const fillTemplate = (template: string, values: Values): string =>
  template.replace(/\{\{(\w+)\}\}/gu, (place, name: string) =>
    Object.hasOwn(values, name) ? String(values[name]) : place,
  );

/**
 * The texts of a YAML file by their keys; the file is read when the first one is asked for.
 * test/tidy/prompts.test.ts checks every key and value, so both must be written out in the call.
 * @param path from the repository root.
 */
export function openPrompts(path: string): (key: string, values?: Values) => string {
  let texts: Readonly<Record<string, string>> | undefined;
  return (key, values = {}) => {
    texts ??= z.record(z.string(), z.string()).parse(parse(packageText(path)));
    const text = texts[key];
    assert(text !== undefined, `${path} has no text ${key}`);
    return fillTemplate(text, values);
  };
}
