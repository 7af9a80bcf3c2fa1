// A run's specification: sections whose text is frozen in the journal, like that of the issue.
import type { UnassignedSections } from "../../../core/brief/brief.ts";
import type { Config } from "../../../core/config/settings.ts";
import { openingTokens, sharesOf } from "../../../core/context/view.ts";
import { clipText } from "../../../core/text/clip.ts";

export interface SpecSection {
  /** Such as `2.3.1`. It starts with the id of the section that contains it. */
  readonly id: string;
  readonly title: string;
  readonly path: string;
  /** Its first line in the file, from 1. */
  readonly line: number;
  /** Verbatim, with its heading and without its subsections. */
  readonly text: string;
  /** Absent until an agent has read it. */
  readonly reading?: SectionReading;
}

export interface SectionReading {
  readonly summary: string;
  /** Empty for an informative section. */
  readonly requirements: readonly SpecRequirement[];
}

export type SectionReadings = readonly (SectionReading & { readonly id: string })[];

export interface SpecRequirement {
  /** The section's id and a letter, such as `2.3.1b`. Test names cite it. */
  readonly id: string;
  readonly says: string;
  /** Occurs in the section; empty where the requirement is about the section as a whole. */
  readonly quote: string;
  /** It stands for the section's examples. */
  readonly examples?: true;
}

export interface Specification {
  readonly paths: readonly string[];
  /** In document order. A child run has only those of its part. */
  readonly sections: readonly SpecSection[];
  readonly unassigned?: readonly UnassignedSections[];
  /** The batches that are still to be read; `tries` counts unusable answers. */
  readonly unread?: readonly {
    readonly batch: number;
    readonly ids: readonly string[];
    readonly tries: number;
  }[];
}

/** Characters in a section, in a batch, and in the sections of one unit (40% of a prompt). */
export function specLimits({ limits }: Pick<Config, "limits">) {
  const unit = Math.floor(openingTokens(limits) * 1.5);
  const batch = Math.min(16_000, unit, Math.max(2000, 2 * limits.outputTokensMax));
  return { section: Math.floor(batch / 2), batch, unit };
}

export const requirementsIn = (section: SpecSection): readonly SpecRequirement[] =>
  section.reading?.requirements ?? [];

/** Whether the section has requirements or examples. */
export const isNormative = (section: SpecSection): boolean => requirementsIn(section).length > 0;

export const charsIn = (sections: readonly SpecSection[]): number =>
  sections.reduce((sum, { text }) => sum + text.length, 0);

/** The sections that ids (`2.3`) and ranges (`2.3-2.5`) name, with their subsections, in order. */
export function sectionsNamed(
  all: readonly SpecSection[],
  refs: readonly string[],
): readonly SpecSection[] {
  const named = refs.flatMap((ref) => {
    const [first = "", last] = ref.split("-");
    if (last === undefined) return all.filter(isUnder(first));
    const from = all.findIndex(isUnder(first));
    return from < 0 ? [] : all.slice(from, all.findLastIndex(isUnder(last)) + 1);
  });
  const chosen = new Set(named);
  return all.filter((one) => chosen.has(one));
}

function isUnder(ref: string) {
  const prefix = `${ref}.`;
  return ({ id }: SpecSection): boolean => id === ref || id.startsWith(prefix);
}

/** What a unit gets: the sections named, and the introductions of those that contain them. */
export function sectionsFor(
  all: readonly SpecSection[],
  refs: readonly string[] = [],
): readonly SpecSection[] {
  const ids = new Set(
    sectionsNamed(all, refs).flatMap(({ id }) => [
      ...id.split(".").map((_, i, parts) => parts.slice(0, i + 1).join(".")),
      // One of several documents is introduced by the text before its first section.
      ...(/^d\d+\./u.exec(id)?.map((document) => `${document}0`) ?? []),
    ]),
  );
  return all.filter(({ id }) => ids.has(id));
}

const batchSectionsMax = 30;

/** Consecutive sections in groups of at most `charsMax` characters, or of one larger section. */
export function batchesOf(
  sections: readonly SpecSection[],
  charsMax: number,
): readonly (readonly SpecSection[])[] {
  const batches: SpecSection[][] = [];
  for (const section of sections) {
    const last = batches.at(-1);
    if (last && last.length < batchSectionsMax && charsIn([...last, section]) <= charsMax) {
      last.push(section);
    } else batches.push([section]);
  }
  return batches;
}

/** The verbatim text under ids. Beyond `charsMax`, the longest are cut and say how to read on. */
export function sectionsText(sections: readonly SpecSection[], charsMax = Infinity): string {
  const needs = sections.map(({ text }) => text.length);
  const shares = charsIn(sections) <= charsMax ? needs : sharesOf(needs, charsMax);
  const texts = sections.map(({ id, path, line, text }, i) => {
    const share = shares[i] ?? 0;
    const note = share < text.length ? `\n[cut; READ §${id}, or see ${path}:${line}]` : "";
    return `[§${id}]\n${text.slice(0, share).toWellFormed().trimEnd()}${note}`;
  });
  return clipText(texts.join("\n\n"), Math.ceil(charsMax * 1.25));
}

// The evidence for a requirement: test names that cite it.

/** What one unit did for the specification. */
export interface SpecWork {
  /** `u2`, or `u3/u1` in the child run of u3. */
  readonly unit: string;
  readonly sections: readonly string[];
  readonly pull: number | null;
  /** Its new tests that passed in the sandbox and cite a requirement. */
  readonly tests: readonly string[];
}

export interface Coverage {
  readonly work: readonly SpecWork[];
  readonly unassigned: readonly UnassignedSections[];
}

const requirementId = String.raw`(?:[dx]?\d+|[a-z])(?:[._](?:[px]?\d+|[a-z](?=[a-z._])))*?[a-z]`;
const ended = String.raw`${requirementId}(?![a-z\d])`;
const citation = new RegExp(String.raw`spec(?:[ _:§]+|(?=\d))((?:${ended}[ _,§]*)+)`, "gu");

/** The requirement ids, in lower case, in `… (spec 2.3a, 2.3b)` or `test_x_spec_2_3a`. */
export const requirementsCitedIn = (text: string): readonly string[] =>
  [...text.toLowerCase().matchAll(citation)]
    .flatMap(([, ids = ""]) => ids.match(new RegExp(ended, "gu")) ?? [])
    .map((id) => id.replaceAll("_", "."));

/** The names that are the first to cite some requirement. */
export function firstCitingTests(names: readonly string[]): readonly string[] {
  const seen = new Set<string>();
  return names.filter((name) => {
    const { size } = seen;
    for (const id of requirementsCitedIn(name)) seen.add(id);
    return seen.size > size;
  });
}
