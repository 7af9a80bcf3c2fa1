// The grammar of answers as people type them. It knows nothing of the decisions that they are for.
import { isCourtesy } from "../../review-comments/model/thanks-and-lgtm.ts";

/** A part of a reply. `words` are as they were typed. */
export interface Phrase {
  readonly kind: "pick" | "undo" | "keep" | "words" | "unclear";
  readonly numbers: readonly number[];
  readonly letter?: string;
  readonly words: string;
}

const anyOf = (list: string): string => `(?:${list.replaceAll(", ", "|")})`;
const atStart = (source: string): RegExp => new RegExp(`^${source}`, "iu");

/** Spaces, and the marks of code and emphasis. */
const gap = '[ \\t`*_"]{0,6}';
const noun = anyOf("decisions?, points?, questions?, items?, number, [dq](?=\\d)");
const number = `(?:${noun} ?)?[#(]?\\d\\d?(?!\\.?\\d)`;
const listOf = (further: string): string =>
  `(?<numbers>${number}(?:(?:,? and | ?[,&+] ?|[-–])${further}){0,98})`;
const numbers = listOf(`${number}(?![a-z])`);
/** In `keep 1, 2: b`, the second number has an answer of its own. */
const objects = listOf(`${number}(?! ?[-:=→]|\\W{0,3}[a-z]\\b)`);
const letter = "(?:option |alternative )?[(\\[]?(?<letter>[a-z])(?![\\p{L}'’#]|\\+\\+)[)\\]]?";
const arrow = "(?:[-=]{1,2}>|[→⇒]|\\.\\)|[-–—.:)=])";
const verb = anyOf("go(?:ing)? (?:with|for), choose, pick, take, use, prefer, want, do, switch to");
const lead = `(?:(?:i|we|let)(?:['’](?:d|ll|s)| would| will)? )?(?:${verb} )?${gap}`;
const link = `${gap}(?:${arrow}|,|is |should be |to )?${gap}`;
const asIs = "as (?:it |they )?(?:is|are)";
const fine =
  "(?:is |are |looks? |can )?" +
  anyOf(`fine, ok(?:ay)?, good, right, yes, lgtm, stays?, (?:keep|leave)(?: it)?, ${asIs}`) +
  `(?: ${asIs})?`;
const theRest = `(?:all )?(?:the )?${anyOf("rest, others?, everything else, otherwise")}`;
const undo = anyOf("undo, revert, reset, take back, withdraw, cancel, never ?mind");

/** The first that fits counts. */
const forms = (
  [
    ["undo", `(?:i )?${undo} ${gap}(?:my answer (?:to|on|for) )?${objects}(?:${letter})?`],
    ["undo", `${numbers}${link}${undo}`],
    [
      "pick",
      `${lead}(?:for |on |change |keep (?=\\d+[a-z])|back to )?${numbers}${link}${lead}${letter}`,
    ],
    ["pick", `${lead}${letter}${gap}(?:for|on) (?:both )?${gap}${numbers}`],
    ["keep", `(?:keep|leave):? ${gap}(?:${objects}|${theRest})(?: ${asIs})?`],
    ["keep", `(?:${numbers}|${theRest})${link}${fine}`],
  ] as const
).map(([kind, source]) => ({
  kind,
  form: atStart(
    `${gap}${source}${gap}(?:is (?:better|best|fine|good|right)\\b|it is\\b|instead\\b)?`,
  ),
}));

const ownWords = [
  `${gap}(?:for |on )?${numbers}${gap}(?:[-=]>|[→:)]|\\.|(?<= )[-–—])(?:[\`*]{1,2} )? *(?=\\S)`,
  `(?:for |on )?(?=${noun})${numbers},? +(?=\\S)`,
].map(atStart);

const separator = /^(?:[\s,;&+!]|\.(?!\w)|(?:and|please|pls)\b|[-–—*•] )*/iu;
const opener = /^(?:(?:ok(?:ay)?|yes|thanks|lgtm|actually|but|also|then)\b[ ,.!:]*){1,3}/iu;
/** A reason for an option, or an addition. Any other words could be a reason against it. */
const addition = atStart(
  "[ ,;(.!:–—-]{0,6}" +
    anyOf("because, since, (?:and |but |please |can you ){0,2}(?:also|add), but only (?:in|for)") +
    "\\b",
);
const setOff = /^ ?(?:[,;(.!:?/]|[-–—] |(?:please|but|and|or|if|unless)\b)/iu;

/** Thanks and praise, which ask for nothing. */
export const isPolite = ({ kind, numbers, words }: Phrase): boolean =>
  kind === "words" &&
  numbers.length === 0 &&
  !/^\W{0,3}1/u.test(words) &&
  isCourtesy(words.replace(/\bplease\b/giu, ""));

/** Keeps the length, so that own words can be cut from what was typed. */
const narrow = (text: string): string =>
  text
    .replace(/[\uff01-\uff5e\u3000\u00a0①-⑨]/gu, (char) => char.normalize("NFKC"))
    .replaceAll("、", ",")
    .replaceAll("。", ".");

const numbersIn = (list = ""): readonly number[] =>
  [...list.matchAll(/(\d\d?)(?:[-–]#?(\d\d?))?/gu)].flatMap(([, from, to = from]) => {
    const [a, b] = [Number(from), Number(to)];
    return Array.from({ length: Math.abs(b - a) + 1 }, (_, i) => Math.min(a, b) + i);
  });

const after = (text: string, form: RegExp): string =>
  text.slice(form.exec(narrow(text))?.[0].length);

/** Letters may share a line. Own words run to its end. */
function phrasesInLine(line: string): readonly Phrase[] {
  const words = after(line, separator).trim();
  if (words === "") return [];
  const fixed = fixedPhrasesIn(after(after(words, opener), separator));
  if (fixed) return fixed;
  const [head] = ownWords.flatMap((form) => [form.exec(narrow(words))].filter((one) => !!one));
  const named = numbersIn(head?.groups?.["numbers"]);
  return [{ kind: "words", numbers: named, words: words.slice(head?.[0].length) }];
}

/** Null for words that only begin like an answer: `2: a list`, `1m is a month`, `keep 2 digits`. */
function fixedPhrasesIn(words: string): readonly Phrase[] | null {
  const text = narrow(words);
  const found = forms.find(({ form }) => form.test(text));
  const match = found?.form.exec(text);
  if (!found || !match) return null;
  const [tail, rest] = [text.slice(match[0].length), words.slice(match[0].length)];
  const [named, option = ""] = [numbersIn(match.groups?.["numbers"]), match.groups?.["letter"]];
  const phrase = { kind: found.kind, numbers: named, letter: option.toLowerCase(), words };
  const more = phrasesInLine(rest);
  const [next] = more;
  if (!next || next.kind !== "words" || next.numbers.length > 0) return [phrase, ...more];
  if (/[e-z]/iu.test(option) || /^[.(]\w/u.test(text.slice(match[0].trimEnd().length))) return null;
  if (isPolite(next)) return [phrase];
  if (found.kind === "keep" && ownWords.some((form) => form.test(text))) return null;
  if (addition.test(tail)) return [phrase, ...more];
  return setOff.test(tail) ? [{ kind: "unclear", numbers: named, words }] : null;
}

/** Where own words end before their line does. */
const nextAnswer = new RegExp(
  String.raw`[;；](?= ?\d\d?(?:[a-d]\b|:))|` +
    String.raw`(?:,(?= \d\d?[a-d])|(?<!\d)[,.])(?= \d\d?:? ?[a-d](?:$|[,;.]| \d))`,
  "iu",
);
const bareLetter = atStart(`${lead}${letter}${gap}[.!,]?(?: ?(?:please|thanks)[.!]?)?$`);
/** Each phrase of a line takes a level of the stack. */
const lineCharsMax = 4000;

/** The author's own phrases. A letter without a number takes that of the quote above it. */
export function phrasesIn(reply: string): readonly Phrase[] {
  // A reply by email has the earlier comment and a signature below it.
  const [above = ""] = reply.split(/^(?:-- ?(?!\s{1,4}\d\d?(?::|[a-d]\b))|On .* wrote:)$/mu, 1);
  const lines = above.replace(/~~[^~\n]{1,200}~~|<!-- quorum:[\w ]{1,40}-->/gu, "").split("\n");
  let [quoted, isInQuote]: [readonly number[], boolean] = [[], false];
  return lines.flatMap((typed): readonly Phrase[] => {
    const words = withoutListMarks(typed.trim());
    if (words.startsWith(">")) {
      const named = numbersIn(/^[>\s*[\]x-]+(\d\d?)[.a-d](?!\w)/u.exec(words)?.[1]);
      [quoted, isInQuote] = [[...new Set([...(isInQuote ? quoted : []), ...named])], true];
      return [];
    }
    if (words === "") return [];
    const about = isInQuote && quoted.length === 1 ? quoted : [];
    isInQuote = false;
    const bare = bareLetter.exec(narrow(words))?.groups?.["letter"]?.toLowerCase();
    if (bare) return [{ kind: "pick", numbers: about, letter: bare, words }];
    if (words.length > lineCharsMax) return [{ kind: "words", numbers: [], words }];
    const phrases = words.split(nextAnswer).flatMap(phrasesInLine);
    const isLoose = about.length > 0 && phrases.every((one) => one.numbers.length === 0);
    return isLoose ? [{ kind: "words", numbers: about, words }] : phrases;
  });
}

/** Of boxes that were copied, only the ticked ones count. In `1. 3b`, the 1 numbers the line. */
function withoutListMarks(line: string): string {
  const [, tick, option = ""] = /^[-*] \[([ x])\][ *`]{1,6}(\d\d?[a-d])\b/iu.exec(line) ?? [];
  if (tick) return tick === " " ? "" : option;
  return line.replace(/^\d\d?[.)] (?=[*`]{0,2}\d\d?[a-d][*`]{0,2}$)/iu, "");
}

const pointers = [
  // A number or letter alone, or a verdict that does not say what is wanted.
  /^[(*]{0,2}(?:(?:not|maybe|like|all|both|rest):? )?[a-d](?:[)*.?]{0,3}$| or [a-d]\b| but )/iu,
  /^(?:(?:not |maybe |like )?[b-d] (?:is|would|seems|if|with)\b|\d\d?[a-d]{2,3}$)/iu,
  /^(?:(?:yes|no|nope|not|wrong|change|this|that|it|one|other|the|undo|please)\b\W{0,3}){1,4}$/iu,
  /\b(?:option|alternative) \(?[a-d1-4]\b|\b(?:second|third|other) (?:option|alternative)\b/iu,
  /\b(?:decision|point) #?\d\d?\b|\b[b-d] (?:for|on) #?\d\d?\b/iu,
];

/** Whether words make sense only beside the list with its numbers and letters. */
export const pointsAtList = (words: string): boolean =>
  pointers.some((form) => form.test(narrow(words)));

/** The options that words mention, such as `1b`. Longer code and strings are left out. */
export const optionsIn = (words: string): readonly string[] =>
  [
    ...narrow(words)
      .toLowerCase()
      .replace(/`[^`]{1,200}`/gu, (span) => (span.length > 4 ? "" : span))
      .matchAll(/(?<![\w."'])(\d\d?)(?:([a-d])|:? ([b-d]))(?![\w"'])/gu),
  ].map(([, digit, tight, spaced]) => `${digit}${tight ?? spaced}`);
