// Lays out a table of texts for a snapshot.

type Text = string | null | undefined | readonly (string | null | undefined)[];

export const titled = (texts: Readonly<Record<string, Text>>): string =>
  Object.entries(texts)
    .map(([title, text]) => `════ ${title}\n${[text].flat().join("\n")}\n`)
    .join("\n");
