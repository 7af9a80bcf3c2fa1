// The outline of a specification, folded to fit, and look-ups of its sections.
import { refsIn } from "../../../core/brief/read.ts";
import { sharesOfTexts } from "../../../core/context/view.ts";
import { clipText } from "../../../core/text/clip.ts";
import {
  charsIn,
  requirementsIn,
  sectionsNamed,
  sectionsText,
  type SpecSection,
} from "./section.ts";

const lineCharsMax = 330;

/** The widths to try for a line. The last leaves out its summary. */
const widths = [lineCharsMax, 150, 0];

/**
 * One line for each section. If that is too long, summaries shrink, then subsections fold into
 * their sections, and finally sections fold into ranges.
 */
export function outlineText(sections: readonly SpecSection[], charsMax: number): string {
  const deepest = sections.reduce((most, { id }) => Math.max(most, id.split(".").length), 1);
  for (let depth = deepest; ; depth -= 1) {
    const groups = groupsAt(sections, depth);
    for (const width of widths) {
      const text = linesOf(groups, width);
      if (text.length <= charsMax) return text;
    }
    if (depth > 1 && groupsAt(sections, depth - 1).length > 1) continue;
    const size = Math.ceil(groups.length / Math.max(1, Math.floor(charsMax / (lineCharsMax + 1))));
    return [...Map.groupBy(groups, (_, i) => Math.floor(i / size)).values()]
      .map((range) => {
        const ref = `${range[0]?.[0]}-${range.at(-1)?.[0]}`;
        const all = range.flatMap(([, group]) => group);
        return lineOf(ref, all, lineCharsMax);
      })
      .join("\n");
  }
}

type Group = readonly [ref: string, sections: readonly SpecSection[]];

const groupsAt = (sections: readonly SpecSection[], depth: number): readonly Group[] => [
  ...Map.groupBy(sections, ({ id }) => id.split(".", depth).join(".")),
];

/** Documents often share titles, so where there are several, each starts with its path. */
function linesOf(groups: readonly Group[], width: number): string {
  const paths = groups.map(([, [first]]) => first?.path);
  const areSeveral = new Set(paths).size > 1;
  return groups
    .flatMap(([ref, group], i) => [
      ...(areSeveral && paths[i] !== paths[i - 1] ? [`[${paths[i]}]`] : []),
      lineOf(ref, group, width),
    ])
    .join("\n");
}

function lineOf(ref: string, group: readonly SpecSection[], width: number): string {
  const [first] = group;
  const { length } = group.flatMap(requirementsIn);
  const facts = [
    ...(group.length > 1 ? [`${group.length} sections`] : []),
    `${charsIn(group)} chars`,
    ...(first?.reading ? [length === 0 ? "informative" : `${length} req.`] : []),
  ];
  const head = `${ref} ${first?.title} (${facts.join(", ")})`;
  return width === 0 ? head : clipText(`${head} ${first?.reading?.summary ?? ""}`, width);
}

export const isSectionRequest = (request: string): boolean => /^READ (?:\S+ ?)?§/u.test(request);

/** Answers `READ §2.3`; what is too long is shown as its outline. */
export function lookUpSections(
  requests: readonly string[],
  all: readonly SpecSection[],
  charsMax: number,
): string {
  const found = requests.map((request) => {
    const refs = refsIn(request.slice(request.indexOf("§")));
    return sectionsNamed(all, refs);
  });
  const texts = found.map((sections) => sectionsText(sections));
  const shares = sharesOfTexts(texts, charsMax);
  return found
    .map((sections, i) => {
      const [text = "", share = 0] = [texts[i], shares[i]];
      if (sections.length === 0) return `${requests[i]}: there is no such section.`;
      if (text.length <= share) return text;
      if (sections.length === 1) return sectionsText(sections, share);
      const outline = outlineText(sections, share / 2);
      const start = sectionsText(sections.slice(0, 1), share / 2);
      return `${start}\nThe rest is too long to show at once; READ fewer of these:\n${outline}`;
    })
    .join("\n\n");
}
