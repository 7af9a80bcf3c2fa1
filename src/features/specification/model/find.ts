// Finds the documents that an issue points to, or says why they cannot be used.
import { similarPaths } from "../../../core/context/refs.ts";
import { toBytes } from "../../../core/text/encoding.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { sectionsIn } from "./cut.ts";
import { isDocument, type Pointer } from "./pointers.ts";
import type { Specification } from "./section.ts";

const bytesMax = 5 * 1024 * 1024;
const sectionsMax = 20_000;

/** Null where the pointers turn out to be none. An error is a sentence without a full stop. */
export function specificationIn(
  tree: Tree,
  pointers: readonly Pointer[],
  sectionCharsMax: number,
): Result<Specification | null, string> {
  const found = pointers.map((pointer) => filesOf(tree, pointer));
  const missing = pointers.find(({ isRequired }, i) => isRequired && found[i]?.length === 0);
  if (missing) {
    const nearest = similarPaths(missing.path, tree.keys()).slice(0, 3).join(", ");
    return no(
      `the specification ${missing.path} is not in the repository` +
        `${nearest && ` (nearest: ${nearest})`}. Commit it, or correct the path in the issue`,
    );
  }
  const paths = [...new Set(found.flat())];
  if (paths.length === 0) return ok(null);
  const name = `the specification ${paths[0]}${paths.length > 1 ? " with its other files" : ""}`;
  const advice = "Point to the part that this issue needs";
  const bytes = paths.reduce((sum, path) => sum + toBytes(tree.get(path)?.content ?? "").length, 0);
  if (bytes > bytesMax) {
    return no(`${name} has ${bytes} bytes, and Quorum reads at most 5 MB (${bytesMax}). ${advice}`);
  }
  const sections = sectionsIn(tree, paths, sectionCharsMax);
  if (sections.length > sectionsMax) {
    return no(`${name} has more than ${sectionsMax} sections. ${advice}`);
  }
  const byPath = Map.groupBy(sections, ({ path }) => path);
  for (const path of paths) {
    const fault = faultOf(tree, path, byPath.get(path)?.[0]?.text ?? "");
    if (fault)
      return no(`the specification ${path} is ${fault}. Use a Markdown or plain text file`);
  }
  return sections.length === 0 ? no(`${name} is empty`) : ok({ paths, sections });
}

function faultOf(tree: Tree, path: Path, start: string): string | null {
  if (tree.get(path)?.mode === "120000") return "a symbolic link";
  if (start.startsWith("version https://git-lfs.")) return "stored in Git LFS";
  return !isDocument(path) || start.includes("\0") ? "not text" : null;
}

/** The exact path, else the only one that ends so, whatever its case; a folder's documents. */
function filesOf(tree: Tree, { path, isLink }: Pointer): readonly Path[] {
  const all = [...tree.keys()];
  const parts = path.split("/");
  // A branch name may contain slashes.
  const names = isLink ? parts.slice(1).map((_, i) => parts.slice(i + 1).join("/")) : [path];
  for (const name of names) {
    const exact = all.filter((one) =>
      name.endsWith("/") ? one.startsWith(name) && isDocument(one) : one === name,
    );
    if (exact.length > 0) return exact.toSorted();
  }
  const loose = (one: string): string => `/${one.normalize().toLowerCase()}`;
  const alike = all.filter((one) => loose(one).endsWith(loose(path)));
  return alike.length === 1 ? alike : [];
}
