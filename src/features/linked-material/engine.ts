// Reads what an issue refers to: when a run starts, when it plans from an edit, and its images
// again for each process that prompts a model.
import { hash } from "node:crypto";
import pLimit from "p-limit";
import { sharesOf } from "../../core/context/view.ts";
import { no, shortSha } from "../../core/kernel.ts";
import type { Image } from "../../core/prompts/prompt.ts";
import type { IssueSnapshot } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { sanitize, sanitizeLog, sanitizePlain } from "../../core/text/sanitize.ts";
import {
  OutsideError,
  type Bytes,
  type Ports,
  type Sources,
  type Trust,
} from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import { pointersIn } from "../specification/model/find-documents.ts";
import {
  contentOf,
  imageLabel,
  materialLimits as limits,
  type Material,
  type StoredImage,
  type UnreadReference,
} from "./model/material.ts";
import {
  assetIdOf,
  otherRepository,
  referencesIn,
  referenceTo,
  type Reference,
} from "./model/references.ts";

interface Mention {
  readonly reference: Reference;
  /** The issue or pull request whose text has it; null for an issue file. */
  readonly shownIn: number | null;
}

type Text = Material["texts"][number];

type Finding =
  | ({ readonly kind: "text" } & Text)
  | { readonly kind: "image"; readonly image: StoredImage; readonly bytes: Uint8Array }
  | ({ readonly kind: "unread" } & UnreadReference)
  /** What an issue that was read refers to in turn. */
  | ({ readonly kind: "mention" } & Mention);

const unreadFinding = (name: string, because: string): Finding => ({
  kind: "unread",
  name,
  because,
});

const readsAtOnce = 4;

/**
 * Follows the references of the issue and its comments, and then the files that the issues among
 * them show. Throws OutsideError when it has to be tried again.
 * @param known issues that agents get in another way.
 * @returns a field for the event; none if the issue refers to nothing.
 */
export async function readMaterial(
  issue: Omit<IssueSnapshot, "number"> & { readonly number: number | null },
  sources: Sources | undefined,
  trust: Trust,
  known: readonly number[] = [],
): Promise<{ readonly material?: Material }> {
  if (sources === undefined) return {};
  const texts = [issue.title, issue.body, ...(issue.comments ?? []).map(({ body }) => body)];
  const seen = new Set([issue.number, ...known].map((number) => `#${number}`));
  let left: number = limits.references;
  const follow = async ({ reference, shownIn }: Mention): Promise<readonly Finding[]> => {
    const key = keyOf(reference, sources);
    if (seen.has(key) || !isMeant(reference, shownIn, sources)) return [];
    seen.add(key);
    const { name } = reference;
    if (reference.kind === "elsewhere") return [unreadFinding(name, reference.because)];
    if (reference.kind === "thread" && shownIn !== issue.number) {
      return [unreadFinding(name, `only #${shownIn} refers to it, not the issue itself`)];
    }
    if ((left -= 1) < 0)
      return [unreadFinding(name, `at most ${limits.references} references are read`)];
    try {
      return reference.kind === "thread"
        ? await followThread(reference, sources, trust)
        : await followFile(reference, shownIn, sources);
    } catch (error) {
      // The start of a local run is never retried, so there every failure counts as lasting.
      if (!(error instanceof OutsideError) || !(error.lasting || sources.local)) throw error;
      return [unreadFinding(name, error.message.replace(/^While [^,]*, |\. [A-Z].*$/gsu, ""))];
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

/**
 * The files that people attach as evidence. Naming another file, such as settings, does not ask to
 * read it.
 */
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
  if (!thread.ok) return [unreadFinding(name, thread.error)];
  const { what, posts, diff, withheld } = thread.value;
  const text = [
    ...posts.map(({ heading, body }) => `${sanitizePlain(heading)}\n${sanitize(body).text}`),
    ...(diff === "" ? [] : [`Its changes:\n${diff}`]),
  ].join("\n\n");
  return [
    ...(text === "" ? [] : [{ kind: "text", name, heading: `${name}, ${what}`, text } as const]),
    ...withheld.map(({ part, because }) => unreadFinding(`${part} of ${name}`, because)),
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
  if (!bytes.ok) return [unreadFinding(name, bytes.error.because)];
  if (reference.kind === "file" && !reference.isLinked && !evidence.test(name)) {
    return [
      unreadFinding(name, `a file of this kind is read only if it is linked: [${name}](${name})`),
    ];
  }
  const content = contentOf(bytes.value);
  if (content.kind === "unusable") return [unreadFinding(name, content.because)];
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
  if (first > lines.length) return [unreadFinding(name, `the file has no line ${first}`)];
  const range = first === last ? `Line ${first}` : `Lines ${first}-${Math.min(last, lines.length)}`;
  const text = lines.slice(first - 1, last).join("\n");
  return [{ kind: "text", name, heading: `${range} of ${heading}`, text }];
}

/** Texts share the room, images are taken in their order, and what is left out is named. */
function withinLimits(findings: readonly Finding[], { local }: Sources): Material {
  const missing: UnreadReference[] = findings.filter((one) => one.kind === "unread");
  const whole = findings.filter((one) => one.kind === "text");
  const lengths = whole.map(({ text }) => text.length);
  const shares = sharesOf(lengths, limits.chars);
  const texts = whole.map(({ name, heading, text }, i) => {
    const share = shares[i] ?? 0;
    if (text.length > share) {
      const because = `it has ${text.length} characters, and there is room for ${share}`;
      missing.push({ name: `the middle of ${name}`, because });
    }
    return { name: cleanText(name), heading: cleanText(heading), text: startAndEnd(text, share) };
  });
  const images: StoredImage[] = [];
  let bytesLeft: number = limits.allImageBytes;
  for (const { image, bytes } of findings.filter((one) => one.kind === "image")) {
    if (images.length < limits.images && bytes.length <= bytesLeft) {
      bytesLeft -= bytes.length;
      images.push({ ...image, name: cleanText(image.name) });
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
    unread: named.map(({ name, because }) => ({
      name: cleanText(name),
      because: cleanText(because),
    })),
    ...(missing.length > named.length && { moreUnread: missing.length - named.length }),
  };
}

const cleanText = (text: string): string => redact(sanitizeLog(text));

/** Longer than any secret, so that one which a cut would divide is still recognised. */
const marginChars = 16_000;
const gap = "\n[Quorum left out the middle]\n";

function startAndEnd(text: string, charsMax: number): string {
  if (text.length <= charsMax) return cleanText(text);
  const half = Math.floor((charsMax - gap.length) / 2);
  const start = cleanText(text.slice(0, half + marginChars)).slice(0, half);
  const end = cleanText(text.slice(-half - marginChars)).slice(-half);
  return (start + gap + end).toWellFormed();
}

// Reads the bytes behind one reference: an attachment, a file at a commit, or one beside the issue.

type FileReference = Extract<Reference, { kind: "attachment" | "code" | "file" }>;

interface FileRead {
  readonly bytes: Bytes;
  /** Tells agents which file this is. */
  readonly heading: string;
}

/** How many slashes are tried as part of a branch's name. */
const branchSlashesMax = 4;

export const isHash = (revision: string): boolean => /^[0-9a-f]{4,40}$/iu.test(revision);

/** Anybody can write to the head of a pull request, so only branches, tags and hashes count. */
const isRevision = (text: string): boolean =>
  /^[\p{L}\d_][\p{L}\d_./+@#=,-]*$/u.test(text) && !/\.\.|^(?:refs\/)?pull\/\d/u.test(text);

const isPlainPath = (path: string): boolean =>
  path.split("/").every((part) => !/^\.{0,2}$|\p{Cc}/u.test(part));

/** Throws OutsideError when GitHub's API fails. */
async function readFile(
  reference: FileReference,
  shownIn: number | null,
  sources: Sources,
): Promise<FileRead> {
  if (reference.kind === "code") return await readCode(reference, sources);
  const heading = `The file ${reference.name}`;
  if (reference.kind === "attachment") {
    return { heading, bytes: await sources.attachment(reference.target, shownIn) };
  }
  const { local } = sources;
  const path = reference.path.replace(/^\.?\//u, "");
  const bytes =
    (shownIn === null ? local?.beside(reference.path) : null) ??
    (isPlainPath(path) ? await (local ?? sources).committed("HEAD", path) : null);
  const where = local && shownIn === null ? "beside the issue or " : "";
  return {
    heading,
    bytes: bytes ?? no({ because: `there is no such file ${where}in the repository` }),
  };
}

/** An address does not show where the revision ends and the path begins, so each place is tried. */
async function readCode(
  { segments: written, isOwnRepository, name }: Extract<Reference, { kind: "code" }>,
  sources: Sources,
): Promise<FileRead> {
  const segments = written
    .join("/")
    .replace(/^refs\/(?:heads|tags)\//u, "")
    .split("/");
  for (let cut = 1; cut < Math.min(segments.length, branchSlashesMax + 2); cut += 1) {
    const [revision, path] = [segments.slice(0, cut).join("/"), segments.slice(cut).join("/")];
    if (!isRevision(revision) || !isPlainPath(path)) continue;
    // A commit in the checkout's own history is the same under the name of any fork.
    const isOurs = isOwnRepository || isHash(revision);
    const bytes =
      (isOurs ? sources.local?.committed(revision, path) : null) ??
      (isOwnRepository ? await sources.committed(revision, path) : null);
    const at = isHash(revision) ? `commit ${shortSha(revision)}` : revision;
    if (bytes) return { bytes, heading: `${path} at ${at}, which may differ from today's code` };
    if (revision.length === 40 && isHash(revision)) break;
  }
  const because = isOwnRepository ? "the repository has no such commit or file" : otherRepository;
  return { heading: name, bytes: no({ because }) };
}

// Gets the bytes of a run's images for its prompts. The journal has only their addresses and
// hashes, so each process reads them again and keeps the latest in memory.

/** Throws OutsideError when it has to be tried again. `lost` has the hashes of those now gone. */
export type LoadImages = (
  run: Run,
) => Promise<{ readonly images: readonly Image[]; readonly lost: readonly string[] }>;

const keptCharsMax = 64_000_000;

export function openImages(ports: Pick<Ports, "repository">): LoadImages {
  /** The least recently used first. */
  const kept = new Map<string, { readonly base64: Promise<string | null>; chars: number }>();

  const remember = async (key: string, read: () => Promise<string | null>) => {
    const entry = kept.get(key) ?? { base64: read(), chars: 0 };
    kept.delete(key);
    kept.set(key, entry);
    try {
      entry.chars = (await entry.base64)?.length ?? 0;
    } finally {
      if (entry.chars === 0) kept.delete(key);
    }
    let chars = [...kept.values()].reduce((sum, one) => sum + one.chars, 0);
    for (const [oldest, one] of kept) {
      if (chars <= keptCharsMax) break;
      chars -= one.chars;
      kept.delete(oldest);
    }
    return await entry.base64;
  };

  return async ({ started: { material, repository }, features }) => {
    const [images, lost]: [Image[], string[]] = [[], []];
    for (const [i, image] of (material?.images ?? []).entries()) {
      const { sha256, mediaType } = image;
      if (repository === null || features.linkedMaterial?.unseenImages.lost.includes(sha256))
        continue;
      const base64 = await remember(`${repository.id} ${sha256}`, () =>
        readAgain(image, ports.repository(repository).sources),
      );
      if (base64 === null) lost.push(sha256);
      else images.push({ name: imageLabel(i), mediaType, base64 });
    }
    return { images, lost };
  };
}

/** @returns base64; null if the image is gone or is another one now. */
async function readAgain(image: StoredImage, sources: Sources | undefined): Promise<string | null> {
  const bytes = sources?.local ? sources.local.kept(image.sha256) : await download(image, sources);
  const isSame = bytes !== null && hash("sha256", bytes) === image.sha256;
  return isSame ? Buffer.from(bytes).toString("base64") : null;
}

/** The address is checked again, since people with write access can edit the Action's journal. */
async function download({ name, target, shownIn }: StoredImage, sources: Sources | undefined) {
  const reference = sources && referenceTo(target, sources.site);
  if (!reference || reference.kind === "thread" || reference.kind === "elsewhere") return null;
  const { bytes } = await readFile(reference, shownIn, sources);
  if (bytes.ok) return bytes.value;
  if (!bytes.error.isPassing) return null;
  throw new OutsideError(
    `The issue's image ${name} was not read: ${bytes.error.because}. Quorum retries automatically.`,
    { outcome: "none" },
  );
}
