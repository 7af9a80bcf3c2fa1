// Results as agents read them: a character that cannot be seen is written as its escape.

const unseen = /(?![ \t\n])[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** Spaces, tabs and line feeds stay. */
export const escaped = (text: string): string =>
  text.replace(unseen, (char) => {
    const hex = (char.codePointAt(0) ?? 0).toString(16).padStart(4, "0");
    return hex.length > 4 ? `\\u{${hex}}` : `\\u${hex}`;
  });
