// How a repository wants contributions to look. Found once, and stored in the run's first event.
import { z } from "zod";

/** A type, scope or area. It goes into titles and file names as it is. */
export const word = /^\w[\w./-]{0,39}$/u;
export const templateCharsMax = 12_000;

const words = z.array(z.string().regex(word)).max(100).readonly();
const account = z.string().regex(/^[\w.[\]-]{1,100} <[\w+.[\]-]{1,130}@[\w.-]{1,200}>$/u);
const path = z.string().max(400);

const titles = z.object({
  /** `conventional`: `type(scope): subject`. `area`: `area: subject`. */
  form: z.enum(["conventional", "area"]),
  /** The allowed types, as the repository spells them; empty if any is allowed. */
  types: words,
  /** The known scopes or areas, the most frequent first. */
  scopes: words,
  /** `listed`: only known scopes are valid. `always`: a title needs one. */
  scoping: z.enum(["known", "listed", "always"]),
  capitalized: z.boolean(),
  lengthMax: z.int().min(30).max(120),
});

const changelog = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("changesets"), ignored: z.array(z.string()).readonly() }),
  /** Files named `ISSUE.TYPE` with an extension; without types, files of any name. */
  z.object({ kind: z.literal("fragments"), folder: path, types: words, extension: path }),
  z.object({ kind: z.literal("unreleased"), path }),
]);

/** An absent field asks for nothing. */
export const conventionsShape = z.object({
  titles: titles.optional(),
  /** `Name <address>` of who started the run. */
  coAuthor: account.optional(),
  /** `Name <address>` of the account that authors the commits. */
  signOff: account.optional(),
  /** Pull request templates without their comments; several only from a folder of them. */
  templates: z
    .array(z.object({ name: path, text: z.string().max(templateCharsMax) }))
    .readonly()
    .optional(),
  changelog: changelog.optional(),
  /** Units bring doc comments and README sections, and their examples are run. */
  docs: z.literal(true).optional(),
  /** The run's issue number is not one of GitHub's. */
  local: z.literal(true).optional(),
});

export type Conventions = Readonly<z.output<typeof conventionsShape>>;
export type TitleForm = z.output<typeof titles>;
export type Changelog = z.output<typeof changelog>;

/** A commit of the base branch. */
export interface PastCommit {
  readonly message: string;
  /** The author's name. */
  readonly author: string;
  readonly isMerge: boolean;
}

/** How many of the latest commits are read. */
export const historyMax = 100;
