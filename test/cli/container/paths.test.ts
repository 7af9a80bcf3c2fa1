// The places of the host's files in a container, and their names in its output.
import { expect, it } from "vitest";
import {
  fewestMounts,
  insidePath,
  undecidedLength,
  withHostPaths,
} from "../../../src/cli/container/paths.ts";

it.each([
  ["darwin", "/Users/ann/my work, old", "/quorum-host/Users/ann/my work, old", null],
  ["linux", String.raw`/usr/src/a\b`, String.raw`/quorum-host/usr/src/a\b`, null],
  ["linux", "/C/UNC/a", "/quorum-host/C/UNC/a", null],
  ["win32", String.raw`C:\Users\Änn\a b`, "/quorum-host/C/Users/Änn/a b", "C:/Users/Änn/a b"],
  ["win32", "d:/work/a", "/quorum-host/D/work/a", "D:/work/a"],
  ["win32", String.raw`U:\a`, "/quorum-host/U/a", "U:/a"],
  ["win32", String.raw`\\?\C:\a`, "/quorum-host/C/a", "C:/a"],
  ["win32", String.raw`\\wsl$\Ubuntu\a`, "/quorum-host/UNC/wsl$/Ubuntu/a", "//wsl$/Ubuntu/a"],
  ["win32", String.raw`\\?\UNC\server\share`, "/quorum-host/UNC/server/share", "//server/share"],
])("on %s, %s is %s inside, and is shown as the host knows it", (platform, path, at, shown) => {
  expect(insidePath(path, platform)).toBe(at);
  const json = JSON.stringify({ at, twice: `'${at}' ${at}` });
  const known = shown ?? path;
  for (let cut = 0; cut <= json.length; cut += 1) {
    const decided = cut - undecidedLength(json.slice(0, cut));
    const pieces = [json.slice(0, decided), json.slice(decided)];
    const printed = pieces.map((piece) => withHostPaths(piece, platform)).join("");
    expect(JSON.parse(printed)).toEqual({ at: known, twice: `'${known}' ${known}` });
  }
});

it.each(["Your answer: ", "http://host/a\n", "in src/a.js\r\x1b[2A", ""])(
  "holds nothing of %j back",
  (text) => {
    expect([undecidedLength(text), withHostPaths(text, "win32")]).toEqual([0, text]);
  },
);

/** `+` marks a writable folder, and `=` a file that replaces another. */
const mountOf = (text: string) => {
  const [from = "", at = from] = text.replace("+", "").split("=");
  return { from, at: insidePath(at, "linux"), isWritable: text.startsWith("+") };
};

it.each([
  ["/a/b/.git /a/b /a/b /a/bc", "/a/b /a/bc"],
  ["+/a/b/keep /a", "/a +/a/b/keep"],
  ["/a +/a", "+/a"],
  ["+/a /a/repo /a/repo/x", "+/a /a/repo"],
  ["/tmp/link=/a/.git /a /tmp/other=/a/.git", "/a /tmp/link=/a/.git"],
  ["/ /a", "/"],
])("mounts %s as %s", (wanted, mounted) => {
  const mounts = (texts: string) => texts.split(" ").map(mountOf);
  expect(fewestMounts(mounts(wanted), "linux")).toEqual(mounts(mounted));
});
