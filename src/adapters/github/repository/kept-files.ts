// Keeps pictures and patches in commits of their own, outside every branch.
import type { Repository } from "../../../engine/ports.ts";
import { pictureFiles } from "../../picture-files.ts";
import { retryError } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { gitUrl } from "./git-protocol.ts";
import { pushCommit, readRefs } from "./git-push.ts";

type Keepers = Required<Pick<Repository, "keepPictures" | "keepPatch">>;

export function makeKeepers(api: Api, apiUrl: string): Keepers {
  const url = gitUrl(apiUrl);
  const home = `${url}/${api.repository.owner}/${api.repository.name}`;
  async function keep(kind: string, name: string, changed: ReadonlyMap<string, string | Buffer>) {
    // With a fixed date, the same files always give the same commit and the same addresses.
    const addition = { parent: null, changed, at: 0 };
    const [ref, what] = [`refs/quorum/${kind}/${name}`, `the ${kind}`];
    const files = kind === "pictures" ? "JPEG files of 600 KB" : "patch files";
    const remedy = `Check that no push rule forbids ${files} under refs/quorum/${kind}/.`;
    const [from = null] = await readRefs(api, url, [ref], what);
    const pushed = await pushCommit(api, url, { ref, what, from, addition, remedy });
    if (!pushed.ok) throw retryError(`While saving ${what}, ${ref} moved.`);
    return pushed.value.commit;
  }
  return {
    async keepPictures(name, pictures) {
      const commit = await keep("pictures", name, pictureFiles(name, pictures));
      return pictures.map((one) => {
        const file = `${commit}/${one.name}`;
        const page = `${home}/blob/${file}`;
        // GitHub's own gh-aw embeds the first form on Enterprise Server, and the second elsewhere.
        const image = apiUrl.endsWith("/api/v3") ? `${home}/raw/${file}` : `${page}?raw=true`;
        return { page, image };
      });
    },
    async keepPatch(name, patch) {
      const commit = await keep("patches", name, new Map([["change.patch", patch]]));
      return `${home}/blob/${commit}/change.patch`;
    },
  };
}
