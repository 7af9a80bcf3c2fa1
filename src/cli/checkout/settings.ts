// The settings that a checkout has committed.
import { readSettings, settingsPaths } from "../../core/config/file.ts";
import type { Config } from "../../core/config/settings.ts";
import type { Entry } from "../../core/tree.ts";
import { Refusal } from "../verb.ts";
import type { Checkout } from "./checkout.ts";
import { git, gitText } from "./git.ts";

/** The committed settings, or the defaults. Throws Refusal when they are invalid. */
export function settingsOf({ path, head }: Checkout): Config {
  const files = new Map<string, Entry>();
  for (const file of settingsPaths) {
    const blob = git(path, "cat-file", "blob", `${head}:${file}`);
    if (!blob.ok) continue;
    const isLink = gitText(path, "ls-tree", head, file)?.startsWith("120000");
    files.set(file, { mode: isLink ? "120000" : "100644", content: blob.bytes });
  }
  return settingsIn(files);
}

/** The same from the files of a commit. */
export function settingsIn(files: ReadonlyMap<string, Entry>): Config {
  const read = readSettings(files);
  if (read.ok) return read.value;
  const mistakes = read.error.mistakes.map((line) => `- ${line}`).join("\n");
  throw new Refusal(
    `The committed ${read.error.path} cannot be used:\n${mistakes}\n` +
      "Correct and commit it. Nothing was started.",
  );
}
