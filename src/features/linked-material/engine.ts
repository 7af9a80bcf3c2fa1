// Reads what an issue refers to: once when a run starts, and again when it plans from an edit.
import { hash } from "node:crypto";
import pLimit from "p-limit";
import { sharesOf } from "../../core/context/view.ts";
import { contentOf } from "./model/content.ts";
import {
  materialLimits as limits,
  type Material,
  type StoredImage,
  type Unread,
} from "./model/material.ts";
import { assetIdOf, referencesIn, type Reference } from "./model/references.ts";
import type { IssueSnapshot } from "../../core/run/started.ts";
import { sanitize, sanitizeLog, sanitizePlain } from "../../core/text/sanitize.ts";
import { pointersIn } from "../specification/model/pointers.ts";
import { OutsideError } from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import { readFile, type FileReference } from "./engine/files.ts";
import type { Sources, Trust } from "../../engine/sources.ts";

interface Mention {
  readonly reference: Reference;
  /** The issue or pull request whose text has it; null for an issue file. */
  readonly shownIn: number | null;
}

type Text = Material["texts"][number];

type Finding =
  | ({ readonly kind: "text" } & Text)
  | { readonly kind: "image"; readonly image: StoredImage; readonly bytes: Uint8Array }
  | ({ readonly kind: "unread" } & Unread)
  /** What an issue that was read refers to in turn. */
  | ({ readonly kind: "mention" } & Mention);

const unread = (name: string, because: string): Finding => ({ kind: "unread", name, because });

const readsAtOnce = 4;

/**
 * Follows the references of the issue and its comments, and then the files that the issues among
 * them show. Throws OutsideError when it has to be tried again.
 * @returns a field for the event; none if the issue refers to nothing.
 */
export async function readMaterial(
  issue: Omit<IssueSnapshot, "number"> & { readonly number: number | null },
  sources: Sources | undefined,
  trust: Trust,
): Promise<{ readonly material?: Material }> {
  if (sources === undefined) return {};
  const texts = [issue.title, issue.body, ...(issue.comments ?? []).map(({ body }) => body)];
  const seen = new Set([`#${issue.number}`]);
  let left: number = limits.references;
  const follow = async ({ reference, shownIn }: Mention): Promise<readonly Finding[]> => {
    const key = keyOf(reference, sources);
    if (seen.has(key) || !isMeant(reference, shownIn, sources)) return [];
    seen.add(key);
    const { name } = reference;
    if (reference.kind === "elsewhere") return [unread(name, reference.because)];
    if (reference.kind === "thread" && shownIn !== issue.number) {
      return [unread(name, `only #${shownIn} refers to it, not the issue itself`)];
    }
    if ((left -= 1) < 0) return [unread(name, `at most ${limits.references} references are read`)];
    try {
      return reference.kind === "thread"
        ? await followThread(reference, sources, trust)
        : await followFile(reference, shownIn, sources);
    } catch (error) {
      // Nothing repeats the start of a local run.
      if (!(error instanceof OutsideError) || !(error.lasting || sources.local)) throw error;
      return [unread(name, error.message.replace(/^While [^,]*, |\. [A-Z].*$/gsu, ""))];
    }
  };
  const followAll = async (all: readonly Mention[]) =>
    (await pLimit(readsAtOnce).map(all, follow)).flat();
  const own = withoutSpecification(texts, sources);
  const first = await followAll(own.map((reference) => ({ reference, shownIn: issue.number })));
  const second = await followAll(first.filter((one) => one.kind === "mention"));
  const findings = [...first, ...second];
  return findings.length === 0 ? {} : { material: withinLimits(findings, sources) };
}

/** A specification in the repository reaches the agents whole, in another way. */
function withoutSpecification(texts: readonly string[], sources: Sources): readonly Reference[] {
  const { site, local } = sources;
  const pointers = pointersIn(texts, site.repository?.split("/")[1] ?? "", false);
  const isSpecification = (one: Reference): boolean =>
    pointers.some(({ path, isLink }) =>
      one.kind === "code"
        ? one.isOwnRepository && one.lines === null && one.segments.join("/") === path
        : one.kind === "file" &&
          !isLink &&
          one.path.replace(/^\.?\//u, "") === path &&
          local?.committed("HEAD", path) !== null,
    );
  const all = texts.flatMap((text) => referencesIn(text, site));
  return withoutRepeats(all, sources).filter((one) => !isSpecification(one));
}

/** In the order of their first mention. A link to a file replaces a word that only names it. */
function withoutRepeats(all: readonly Reference[], sources: Sources): readonly Reference[] {
  return [...Map.groupBy(all, (one) => keyOf(one, sources)).values()].flatMap(
    (same) => same.find((one) => one.kind !== "file" || one.isLinked) ?? same.slice(0, 1),
  );
}

/** The same for all ways to write a reference. */
function keyOf(reference: Reference, { site }: Sources): string {
  if (reference.kind === "file") return reference.path.replace(/^\.\//u, "");
  if (reference.kind === "code") return JSON.stringify([reference.segments, reference.lines]);
  return assetIdOf(reference.target, site) ?? reference.name;
}

/** What people attach as evidence. A mention of another file, such as settings, is no request. */
const evidence = /\.(?:png|jpe?g|gif|webp|log|txt|out|csv|tsv|diff|patch|md)$/iu;

/** A word is a reference only if an issue file has such a file beside it, and agents do not. */
function isMeant(reference: Reference, shownIn: number | null, { local }: Sources): boolean {
  if (reference.kind !== "file" || reference.isLinked) return true;
  if (local === undefined || shownIn !== null) return false;
  return local.beside(reference.path) !== null && !local.committed("HEAD", reference.path);
}

async function followThread(
  { name, number, comment }: Extract<Reference, { kind: "thread" }>,
  sources: Sources,
  trust: Trust,
): Promise<readonly Finding[]> {
  const thread = await sources.thread(number, comment, trust);
  if (!thread.ok) return [unread(name, thread.error)];
  const { what, posts, diff, withheld } = thread.value;
  const text = [
    ...posts.map(({ heading, body }) => `${sanitizePlain(heading)}\n${sanitize(body).text}`),
    ...(diff === "" ? [] : [`Its changes:\n${diff}`]),
  ].join("\n\n");
  return [
    ...(text === "" ? [] : [{ kind: "text", name, heading: `${name}, ${what}`, text } as const]),
    ...withheld.map(({ part, because }) => unread(`${part} of ${name}`, because)),
    ...posts
      .flatMap(({ body }) => referencesIn(body, sources.site))
      .map((reference) => ({ kind: "mention", reference, shownIn: number }) as const),
  ];
}

async function followFile(
  reference: FileReference,
  shownIn: number | null,
  sources: Sources,
): Promise<readonly Finding[]> {
  const { name, target } = reference;
  const { bytes, heading } = await readFile(reference, shownIn, sources);
  if (!bytes.ok) return [unread(name, bytes.error.because)];
  if (reference.kind === "file" && !reference.isLinked && !evidence.test(name)) {
    return [unread(name, `a file of this kind is read only if it is linked: [${name}](${name})`)];
  }
  const content = contentOf(bytes.value);
  if (content.kind === "unusable") return [unread(name, content.because)];
  if (content.kind === "image") {
    const { mediaType } = content;
    const image = { name, target, shownIn, sha256: hash("sha256", bytes.value), mediaType };
    return [{ kind: "image", image, bytes: bytes.value }];
  }
  if (reference.kind !== "code" || reference.lines === null) {
    return [{ kind: "text", name, heading, text: content.text }];
  }
  const [first, last] = reference.lines;
  const lines = content.text.replace(/\n$/u, "").split("\n");
  if (first > lines.length) return [unread(name, `the file has no line ${first}`)];
  const range = first === last ? `Line ${first}` : `Lines ${first}-${Math.min(last, lines.length)}`;
  const text = lines.slice(first - 1, last).join("\n");
  return [{ kind: "text", name, heading: `${range} of ${heading}`, text }];
}

/** Texts share the room, images are taken in their order, and what is left out is named. */
function withinLimits(findings: readonly Finding[], { local }: Sources): Material {
  const missing: Unread[] = findings.filter((one) => one.kind === "unread");
  const whole = findings.filter((one) => one.kind === "text");
  const lengths = whole.map(({ text }) => text.length);
  const shares = sharesOf(lengths, limits.chars);
  const texts = whole.map(({ name, heading, text }, i) => {
    const share = shares[i] ?? 0;
    if (text.length > share) {
      const because = `it has ${text.length} characters, and there is room for ${share}`;
      missing.push({ name: `the middle of ${name}`, because });
    }
    return { name: clean(name), heading: clean(heading), text: startAndEnd(text, share) };
  });
  const images: StoredImage[] = [];
  let bytesLeft: number = limits.allImageBytes;
  for (const { image, bytes } of findings.filter((one) => one.kind === "image")) {
    if (images.length < limits.images && bytes.length <= bytesLeft) {
      bytesLeft -= bytes.length;
      images.push({ ...image, name: clean(image.name) });
      local?.keep(image.sha256, bytes);
    } else {
      const most = `${limits.images} images of ${limits.allImageBytes / 1e6} MB in all`;
      missing.push({ name: image.name, because: `agents get at most ${most}` });
    }
  }
  const named = missing.slice(0, limits.unread);
  return {
    texts,
    images,
    unread: named.map(({ name, because }) => ({ name: clean(name), because: clean(because) })),
    ...(missing.length > named.length && { moreUnread: missing.length - named.length }),
  };
}

const clean = (text: string): string => redact(sanitizeLog(text));

/** More than a secret is long, so that one which a cut would divide is still recognised. */
const marginChars = 16_000;
const gap = "\n[Quorum left out the middle]\n";

function startAndEnd(text: string, charsMax: number): string {
  if (text.length <= charsMax) return clean(text);
  const half = Math.floor((charsMax - gap.length) / 2);
  const start = clean(text.slice(0, half + marginChars)).slice(0, half);
  const end = clean(text.slice(-half - marginChars)).slice(-half);
  return (start + gap + end).toWellFormed();
}
