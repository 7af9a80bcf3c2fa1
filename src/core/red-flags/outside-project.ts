// A change beyond the project of a monorepo that the run is for.
import { isInFolder } from "../../languages/folder.ts";
import type { RedFlag } from "./flag.ts";

export const outsideProject: RedFlag = {
  id: "outside-project",
  severity: "person",
  minimum: "off",
  rule: "a file outside the folder of the run's project changes",
  explain: "The change reaches outside the project's folder, where its tests may show nothing.",
  raised: ({ path, folder = "" }) => (isInFolder(folder, path) ? null : `it is not in ${folder}`),
};
