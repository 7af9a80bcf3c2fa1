// Applies edits to a tree, exactly: old text is found once or the edit fails, never guessed.
import { fromBase64 } from "../text/encoding.ts";
import { no, ok, type Result } from "../kernel.ts";
import { isSameEntry, textAt, type Change, type Entry, type Path, type Tree } from "../tree.ts";
import { closestLines } from "./closest.ts";
import { hashContent, type Edit } from "./edit.ts";
import { compareLines, endingOf, linesOf } from "./lines.ts";
import { modeOfNew } from "./mode.ts";

/**
 * One change for each file that differs afterwards; each edit sees the result of those before it.
 * CRLF and LF match each other; untouched lines keep their ending, a file its mode and BOM.
 * Fails with a message for the model that names the file and says what to do.
 */
export function applyEdits(tree: Tree, edits: readonly Edit[]): Result<readonly Change[], string> {
  const paths = [...new Set(edits.map(({ path }) => path))];
  // Only the files that the edits name are copied.
  const after = new Map<Path, Entry>();
  for (const path of [
    ...paths,
    ...edits.flatMap((edit) => (edit.kind === "copy" ? edit.from : [])),
  ]) {
    const entry = tree.get(path);
    if (entry) after.set(path, entry);
  }
  for (const edit of edits) {
    const entry = edited(after, edit, tree);
    if (!entry.ok) return entry;
    if (entry.value === null) after.delete(edit.path);
    else after.set(edit.path, entry.value);
  }
  return ok(
    paths
      .filter((path) => !isSameEntry(tree.get(path), after.get(path)))
      .map((path) => ({ path, entry: after.get(path) ?? null })),
  );
}

function edited(tree: Tree, edit: Edit, base: Tree): Result<Entry | null, string> {
  const { path } = edit;
  const entry = tree.get(path);
  if (edit.kind === "copy") {
    if (entry) return no(`${path} already exists. Move ${edit.from} to a free path.`);
    const source = tree.get(edit.from);
    return source ? ok(source) : no(`${edit.from} does not exist. Move files one by one.`);
  }
  if (edit.kind === "put") {
    const { mode, content, over } = edit;
    const now = {
      mode,
      content: typeof content === "string" ? content : fromBase64(content.base64),
    };
    if (hashContent(entry) === over || isSameEntry(entry, now)) return ok(now);
    return no(`${path} ${over === null ? "already exists" : "has changed since it was edited"}.`);
  }
  if (edit.kind === "create") {
    if (entry)
      return no(`${path} already exists. Change it with old/new blocks or "@@ ${path} append".`);
    // A file that is deleted and created again is rewritten.
    const old = textAt(base, path);
    const usual = base.get(path)?.mode ?? modeOfNew(base, path, edit.text);
    const mode = usual === "100755" ? usual : "100644";
    return ok({ mode, content: old === null ? edit.text : restored(old, plain(edit.text)) });
  }
  if (!entry) {
    const or = edit.kind === "delete" ? "" : `, or create it with "@@ ${path} new"`;
    return no(`${path} does not exist. Check the path${or}.`);
  }
  if (edit.kind === "delete") return ok(null);
  if (edit.kind === "mode") {
    const isFile = entry.mode === "100644" || entry.mode === "100755";
    return isFile ? ok({ ...entry, mode: edit.mode }) : no(`${path} is not a regular file.`);
  }
  const old = textAt(tree, path);
  if (old === null) return no(`${path} is not a text file. Leave it as it is.`);
  const text = plain(old);
  const now =
    edit.kind === "append"
      ? ok(text + (text === "" || text.endsWith("\n") ? "" : "\n") + plain(edit.text))
      : replaced(text, plain(edit.old), plain(edit.new));
  if (!now.ok) return no(`In ${path}, ${now.error}`);
  return ok({ mode: entry.mode, content: restored(old, now.value) });
}

const plain = (text: string): string => text.replace(/^\uFEFF/, "").replaceAll("\r\n", "\n");

function replaced(text: string, old: string, now: string): Result<string, string> {
  if (old === "") {
    if (text === "") return ok(now);
    return no("the old text is empty. Copy a line next to the place, or use append.");
  }
  const start = text.indexOf(old);
  const quoted = old.length > 300 ? `${old.slice(0, 300)}…` : old;
  if (start < 0) return no(`this old text was not found:\n${quoted}\n${closestLines(text, old)}`);
  const again = text.indexOf(old, start + 1);
  if (again >= 0) {
    const lines = [start, again].map((at) => text.slice(0, at).split("\n").length).join(" and ");
    return no(
      `this old text occurs more than once, first at lines ${lines}. ` +
        `Add surrounding lines until it is unique:\n${quoted}`,
    );
  }
  const end = start + old.length;
  // Whole lines that are replaced by nothing leave no empty line behind.
  const whole = (start === 0 || text[start - 1] === "\n") && text[end] === "\n";
  return ok(text.slice(0, start) + now + text.slice(now === "" && whole ? end + 1 : end));
}

/** A plain text with the BOM and line endings of the text that it was made from. */
function restored(old: string, now: string): string {
  const mark = old.startsWith("\uFEFF") ? "\uFEFF" : "";
  if (!old.includes("\r\n")) return mark + now;
  const [lines, usual] = [linesOf(old.slice(mark.length)), endingOf(old)];
  let [out, at] = [mark, 0];
  let removed: string[] = [];
  for (const { sign, text } of compareLines(linesOf(plain(old)), linesOf(now))) {
    if (sign === "+") {
      out += text.replace("\n", removed.shift() ?? usual);
      continue;
    }
    const line = lines[at] ?? "";
    at += 1;
    if (sign === "-") removed.push(/\r?\n/.exec(line)?.[0] ?? usual);
    else [out, removed] = [out + line, []];
  }
  return out;
}
