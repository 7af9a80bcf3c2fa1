// Reads a few small files of one folder, in the repository or in its account's `.github`.
import { z } from "zod";
import { configBytesMax } from "../../../core/config/parse.ts";
import { sharedRepository } from "../../../core/config/shared.ts";
import type { Entry } from "../../../core/tree.ts";
import type { Api } from "../api/request.ts";
import type { Phase } from "../api/tokens.ts";
import { settingsStem } from "../../../core/config/misplaced.ts";

interface Source {
  readonly phase: Phase;
  readonly parameters: { readonly repo?: string; readonly ref?: string };
}

/** Each costs a request. */
const similarMax = 3;

const item = z.object({ path: z.string(), type: z.string(), sha: z.string(), size: z.number() });
/** A file at the top has no folder to list. It is asked for itself, and shown as one object. */
const folder = z.union([z.array(item), item.transform((one) => [one])]);
const blob = z.object({ content: z.string() }).transform((b) => Buffer.from(b.content, "base64"));

/**
 * Those of the files that exist, and a few beside them with the same `settingsStem`. One above the
 * size of a settings file is not downloaded, and only its length tells of it. Throws OutsideError
 * when GitHub fails.
 */
export async function readFiles(
  api: Api,
  paths: readonly string[],
  { phase, parameters }: Source,
): Promise<ReadonlyMap<string, Entry>> {
  const call = { phase, doing: `reading ${paths[0] ?? ""}` };
  const listed = await api.call({
    ...call,
    route: "GET /repos/{owner}/{repo}/contents/{path}",
    parameters: { ...parameters, path: paths[0]?.replace(/\/[^/]*$/, "") },
    shape: folder,
    expected: [403, 404],
  });
  const files = new Map<string, Entry>();
  const all = listed.ok ? listed.value.filter(({ type }) => type !== "dir") : [];
  const stems = new Set(paths.map(settingsStem));
  const exact = all.filter(({ path }) => paths.includes(path));
  const similar = all.filter((one) => !exact.includes(one) && stems.has(settingsStem(one.path)));
  for (const { path, type, sha, size } of [...exact, ...similar.slice(0, similarMax)]) {
    const content =
      size > configBytesMax
        ? new Uint8Array(configBytesMax + 1)
        : await api.want({
            ...call,
            route: "GET /repos/{owner}/{repo}/git/blobs/{file_sha}",
            parameters: { repo: parameters.repo ?? api.repository.name, file_sha: sha },
            shape: blob,
          });
    files.set(path, { mode: type === "symlink" ? "120000" : "100644", content });
  }
  return files;
}

/** Any token can read a public repository; a private one needs the app installed on it. */
export async function sharedFiles(api: Api, paths: readonly string[]) {
  const parameters = { repo: sharedRepository };
  const found = await readFiles(api, paths, { phase: "read", parameters });
  if (found.size > 0 || !(await api.isPermitted("shared"))) return found;
  return await readFiles(api, paths, { phase: "shared", parameters });
}
