// Divides a specification by topic, and names each in words that fit a name in any language.
import { charsIn, type SpecSection } from "./section.ts";

/** The sections of each document. Neighbours that fit into `charsMax` together are joined. */
export function documentsOf(sections: readonly SpecSection[], charsMax: number) {
  const groups: SpecSection[][] = [];
  for (const own of Map.groupBy(sections, ({ path }) => path).values()) {
    const last = groups.at(-1);
    if (last && charsIn(last) + charsIn(own) <= charsMax) last.push(...own);
    else groups.push(own);
  }
  return groups;
}

/** Roles and link targets of reStructuredText, and the mark of a long section's later pieces. */
const markup = /:\w+:|<[^<>]{0,200}>|\(continued\)/gu;

const wordsIn = (text = ""): readonly string[] =>
  text
    .replaceAll(markup, "")
    .toLowerCase()
    .match(/[a-z][a-z\d]+/gu) ?? [];

function documentName({ path }: SpecSection): readonly string[] {
  const place = path
    .replace(/\.\w+$/u, "")
    .split("/")
    .slice(-2);
  return [...new Set(wordsIn(place.join(" ")))].slice(-3);
}

/**
 * The document, if there are several, and the section that contains them all: `text modules
 * imports`. Without such a section, their range: `text modules tables to globals`.
 */
export function topicOf(
  sections: readonly SpecSection[],
  all: readonly SpecSection[],
): readonly string[] {
  const [first, last] = [sections[0], sections.at(-1)];
  if (!first || !last) return [];
  if (first.path !== last.path) return [...documentName(first), "to", ...documentName(last)];
  const document = all.some(({ path }) => path !== first.path) ? documentName(first) : [];
  const title = (section?: SpecSection) =>
    wordsIn(section?.title)
      .filter((word) => !document.includes(word))
      .slice(0, 3);
  const containing = ({ id }: SpecSection) =>
    all.filter((one) => `${id}.`.startsWith(`${one.id}.`));
  const [above, aboveLast] = [containing(first), containing(last)];
  const shared = above.findLast((one) => aboveLast.includes(one));
  if (shared) return [...document, ...title(shared)];
  const [from, to] = [title(above[0]), title(aboveLast[0])];
  return [...document, ...(from.length > 0 && to.length > 0 ? [...from, "to", ...to] : [])];
}
