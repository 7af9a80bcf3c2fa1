// Corrects a title by what a failed check says, with nothing but facts of the issue and the change.
import { clipText } from "../../../core/text/clip.ts";
import {
  formatTitle,
  issueMarkOf,
  usualForm,
  withIssueMark,
  type ChangeDescription,
} from "../../conventions/model/titles-and-scopes.ts";

interface Issue {
  readonly number: number;
  readonly title: string;
  readonly body: string;
}

const tickets = /\b(?!(?:UTF|SHA|ISO|RFC|CVE|CWE|PEP|IEEE|AES|GH)-)[A-Z][A-Z\d]{1,9}-\d{1,7}\b/gu;

const wantsTicket = (message: string): boolean =>
  /\bjira\b|\b(?:issue|ticket) key\b/iu.test(message) ||
  /\b(?!GH-)[A-Z]{2,10}-[\d\\[<]|\[A-Z\]\S{0,8}-/u.test(message) ||
  (/\bticket\b/iu.test(message) && !message.includes("#"));

/** The key of another tracker that a check asks for, if the issue names exactly one. */
export const ticketFor = (message: string, issue: Issue): string | undefined =>
  wantsTicket(message) ? ticketOf(issue) : undefined;

export function ticketOf({ title, body }: Omit<Issue, "number">): string | undefined {
  const [key, other] = new Set(`${title}\n${body}`.match(tickets));
  return other === undefined ? key : undefined;
}

const wantsType = /conventional|semantic|release type|type-empty|\bfeat\b|\b(?:fix|type)>?[(:]/iu;
const wantsScope = /no scope|scope-empty|scope is (?:required|missing)|(?:have|needs) a scope/iu;
const wantsCapital = /(?<!(?:not|n't) )(?:start|begin)s? with an? (?:capital|upper)/iu;
const lengthLimit =
  /(?:at most|(?:longer|more) than|exceeds?|max\w*(?: length)?(?: is| of|:)?) (\d{2,3})\b/iu;

/** @returns the same title where the message asks for nothing that Quorum knows. */
export function correctTitle(
  title: string,
  output: string,
  issue: Issue,
  change: ChangeDescription,
): string {
  // Checks often repeat the title that they refuse.
  const message = output.replaceAll(title, "");
  const lengthMax = Math.max(30, Number(lengthLimit.exec(message)?.[1] ?? 120));
  const scope = /^\w+\(([^)]+)\):/u.exec(title)?.[1];
  const form = {
    ...usualForm,
    scopes: scope && !/unknown scope|scope-enum/iu.test(message) ? [scope] : [],
    scoping: wantsScope.test(message) ? "always" : "known",
    capitalized: wantsCapital.test(message),
    lengthMax,
  } as const;
  const typed = wantsType.test(message) ? formatTitle(form, title, change) : title;
  return clipText(withReference(typed, message, issue), lengthMax);
}

function withReference(title: string, message: string, issue: Issue): string {
  const ticket = ticketFor(message, issue);
  if (wantsTicket(message) && ticket === undefined) return title;
  const reference = ticket ?? `#${issue.number}`;
  if (new RegExp(`${reference}\\b`, "u").test(title)) return title;
  // The check's example, or its pattern, shows where the reference belongs.
  const example = message
    .replaceAll("\\", "")
    .replace(/(?:#|\b(?!GH-)[A-Z]{2,10}-)(?:\d+|d\+|\[0-9\]\+|<[\w -]+>|N+\b)/gu, "#1")
    .match(/\w+\(#1\)!?: ?|\[#1\]|(?<!(?:PR|request) )#1:|\b(?:gh|GH)-\d+:/u)?.[0];
  const isAsked = ticket !== undefined || /\b(?:issue|ticket)\b/iu.test(message);
  const usual = /\b(?:start|begin|prefix)/iu.test(message) ? "#N " : " (#N)";
  const mark = issueMarkOf(`${example ?? ""} `) ?? (isAsked ? usual : undefined);
  return mark ? withIssueMark(title, mark, reference) : title;
}
