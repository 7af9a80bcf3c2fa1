// A scene is a probe that drives the application in a browser. Its rows are compared like any
// others, and it also takes pictures, which only agents and people judge.
import { z } from "zod";
import { rowMark, type Harness } from "../../languages/scripts.ts";
import { withFiles } from "../../languages/supervisor.ts";
import { toBase64 } from "../text/encoding.ts";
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

const [picturesMax, pictureBytesMax] = [6, 600_000];

const shotShape = z.object({
  label: z.string().max(400),
  /** The length of its JPEG, which follows those of the earlier pictures in the job's file. */
  bytes: z.int().positive(),
  /** The accessibility tree. */
  outline: z.string().max(5000),
  isPhone: z.boolean(),
  /** It is meant for the pull request. With `new`, its page does not exist today. */
  purpose: z.enum(["look", "pair", "new"]),
  /** The page is empty, an error or the form to log in, or the scene has staged it. */
  isWrongPage: z.boolean(),
  followsFailure: z.boolean(),
});

export type Shot = Readonly<Omit<z.output<typeof shotShape>, "bytes"> & { base64: string }>;

const shotMark = `${rowMark}picture `;

/** The repository's code runs beside the browser, so all this is checked like any input. */
export function shotsIn({ output, file }: { output: string; file?: Uint8Array }): readonly Shot[] {
  if (!file) return [];
  let end = 0;
  return output
    .split("\n")
    .filter((line) => line.startsWith(shotMark))
    .slice(0, picturesMax)
    .flatMap((line) => shotShape.safeParse(jsonIn(line.slice(shotMark.length))).data ?? [])
    .flatMap(({ bytes, ...shot }) => {
      const jpeg = file.subarray(end, (end += bytes));
      const base64 = jpeg.length === bytes && bytes <= pictureBytesMax ? toBase64(jpeg) : "";
      return base64.startsWith("/9j/") ? { ...shot, base64 } : [];
    });
}

export const imageOf = ({ base64 }: Shot, name: string) =>
  ({ name, mediaType: "image/jpeg", base64 }) as const;

export const takesPictures = (script: string): boolean =>
  isScene(script) && /\bpicture\(/u.test(script);

const pairsMax = 3;

/** What a pull request can show: the change has worked, and has made a difference. */
export const pairsOf = (today: readonly Shot[], changed: readonly Shot[]) =>
  changed
    .filter((one) => one.purpose !== "look" && !one.isWrongPage && !one.followsFailure)
    .flatMap((after) => {
      const old = today.find(({ label, purpose }) => label === after.label && purpose === "pair");
      if (old?.base64 === after.base64 || (!old && after.purpose === "pair")) return [];
      return { after, ...(old && !old.isWrongPage && { before: old }) };
    })
    .slice(0, pairsMax);

/** What an agent sees of a scene: its own version, and today's beside a picture for people. */
export function shownOf(today: readonly Shot[], own: readonly Shot[]) {
  const images = own.flatMap((shot, i) => {
    const old = today.find(({ label, purpose }) => label === shot.label && purpose === "pair");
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
  return { text: text.join("\n"), images };
}
