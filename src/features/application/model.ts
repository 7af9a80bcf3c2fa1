// Applications: which repositories may be one, what is known of how one starts, and the pictures of
// a change.
import { z } from "zod";
import { memoizeWeakly } from "../../core/kernel.ts";
import { portOf, type Recipe } from "../../core/recipe/recipe.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import { applicationShape, type Application } from "./settings.ts";

const markupEndings = [
  "html? xhtml erb haml slim pug twig j2 jinja2? tmpl tpl gohtml templ hbs ejs njk liquid mustache",
  "php jsp ftlh? heex cshtml razor astro svelte vue [jt]sx",
].join(" ");
const markup = new RegExp(`\\.(?:${markupEndings.replaceAll(" ", "|")})$`, "u");
const besideProduct =
  /(?:^|\/)(?:docs?|documentation|website|examples?|demos?|samples?|bench\w*|playground|vendor)\//u;

/** Whether the product itself has a whole page. Only then is a brief asked about pages. */
export const hasPages = memoizeWeakly((tree: Tree): boolean =>
  [...tree.keys()].some(
    (path) =>
      markup.test(path) &&
      !besideProduct.test(path) &&
      !isTestPath(path, tree) &&
      /<html\b|<body\b|doctype html|^!!!/imu.test(textAt(tree, path) ?? ""),
  ),
);

export const searchShape = z.object({
  /** The digest of the files and settings that it depends on. */
  inputs: z.string(),
  /** It has passed the fixed check. */
  application: applicationShape.exactOptional(),
  /** Why agents see no page. It may quote the setup agent. */
  because: z.string().exactOptional(),
  /** The cause lies in the machine or the budget, so a later run tries again. */
  isPassing: z.literal(true).exactOptional(),
});

/** What a run has found out about its application. Journals store it. */
export type Search = z.output<typeof searchShape>;

/** The project of the jobs in which the application can run. */
export function withApplication(project: SandboxProject, application: Application): SandboxProject {
  const { toolchains, packages = [], services = [], install } = application;
  const tested = project.recipe;
  const others = tested?.services?.filter((one) => !services.map(portOf).includes(portOf(one)));
  const recipe: Recipe = {
    source: "the application's recipe",
    ...tested,
    ...(toolchains && { toolchains: { ...tested?.toolchains, ...toolchains } }),
    ...(packages[0] && { packages: [...new Set([...(tested?.packages ?? []), ...packages])] }),
    ...(services[0] && { services: [...(others ?? []), ...services] }),
    ...(install && { install }),
    hasScenes: true,
  };
  return { ...project, recipe };
}

export interface PictureAddress {
  /** Of the file itself. Relative to the description where that is a file too. */
  readonly image: string;
  /** Where a person who cannot see it in the description can open it. */
  readonly page: string;
}

/** What a description shows of a change. Journals store it. */
export interface Pictures {
  readonly pairs: readonly {
    readonly says: string;
    /** Absent for a page that is new. */
    readonly before?: PictureAddress;
    readonly after: PictureAddress;
    readonly isPhone: boolean;
  }[];
  /** Why there are none. */
  readonly because?: string;
}
