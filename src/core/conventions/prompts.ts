// What authors of code are told about the documentation that the repository expects.
import { openPrompts } from "../text/templates.ts";

const prompts = openPrompts("src/core/conventions/prompts.yaml");

export const documentationRule = prompts("documentationRule");

const wholeCharsMax = 3000;

/** An edit has to quote existing lines, so a short README is shown whole. */
export function askForReadme(
  { path, text }: { path: string; text: string },
  excerpt: string,
): string {
  const [what, shown] =
    text.length <= wholeCharsMax ? ["is", text] : ["describes the others here", excerpt];
  return prompts("readme", { path, what, shown: shown.trimEnd() });
}

export const askForUnreleasedEntry = (path: string, start: string): string =>
  prompts("unreleasedEntry", { path, start });

export const askForFragment = (form: string, sample: string): string =>
  prompts("fragment", { form, sample });

export const askForChangeset = (path: string, head: string): string =>
  prompts("changeset", { path, head });
