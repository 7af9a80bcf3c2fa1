// Adds a dependency to pom.xml. Maven has no command for that, and no lockfile.
import { no, ok } from "../../core/kernel.ts";
import type { Packaging } from "../packages.ts";
import { readText } from "../manifests.ts";

export const packaging: Packaging = {
  manifests: /(?:^|\/)pom\.xml$/u,
  names: /^[\w.-]+:[\w.-]+$/u,
  ecosystem: "maven",
  add(tree, { name, version, dev, manifest }) {
    if (version === null) return no(`Maven needs a version for ${name}`);
    const text = readText(tree, manifest) ?? "";
    const [groupId, artifactId] = name.split(":");
    const list = spanOf(text, "project/dependencies");
    if (list && text.slice(list.start, list.end).includes(`<artifactId>${artifactId}<`)) {
      return no(`${manifest} already has ${name}, and a person has to change its version`);
    }
    const end = (list ?? spanOf(text, "project"))?.end;
    if (end === undefined) return no(`${manifest} cannot be read`);
    const step = /^([ \t]+)<modelVersion/mu.exec(text)?.[1] ?? "  ";
    const inside = (tag: string, lines: readonly string[]): readonly string[] => [
      `<${tag}>`,
      ...lines.map((line) => step + line),
      `</${tag}>`,
    ];
    const fields = Object.entries({ groupId, artifactId, version, ...(dev && { scope: "test" }) });
    const own = inside(
      "dependency",
      fields.map(([tag, value]) => `<${tag}>${value}</${tag}>`),
    );
    const lines = inside("dependencies", own).map((line) => `\n${step}${line}`);
    const at = text.slice(0, end).trimEnd().length;
    const added = (list ? lines.slice(1, -1) : lines).join("");
    return ok({ text: text.slice(0, at) + added + text.slice(at) });
  },
};

/** From the start tag of the element at a path to before its end tag. */
function spanOf(text: string, path: string): { start: number; end: number } | null {
  const open: { name: string; start: number }[] = [];
  const tags = /<!--[^]*?(?:-->|$)|<!\[CDATA\[[^]*?(?:\]\]>|$)|<(\/?)([\w.:-]+)(?:\s[^<>]*)?\/?>/gu;
  for (const { 0: tag, 1: closing, 2: name, index } of text.matchAll(tags)) {
    if (name === undefined || tag.endsWith("/>")) continue;
    if (!closing) open.push({ name, start: index });
    else if (open.map((one) => one.name).join("/") !== path) open.pop();
    else return { start: open.at(-1)?.start ?? 0, end: index };
  }
  return null;
}
