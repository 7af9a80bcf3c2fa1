// Proves from its shape that a pattern takes at most quadratic time, which spares recheck the work.

/** A character, an assertion, a bar or a parenthesis, and then its quantifier. */
const piece = new RegExp(
  String.raw`(\\[pPu]\{[^}]*\}|\\u\w{4}|\\x\w\w|\\c\w|\\[^]|\[(?:\\[^]|[^\]\\])*\]|` +
    String.raw`\((?:\?(?::|<?[=!]|<\w+>))?|[^])((?:[*+?]|\{[\d,]+\})\??)?`,
  "gu",
);

/** One character or assertion, or a group with its alternatives. */
interface Part {
  readonly atom: string;
  readonly times: string;
  readonly options: readonly (readonly Part[])[];
}

/** Reads alternatives up to the end of their group, and the group's quantifier. */
function parse(pieces: Iterator<RegExpMatchArray, undefined>): Omit<Part, "atom"> {
  const options: Part[][] = [[]];
  for (;;) {
    const [, atom = ")", times = ""] = pieces.next().value ?? [];
    if (atom === ")") return { options, times };
    if (atom === "|") options.push([]);
    else
      options.at(-1)?.push({ atom, ...(atom[0] === "(" ? parse(pieces) : { times, options: [] }) });
  }
}

const isAssertion = ({ atom }: Part): boolean => /^(?:[$^]|\\[bB]|\(\?<?[=!])$/.test(atom);
const isLoop = ({ times }: Part): boolean => /[*+{]/.test(times);
const hasLoop = (part: Part): boolean => isLoop(part) || part.options.flat().some(hasLoop);

/** The atoms that can match the first character. Assertions could only exclude some of them. */
function firstAtoms([part, ...rest]: readonly Part[]): string[] {
  if (!part) return [];
  if (isAssertion(part)) return firstAtoms(rest);
  const own = part.options.flatMap((option) => firstAtoms([...option, ...rest]));
  const skipped = /^(?:[*?]|\{0)/.test(part.times) ? firstAtoms(rest) : [];
  return [...(part.options.length > 0 ? own : [part.atom]), ...skipped];
}

/** The space keeps two lone surrogates from forming a pair. */
const everyCharacter = Array.from({ length: 0x110000 }, (_, i) => String.fromCodePoint(i))
  .join("")
  .replace("\udbff\udc00", "\udbff \udc00");
const overlaps = new Map<string, boolean>();

function overlap(one: string, other: string, flags: string): boolean {
  const both = new RegExp(`(?=${one})${other}`, flags.replace(/[gy]/g, ""));
  const found = overlaps.get(String(both)) ?? both.test(everyCharacter);
  overlaps.set(String(both), found);
  return found;
}

/**
 * How many loops on one path multiply the time of later loops. A loop over characters with which
 * nothing after it begins goes on from one place only, so it adds its time and multiplies none.
 */
function factors([part, ...rest]: readonly Part[], after: readonly Part[], flags: string): number {
  if (!part) return 0;
  const [later, isGroup] = [[...rest, ...after], part.options.length > 0];
  if (isGroup && (isAssertion(part) ? hasLoop(part) : isLoop(part))) return Infinity;
  const multiplies =
    isLoop(part) &&
    later.some(hasLoop) &&
    firstAtoms(later).some((atom) => overlap(part.atom, atom, flags));
  const inner = part.options.map((option) => factors(option, later, flags));
  return Math.max(Number(multiplies), ...inner) + factors(rest, after, flags);
}

/** Repeated groups, loops in lookarounds and backreferences are left to recheck. */
export function isPlainlyQuadratic(source: string, flags: string): boolean {
  if (flags.includes("v") || /\(\?(?![:=!]|<[=!\w])|\\[\dk]/.test(source)) return false;
  return parse(source.matchAll(piece)).options.every((option) => {
    // The search for a start is one more loop.
    const isAnchored = option[0]?.atom === "^" && !flags.includes("m");
    return factors(option, [], flags) + Number(!isAnchored) <= 1;
  });
}
