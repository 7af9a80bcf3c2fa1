// Keeps the pictures of a description in a commit of their own, outside every branch.
import type { Repository } from "../../../engine/ports.ts";
import { pictureFiles } from "../../picture-files.ts";
import { retryError } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { gitUrl } from "./git-protocol.ts";
import { pushCommit, readRefs } from "./git-push.ts";

const what = "the pictures";
const remedy = "Check that no push rule forbids JPEG files of 600 KB under refs/quorum/pictures/.";

export function makePictureKeeper(api: Api, apiUrl: string): Required<Repository>["keepPictures"] {
  const url = gitUrl(apiUrl);
  return async (name, pictures) => {
    // With a fixed date, the same pictures always give the same commit and the same addresses.
    const addition = { parent: null, changed: pictureFiles(name, pictures), at: 0 };
    const ref = `refs/quorum/pictures/${name}`;
    const [from = null] = await readRefs(api, url, [ref], what);
    const pushed = await pushCommit(api, url, { ref, what, from, addition, remedy });
    if (!pushed.ok) throw retryError(`While saving ${what}, ${ref} moved.`);
    const home = `${url}/${api.repository.owner}/${api.repository.name}`;
    return pictures.map((one) => {
      const file = `${pushed.value.commit}/${one.name}`;
      const page = `${home}/blob/${file}`;
      // GitHub's own gh-aw embeds the first form on Enterprise Server, and the second elsewhere.
      const image = apiUrl.endsWith("/api/v3") ? `${home}/raw/${file}` : `${page}?raw=true`;
      return { page, image };
    });
  };
}
