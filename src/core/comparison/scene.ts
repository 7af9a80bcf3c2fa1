// A scene is a probe that drives the application in a browser. Its rows are compared like any
// others, and it also takes pictures, which only agents and people judge.
import { z } from "zod";
import { rowMark, type Harness } from "../../languages/scripts.ts";
import { withFiles } from "../../languages/supervisor.ts";
import { jsonIn } from "../text/json.ts";
import { isScene, sceneMark } from "./harness.ts";
import { statementsOf } from "./pasteable-calls.ts";

/** Quorum's own Node, because the repository's may be too old for Playwright. */
export const sceneCommand = "/opt/node/bin/node .quorum-programs/scene/play.cjs";

export const asScene = (script: string): string =>
  isScene(script) ? script : `${sceneMark}\n${script}`;

/** A statement that fails spoils the next row. The scene goes on, as it must on today's code. */
function asStep(statement: string): string {
  if (/^(?:class|(?:async )?function)\b/u.test(statement)) return statement;
  const declared = /^(?:const|let|var)\b([^]*)/u.exec(statement)?.[1];
  return declared === undefined
    ? `await step(async () => {\n${statement}\n});`
    : `try {\nvar${declared}\n} catch (error) { await step(() => { throw error; }); }`;
}

const inSteps = (script: string): string =>
  statementsOf(script)
    .map(({ text }) => asStep(text))
    .join("\n");

export const sceneHarness: Harness = {
  language: "scene",
  setupExample: "",
  instructions: "",
  job: (tree, script) => ({
    tree: withFiles(tree, { ".quorum-scene/script.js": inSteps(script) }),
    command: sceneCommand,
    programs: ["scene"],
    isScene: true,
  }),
  scriptOf: (setup) => asScene(setup),
};

/** Every row of a scene has this result if the application does not start. */
export const isFailedStart = (result: string): boolean =>
  result.startsWith("throws Error: The application does not listen");

const [picturesMax, pictureBytesMax] = [6, 600_000];

/** With those that have failed. */
const shotsMax = 20;

const shotShape = z.object({
  label: z.string().max(400),
  /** Except with `look`, it is meant for the pull request. With `new`, its page is new. */
  purpose: z.enum(["look", "pair", "new"]),
  /** The length of its JPEG, which follows those of the earlier pictures in the job's file. */
  bytes: z.int().nonnegative().default(0),
  /** The accessibility tree. */
  outline: z.string().max(5000).default(""),
  isPhone: z.boolean().default(false),
  /** Of the response that brought the page. */
  status: z.int().default(200),
  /** A guess, which the agent can overrule with `isIntended`. */
  seems: z.enum(["empty", "login"]).exactOptional(),
  isIntended: z.boolean(),
  /** A clause on why it has failed, or is not what a user would get. */
  flaw: z.string().max(400).exactOptional(),
});

/** `base64` is empty if the picture has failed. */
export type Shot = Readonly<Omit<z.output<typeof shotShape>, "bytes"> & { base64: string }>;

const shotMark = `${rowMark}picture `;

/** The repository's code runs beside the browser, so all this is checked like any input. */
export function shotsIn({ output, file }: { output: string; file?: Uint8Array }): readonly Shot[] {
  if (!file) return [];
  let [end, count] = [0, 0];
  return output
    .split("\n")
    .filter((line) => line.startsWith(shotMark))
    .slice(0, shotsMax)
    .flatMap((line) => shotShape.safeParse(jsonIn(line.slice(shotMark.length))).data ?? [])
    .map(({ bytes, ...shot }) => {
      const jpeg = Buffer.from(file.subarray(end, (end += bytes)));
      const base64 =
        jpeg.length === bytes && bytes <= pictureBytesMax ? jpeg.toString("base64") : "";
      return base64.startsWith("/9j/") && (count += 1) <= picturesMax
        ? { ...shot, base64 }
        : { flaw: "it did not arrive as a JPEG file", ...shot, base64: "" };
    });
}

export const imageOf = ({ base64 }: Shot, name: string) =>
  ({ name, mediaType: "image/jpeg", base64 }) as const;

export const takesPictures = (script: string): boolean =>
  isScene(script) && /\bpicture\(/u.test(script);

/** A clause on why this may not be the page that the scene was to reach. */
export function doubtAbout({ status, seems }: Shot): string | undefined {
  if (status >= 400) return `its page has the HTTP status ${status}`;
  return seems && `its page looks ${seems === "empty" ? "empty" : "like the form to log in"}`;
}

/** A refused form or a missing right is an answer that users are meant to see. */
const isRefusal = ({ status }: Shot): boolean => status >= 400 && status < 500 && status !== 404;

/** Today's picture of the same call. A label may be used twice, or quote the page. */
function counterpartOf(shot: Shot, own: readonly Shot[], today: readonly Shot[]) {
  const pairsIn = (shots: readonly Shot[]) => shots.filter(({ purpose }) => purpose === "pair");
  const [later, earlier] = [pairsIn(own), pairsIn(today)];
  const isNamesake = ({ label }: Shot) => label === shot.label;
  const old =
    later.length === earlier.length
      ? earlier[later.indexOf(shot)]
      : earlier.filter(isNamesake)[later.filter(isNamesake).indexOf(shot)];
  return old?.base64 ? old : undefined;
}

export interface PicturePair {
  /** Absent for a page that is new. */
  readonly before?: Shot;
  readonly after: Shot;
}

export interface LeftOutPicture {
  readonly says: string;
  readonly because: string;
}

export const pairsMax = 3;
export const tooManyPairs = `a pull request shows at most ${pairsMax} pairs of pictures`;

/** @returns the pair, or why the pull request cannot show it and what the agent can do. */
function pairUp(after: Shot, old: Shot | undefined) {
  if (after.flaw) return { because: after.flaw, advice: "" };
  const doubt = doubtAbout(after);
  // Where today's code ends on the same kind of page, the change is about that page.
  const isMeant = after.isIntended || isRefusal(after) || (old && doubtAbout(old) === doubt);
  if (doubt && !isMeant)
    return { because: doubt, advice: "If users are meant to see that, add `isIntended: true`." };
  if (!old && after.purpose === "pair") {
    const advice = "If the page is new, add `isNew: true`.";
    return { because: "the scene does not get as far on the code before the change", advice };
  }
  if (old?.base64 === after.base64)
    return { because: "it is the same before and after the change", advice: "" };
  const isNew = !old || (old.status === 404 && after.status !== 404);
  return isNew ? { after } : { after, before: old };
}

/** Each picture that is meant for the pull request is in a pair, or left out for a reason. */
export function sortPictures(today: readonly Shot[], changed: readonly Shot[], room = pairsMax) {
  const pairs: PicturePair[] = [];
  const leftOut: (LeftOutPicture & { readonly advice: string })[] = [];
  for (const shot of changed.filter(({ purpose }) => purpose !== "look")) {
    const [one, says] = [pairUp(shot, counterpartOf(shot, changed, today)), shot.label];
    if (!one.after) leftOut.push({ says, ...one });
    else if (pairs.length < room) pairs.push(one);
    else leftOut.push({ says, because: tooManyPairs, advice: "" });
  }
  return { pairs, leftOut };
}

/** For the agent whose scene it is. */
export const leftOutLines = (today: readonly Shot[], changed: readonly Shot[]): readonly string[] =>
  sortPictures(today, changed).leftOut.map(({ says, because, advice }) =>
    `The pull request will not show ${JSON.stringify(says)}: ${because}. ${advice}`.trim(),
  );

/** What an agent sees of a scene: its own version, and today's beside a picture for people. */
export function shownOf(today: readonly Shot[], all: readonly Shot[]) {
  const own = all.filter(({ base64 }) => base64 !== "");
  const images = own.flatMap((shot, i) => {
    const old = counterpartOf(shot, all, today);
    const name = `${i + 1} (quoted material)`;
    return [...(old ? [imageOf(old, `${name}, today`)] : []), imageOf(shot, name)];
  });
  // Menus and headers are the same on every page, and each line is paid for.
  const text = own.map(({ label, outline }, i) => {
    const known = new Set(own.slice(0, i).flatMap((one) => one.outline.split("\n")));
    const { fresh = [], old = [] } = Object.groupBy(outline.split("\n").filter(Boolean), (line) =>
      known.has(line) ? "old" : "fresh",
    );
    const note = old.length > 0 ? ", without the lines above" : "";
    return [`# Image ${i + 1}: ${label}${note}`, ...fresh].join("\n");
  });
  return { text: [...leftOutLines(today, all), ...text].join("\n"), images };
}
