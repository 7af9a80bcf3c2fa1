// Recognizes a repository in which a new project can start.
import { manifestsIn } from "../../new-packages/model.ts";
import { isProse } from "../../../core/red-flags/paths.ts";
import type { Tree } from "../../../core/tree.ts";

const data = /\.(?:text|pdf|tex|html|png|jpe?g|gif|svg|webp|json|ya?ml|xml|[ct]sv|[ae]?bnf|cff)$/iu;
const housekeeping = /^\.|(?:^|\/)(?:\.[^/]+|[A-Z][A-Z\d._-]+|[Ll]icen[cs]e)$/u;
/** The scripts in such a folder build the documents, and are no part of a program. */
const documentation = /^(?:docs?|documents?|documentation|specs?|specifications?)\//iu;

/** Any unknown kind of file counts as code, which may be in an unsupported language. */
export function hasNoCode(tree: Tree): boolean {
  const isCode = (path: string) => !isProse(path) && !data.test(path) && !housekeeping.test(path);
  return [...[...tree.keys()].filter(isCode), ...manifestsIn(tree)].every((path) =>
    documentation.test(path),
  );
}
