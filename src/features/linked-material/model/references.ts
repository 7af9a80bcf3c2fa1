// Finds what a text refers to, and decides which addresses may be read.
import { orElse } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";
import { visibleBlocks } from "../../../core/text/sanitize.ts";

/** Where the issue is. */
export interface IssueSite {
  /** Scheme and host of the website, such as `https://github.com`. */
  readonly origin: string;
  /** `owner/name`; null for a checkout that has no remote there. */
  readonly repository: string | null;
}

/** The names are those of GitHub's anchors. */
export interface CommentAnchor {
  readonly kind: "issuecomment" | "discussion_r" | "pullrequestreview";
  readonly id: number;
}

/** `name` is for people and has no query, which may be a signature. `target` is as written. */
export type Reference = { readonly name: string; readonly target: string } & (
  | { readonly kind: "attachment" }
  | { readonly kind: "thread"; readonly number: number; readonly comment: CommentAnchor | null }
  | {
      readonly kind: "code";
      /** Of the revision and then the path; a branch's name may have several. */
      readonly segments: readonly string[];
      readonly lines: readonly [first: number, last: number] | null;
      readonly isOwnRepository: boolean;
    }
  /** Without `isLinked`, the text only has a word that looks like the name of a file. */
  | { readonly kind: "file"; readonly path: string; readonly isLinked: boolean }
  | { readonly kind: "elsewhere"; readonly because: string }
);

export const otherRepository = "it is in another repository";
const nameMax = 200;

const destination = String.raw`<[^<>\n]{1,2000}>|(?:[^\s()<>]|\([^\s()<>]{0,200}\)){1,2000}`;
/** Markdown wants `%20`, but people write the name of a screenshot as their system shows it. */
const spacedName = String.raw`[^\s()<>:"][^\n()<>:"]{0,200}\.[a-z][a-z\d]{0,7}(?=\))`;
const fileName = String.raw`(?:\.\/)?[\p{L}\d_][\p{L}\d_./-]{0,200}\.[a-z][a-z\d]{0,7}`;

/** What starts first wins, so nothing inside code or a link counts a second time. */
const mentions = new RegExp(
  [
    String.raw`\\[!-~]`,
    // Backticks that open nothing are taken together, or each would start another search.
    String.raw`(?<ticks>\x60+)(?!\x60)(?:(?<span>[^]{1,2000}?)(?<!\x60)\k<ticks>(?!\x60))?`,
    String.raw`<(?<verbatim>pre|code)[\s>][^]*?(?:<\/\k<verbatim>>|(?![^]))`,
    // People cannot see a link without a text.
    String.raw`(?<!!)\[\s{0,99}\]\((?:${destination})\)|<a\s[^<>]{0,2000}>\s{0,99}<\/a>`,
    String.raw`\[[^[\]\n]{1,300}(?=\]\()`,
    String.raw`\]\([ \t]{0,9}(?<link>${spacedName}|${destination})`,
    String.raw`^[ >]{0,9}\[(?<label>[^\]\n]{1,200})\]:[ \t]*(?<defined>${destination})[ \t]*$`,
    String.raw`<(?:img|a|video|source)\s(?:[^<>]{0,2000}?\s)?(?:src|href)\s*=\s*` +
      String.raw`(?<attribute>"[^"]{1,2000}"|'[^']{1,2000}'|[^\s<>]{1,2000})`,
    String.raw`(?<bare>\bhttps?:\/\/[^\s<>"\x60|\u3000-\u303F\uFF00-\uFFEF]{1,2000})`,
    String.raw`(?<![\w/&#.-])(?:(?<of>[\w-]{1,39}\/[\w.-]{1,100})?#|GH-)(?<number>[1-9]\d{0,8})\b`,
    String.raw`(?<![\p{L}\d_/.~@-])(?<word>${fileName})(?![\w/-])`,
  ].join("|"),
  "gimu",
);
const wholeFileName = new RegExp(`^${fileName}$`, "iu");

/** In the order of the text. Code, and what the rendered page hides, refers to nothing. */
export function referencesIn(markdown: string, site: IssueSite): readonly Reference[] {
  const blocks = visibleBlocks(markdown).filter(({ kind }) => kind === "prose" || kind === "html");
  const whole = markdown.toLowerCase();
  const isUsed = (label: string): boolean => whole.split(`[${label.toLowerCase()}]`, 3).length > 2;
  return blocks.flatMap(({ text }) =>
    [...text.matchAll(mentions)].flatMap(({ 0: written, groups = {} }): Reference | [] => {
      const { span, link, label = "", defined, attribute, bare, of, number, word } = groups;
      const target = link ?? attribute ?? (defined && isUsed(label) ? defined : undefined);
      if (target !== undefined)
        return referenceTo(target.replace(/^[<"']|[>"']$/gu, ""), site) ?? [];
      if (bare !== undefined) return referenceTo(withoutPunctuation(bare), site) ?? [];
      if (number !== undefined) {
        return threadIn(of ?? site.repository, Number(number), null, site, written);
      }
      const path = word ?? (span !== undefined && wholeFileName.test(span) ? span : null);
      return path === null ? [] : { kind: "file", name: path, target: path, path, isLinked: false };
    }),
  );
}

/** As GitHub ends a bare address: before punctuation, and before a bracket that it did not open. */
function withoutPunctuation(address: string): string {
  const balanced = (text: string, open: string, close: string): string =>
    text.split(close, text.split(open).length).join(close);
  const closed = balanced(balanced(address, "(", ")"), "[", "]");
  return closed.replace(/(?<![?!.,:;*_~'])[?!.,:;*_~']+$/u, "");
}

/** @returns null for what is no material, such as an anchor or a mail address. */
export function referenceTo(target: string, site: IssueSite): Reference | null {
  if (/^(?:#|mailto:|tel:|$)/iu.test(target)) return null;
  const name = clipText(target.replace(/\?[^#]*/u, ""), nameMax);
  const page = `${site.origin}/${site.repository ?? "-/-"}/issues/1`;
  const isAbsolute = /^(?:[a-z][a-z\d+.-]+:|\/\/)/iu.test(target);
  const address = URL.parse(target, page);
  if (address && isAttachment(address, site)) {
    return { kind: "attachment", name, target: address.href };
  }
  // GitHub resolves a relative link against the issue's page, as in `../blob/main/a.js`.
  const isPage = isAbsolute || /^(?:\.\.|\/[^/]+\/[^/]+)\/(?:blob|raw|issues|pull)\//u.test(target);
  if (!isPage) {
    const path = decodePercent(target.replace(/[?#].*/su, "")).replaceAll("\\", "/");
    return { kind: "file", name, target, path, isLinked: true };
  }
  const found = address && pageAt(address, site, { name, target });
  const because = "it is neither an attachment nor in this repository";
  return found ?? { kind: "elsewhere", name, target, because };
}

function pageAt(address: URL, site: IssueSite, named: { name: string; target: string }) {
  const [owner, repo, ...rest] = address.pathname.split("/").slice(1).map(decodePercent);
  const host = address.host.replace(/^www\./u, "");
  const ownHost = URL.parse(site.origin)?.host;
  const isRaw =
    host === (ownHost === "github.com" ? "raw.githubusercontent.com" : `raw.${ownHost}`);
  if (!isRaw && host !== ownHost) return null;
  const [view = "", ...segments] = isRaw ? ["raw", ...rest] : rest;
  const repository = `${owner}/${repo}`;
  const isOwnRepository = isOwn(repository, site);
  if (/^(?:issues|pull)$/u.test(view) && /^[1-9]\d{0,8}$/u.test(segments[0] ?? "")) {
    return threadIn(repository, Number(segments[0]), anchorIn(address.hash), site, named.name);
  }
  if (/^(?:blob|blame|raw)$/u.test(view) && segments.length > 1) {
    const lines = linesIn(address.hash);
    return { kind: "code", ...named, segments, lines, isOwnRepository } as const;
  }
  const because = "of a repository's pages, only files, issues and pull requests are read";
  return isOwnRepository ? ({ kind: "elsewhere", ...named, because } as const) : null;
}

const isOwn = (repository: string, site: IssueSite): boolean =>
  repository.toLowerCase() === site.repository?.toLowerCase();

function threadIn(
  repository: string | null,
  number: number,
  comment: CommentAnchor | null,
  site: IssueSite,
  written: string,
): Reference {
  if (repository === null || !isOwn(repository, site)) {
    const because = site.repository ? otherRepository : "the checkout has no remote on GitHub";
    return { kind: "elsewhere", name: written, target: written, because };
  }
  const name = comment ? `comment ${comment.id} on #${number}` : `#${number}`;
  return { kind: "thread", name, target: written, number, comment };
}

function anchorIn(hash: string): CommentAnchor | null {
  const [, word, id] =
    /^#(issuecomment-|pullrequestreview-|discussion_r|r)(\d+)$/u.exec(hash) ?? [];
  if (word === undefined) return null;
  if (word === "issuecomment-") return { kind: "issuecomment", id: Number(id) };
  return { kind: word.endsWith("r") ? "discussion_r" : "pullrequestreview", id: Number(id) };
}

/** `#L3`, `#L3-L9` or `#L3C5-L9C2`. Columns are ignored, as in the snippet that GitHub shows. */
function linesIn(hash: string): readonly [number, number] | null {
  const [, from, to = from] =
    /^#L([1-9]\d*)(?:C\d+)?(?:-L?([1-9]\d*)(?:C\d+)?)?$/u.exec(hash) ?? [];
  if (from === undefined) return null;
  return [Math.min(Number(from), Number(to)), Math.max(Number(from), Number(to))];
}

function decodePercent(text: string): string {
  return orElse(() => decodeURIComponent(text), text);
}

const uuid = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
const anyRepository = String.raw`[\w-]+/[\w.-]+`;

/** On the website. `storage` is GitHub Enterprise Server's, without subdomain isolation. */
const assetPath = new RegExp(
  String.raw`^/(?:user-attachments/assets|${anyRepository}/assets/\d+|storage/user/\d+/files)` +
    `/(${uuid})$`,
  "iu",
);
const filePath = new RegExp(
  String.raw`^/(?:user-attachments|${anyRepository})/files/\d+/[^/]+$`,
  "u",
);
/** On hosts that serve nothing but uploads. */
const storedPath = new RegExp(String.raw`[/-](${uuid})(?:\.\w+)?$`, "iu");
const uploadHosts = [
  "user-images.githubusercontent.com",
  "private-user-images.githubusercontent.com",
  "cloud.githubusercontent.com",
  "github-production-user-asset-6210df.s3.amazonaws.com",
];

const isOnWebsite = ({ origin }: URL, site: IssueSite): boolean =>
  origin === site.origin || origin === "https://github.com";

const isOnUploadHost = ({ origin }: URL, site: IssueSite): boolean =>
  uploadHosts.some((host) => origin === `https://${host}`) ||
  origin === site.origin.replace("://", "://media.");

function isAttachment(address: URL, site: IssueSite): boolean {
  if (address.username !== "" || address.password !== "") return false;
  const { pathname } = address;
  return isOnWebsite(address, site)
    ? assetPath.test(pathname) || filePath.test(pathname)
    : isOnUploadHost(address, site);
}

/** The id that GitHub gave an uploaded image, the same in all of its addresses; else null. */
export function assetIdOf(target: string, site: IssueSite): string | null {
  const address = URL.parse(target);
  if (address === null || !isAttachment(address, site)) return null;
  const path = isOnWebsite(address, site) ? assetPath : storedPath;
  return path.exec(address.pathname)?.[1]?.toLowerCase() ?? null;
}

/** Whether a download may follow GitHub's redirect to this address. */
export function isStorageAddress(target: string, site: IssueSite): boolean {
  const [address, home] = [URL.parse(target), URL.parse(site.origin)];
  if (address === null || home === null) return false;
  const { protocol, hostname } = address;
  if (`.${hostname}`.endsWith(`.${home.hostname}`)) return protocol === home.protocol;
  const storage = /^(?:[\w-]+\.githubusercontent|github-production-[\w-]+\.s3\.amazonaws)\.com$/u;
  return isAttachment(address, site) || (protocol === "https:" && storage.test(hostname));
}
