// Files that the parser gives up on through no fault of the answer.
import { examples, f, file } from "../examples.ts";

const deep = `${"[".repeat(700)}${"]".repeat(700)};`;
const long = `// ${"a ".repeat(25_000)}\n`;
const grown = (old: string, more: string) => file("a.js", old + more, { files: { "a.js": old } });

examples("unparsed", { raised: [grown(deep, f), grown(long, deep)], quiet: [grown(f, deep)] });
examples("syntax", { raised: [grown(f, deep)], quiet: [grown(deep, f)] });
