// Puts a title into the repository's form. A breaking change is never guessed, so there is no `!`.
import { clipped } from "../../../core/text/clip.ts";
import { word, type TitleForm } from "./conventions.ts";
import { isDocument } from "../../../core/context/places.ts";
import { capitalize, conventionalParts } from "./history.ts";

/** What is known of a change. */
export interface Described {
  /** Its own title first, then those that it is part of. */
  readonly titles: readonly string[];
  /** What it changes besides tests: `path` or `path#symbol`. */
  readonly refs: readonly string[];
  /** It adds to the public interface. */
  readonly adds: boolean;
}

export type ChangeType = "feat" | "fix" | "docs" | "perf" | "refactor" | "test";

/** How issue templates begin a title: `[Bug]: `, `Feature request: `. */
const tag = /^\W*?(?:\[([\w ]{3,16})\]:?|(bug(?: report)?|feature(?: request)?|enhancement):) +/iu;

const openings: readonly (readonly [ChangeType, RegExp])[] = [
  ["fix", /^(?:fix|bug|correct|prevent|avoid|stop|repair|restore)/iu],
  ["perf", /^(?:perf|speed up|optimi[sz]e)\b/iu],
  ["refactor", /^(?:refactor|extract|simplify|deduplicate|clean ?up)\b/iu],
  ["feat", /^(?:feat|enhancement|(?:add|support|implement|introduce|allow|expose|create)\b)/iu],
];

/** By its files, then by how its titles begin, then by its interface; otherwise a fix. */
export function typeOf({ titles, refs, adds }: Described): ChangeType {
  if (refs.length > 0 && refs.every((ref) => isDocument(pathOf(ref)))) return "docs";
  if (refs.length === 0 && /\btests?\b/iu.test(titles[0] ?? "")) return "test";
  // A person's own prefix says more than an agent's verb.
  const stated = titles.map((one) => conventionalParts(one)?.type ?? tagOf(one));
  const typeIn = (text: string) => openings.find(([, opening]) => opening.test(text))?.[0] ?? [];
  return [...stated, ...titles].flatMap(typeIn)[0] ?? (adds ? "feat" : "fix");
}

const tagOf = (title: string): string => tag.exec(title)?.slice(1).join("") ?? "";
const pathOf = (ref: string): string => ref.replace(/#.*$| \d+-\d+$/u, "");

/**
 * @param subject safe for a title already.
 * @param suffix is kept at the end, within the length.
 */
export function titleIn(form: TitleForm, subject: string, change: Described, suffix = ""): string {
  const given = conventionalParts(subject, form.types);
  const scope = scopeOf(form, change.refs, given?.scope ?? "");
  const type = spelled(typeOf(change), form.types);
  const prefix = form.form === "area" ? scope || "all" : scope ? `${type}(${scope})` : type;
  const bare = (given?.subject ?? subject).replace(tag, "").replace(/\.+$/u, "");
  const own = bare.startsWith(`${scope}: `) ? bare.slice(scope.length + 2) : bare;
  // `fix: fix the parser` says it twice.
  const words = /^fix\b/iu.test(prefix) ? own.replace(/^fix(?:es)? (?=\S+ )/iu, "") : own;
  const room = Math.max(10, form.lengthMax - prefix.length - 2 - suffix.length);
  return `${prefix}: ${clipped(cased(words, form.capitalized), room)}${suffix}`;
}

/** Names such as `URL` and `withBase` stay as they are. */
function cased(text: string, capitalized: boolean): string {
  if (!/^[A-Za-z][a-z]*(?:[ ,-]|$)/u.test(text)) return text;
  return capitalized ? capitalize(text) : text.charAt(0).toLowerCase() + text.slice(1);
}

/** The nearest of the allowed types. */
function spelled(type: ChangeType, allowed: readonly string[]): string {
  const like = (start: string) => allowed.find((one) => one.toLowerCase().includes(start));
  return like(type.slice(0, 3)) ?? like("chore") ?? allowed[0] ?? type;
}

/** A scope that names something of every changed source file, the most specific first. */
function scopeOf({ scopes, scoping }: TitleForm, refs: readonly string[], given: string): string {
  if (scopes.includes(given)) return given;
  const code = refs.filter((ref) => !isDocument(pathOf(ref)));
  const [first = [], ...rest] = (code.length > 0 ? code : refs).map(namesOf);
  const shared = first.filter((name) => word.test(name) && rest.every((one) => one.includes(name)));
  const known = shared.flatMap(
    (name) => scopes.find((one) => one.toLowerCase() === name.toLowerCase()) ?? [],
  );
  if (known[0] !== undefined || scoping !== "always") return known[0] ?? "";
  const folders = shared.filter((name) =>
    pathOf(refs[0] ?? "")
      .split("/")
      .slice(0, -1)
      .includes(name),
  );
  return folders[0] ?? shared.find((name) => !/[./]/u.test(name)) ?? "";
}

/** Its symbol, its file, and its folders from the inside out, alone and with those above. */
function namesOf(ref: string): readonly string[] {
  const parts = pathOf(ref).split("/");
  const file = parts.pop() ?? "";
  const folders = parts.flatMap((part, i) => [part, parts.slice(0, i + 1).join("/")]).toReversed();
  const names = [file.replace(/\.\w+$/u, ""), file, ...folders];
  const generic = /^(?:src|lib|source|packages|index|__init__|mod|main)$/u;
  return [...(/#(\w+)/u.exec(ref)?.slice(1) ?? []), ...names.filter((one) => !generic.test(one))];
}
