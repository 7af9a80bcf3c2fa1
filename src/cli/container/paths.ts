// Where the host's files are in the container, and how their paths are shown to the person again.

/** Output is searched for this, so no other text may contain it. Kept runs depend on it too. */
const root = "/quorum-host";

export interface Mount {
  /** On the host. */
  readonly from: string;
  readonly at: string;
  readonly isWritable?: boolean;
}

/** @param path absolute, as the host writes it. */
export function insidePath(path: string, platform: string): string {
  const plain =
    platform === "win32"
      ? path
          .replaceAll("\\", "/")
          .replace(/^\/\/\?\/(UNC\/)?/u, (_, isShare) => (isShare ? "//" : ""))
          .replace(/^\/\//u, "/UNC/")
          .replace(/^([a-z]):/iu, (_, drive: string) => `/${drive.toUpperCase()}`)
      : path;
  return `${root}${plain}`.replace(/\/$/u, "");
}

/** Windows paths get forward slashes, which JSON, git and every shell there take as they are. */
export function withHostPaths(text: string, platform: string): string {
  if (platform !== "win32") return text.replaceAll(`${root}/`, "/");
  return text
    .replaceAll(`${root}/UNC/`, "//")
    .replace(new RegExp(`${root}/([A-Z])/`, "gu"), "$1:/");
}

/** The length of the unfinished word at the end of some output, if it may be a path. */
export function undecidedLength(text: string): number {
  const start = Math.max(...[" ", "\n", "\r"].map((space) => text.lastIndexOf(space))) + 1;
  return text.includes("/", start) ? text.length - start : 0;
}

/** Leaves out what another mount shows already, and puts folders before what lies in them. */
export function fewestMounts(mounts: readonly Mount[], platform: string): readonly Mount[] {
  const isInPlace = ({ from, at }: Mount) => insidePath(from, platform) === at;
  const kept: Mount[] = [];
  const sorted = mounts.toSorted(
    (a, b) => a.at.length - b.at.length || Number(!a.isWritable) - Number(!b.isWritable),
  );
  for (const mount of sorted) {
    const above = kept.findLast(({ at }) => `${mount.at}/`.startsWith(`${at}/`));
    const isShown = above && isInPlace(mount) && !above.isWritable === !mount.isWritable;
    if (!isShown && above?.at !== mount.at) kept.push(mount);
  }
  return kept;
}
