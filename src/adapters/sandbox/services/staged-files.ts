// Folders of Quorum's own files that jobs mount. Each is written once for a sandbox.
import { chmodSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeFolders } from "../mirror.ts";

/** By relative path. Every file can be executed; a link's target is a path inside the sandbox. */
export type StagedFiles = Readonly<Record<string, string | Buffer | { readonly link: string }>>;

/** @returns a function that gives the folder of a key, and lists its files only the first time. */
export function openStagedFiles(parent: string) {
  const staged = new Map<string, string>();
  return function stage(key: string, list: () => StagedFiles): string {
    const known = staged.get(key);
    if (known !== undefined) return known;
    const folder = mkdtempSync(join(parent, "files-"));
    chmodSync(folder, 0o755);
    for (const [name, content] of Object.entries(list())) {
      const path = join(folder, name);
      makeFolders(folder, dirname(name));
      if (typeof content === "object" && "link" in content) {
        symlinkSync(content.link, path);
      } else {
        writeFileSync(path, content);
        chmodSync(path, 0o755);
      }
    }
    staged.set(key, folder);
    return folder;
  };
}
