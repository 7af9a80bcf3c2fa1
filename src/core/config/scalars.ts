// Numbers and booleans that were typed as text, and the reverse, converted only where a setting
// expects it.
import { isScalar, type Document } from "yaml";
import type { z } from "zod";

/** Replaces each value that an issue is about, if it has only one possible meaning. */
export function convertScalars(document: Document, issues: readonly z.core.$ZodIssue[]): void {
  for (const issue of issues) {
    const text = document.getIn(issue.path);
    const value = typeof text === "string" ? scalarOf(text.trim()) : null;
    const expected =
      issue.code === "invalid_type"
        ? issue.expected === typeof value
        : issue.code === "invalid_value" && issue.values.includes(value);
    if (value !== null && expected) document.setIn(issue.path, value);
    if (issue.code === "invalid_type" && issue.expected === "string")
      keepAsTyped(document, issue.path);
  }
}

/** In a recipe, `3.10` is a version and not the number 3.1, and `true` is a variable's text. */
function keepAsTyped(document: Document, path: readonly PropertyKey[]): void {
  const node = document.getIn(path, true);
  if (path.includes("recipe") && isScalar(node) && node.value !== null) node.value = node.source;
}

function scalarOf(text: string): number | boolean | null {
  if (/^(?:true|yes|on)$/i.test(text)) return true;
  if (/^(?:false|no|off)$/i.test(text)) return false;
  // "1.000" is one or a thousand, depending on who typed it.
  if (/^[1-9]\d{0,2}\.\d{3}$/.test(text)) return null;
  const isNumber = /^[+-]?\d+(?:_\d{3})*(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text);
  return isNumber ? Number(text.replaceAll("_", "")) : null;
}
