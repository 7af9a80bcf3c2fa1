// What counts as a reference in an issue, in the forms that people paste.
import { describe, expect, it } from "vitest";
import {
  isStorageAddress,
  referencesIn,
  type IssueSite,
} from "../../../src/features/linked-material/model/references.ts";

const site: IssueSite = { origin: "https://github.com", repository: "octo/hello" };
const server: IssueSite = { origin: "https://git.example.com", repository: "octo/hello" };
const id = "0b1c2d3e-0000-4000-8000-123456789abc";
const asset = `https://github.com/user-attachments/assets/${id}`;
const home = "https://github.com/octo/hello";

const found = (text: string, where = site): readonly string[] =>
  referencesIn(text, where).map((one) => {
    switch (one.kind) {
      case "attachment":
        return `attachment ${one.target}`;
      case "thread":
        return `#${one.number}${one.comment ? ` ${one.comment.kind} ${one.comment.id}` : ""}`;
      case "code":
        return [
          ...(one.isOwnRepository ? [] : ["foreign"]),
          one.segments.join("|"),
          `${one.lines?.join("-")}`,
        ].join(" ");
      case "file":
        return `${one.isLinked ? "link" : "word"} ${one.path}`;
      case "elsewhere":
        return `elsewhere ${one.name}`;
    }
  });

describe("an attachment", () => {
  it.each([
    `![Image](${asset})`,
    `![a [nested] text](${asset} "title")`,
    `[![shot](<${asset}>)](#top)`,
    `<img width="640" alt="a > b" src="${asset}" />`,
    `<p align=center>\n<img\n  src='${asset}'>\n</p>`,
    `<details><summary>Shot</summary>\n\n${asset}\n\n</details>`,
    `See ${asset}.`,
    `(see ${asset})`,
    `**${asset}**`,
    `<${asset}>`,
    `见${asset}。谢谢`,
    `| a |\n|---|\n|${asset}|`,
    `> - ![x](${asset})`,
    `![x][shot]\n\n[shot]: ${asset}`,
    `[${asset}](${asset})`,
  ])("is found in %j", (text) => {
    expect(found(text)).toEqual([`attachment ${asset}`]);
  });

  it.each([
    ["https://github.com/user-attachments/files/123/build.log", site],
    ["https://github.com/user-attachments/files/123/log%20(1).txt", site],
    [`${home}/files/123/build.log`, site],
    [`${home}/assets/42/${id}`, site],
    [`https://user-images.githubusercontent.com/42/123-${id}.png`, site],
    [`https://private-user-images.githubusercontent.com/42/123-${id}.png?jwt=a.b.c`, site],
    [`https://git.example.com/user-attachments/assets/${id}`, server],
    [`https://git.example.com/storage/user/5/files/${id}`, server],
    [`https://media.git.example.com/user/5/files/${id}`, server],
    [asset, server],
  ])("may be at %s", (address, where) => {
    expect(found(`[it](${address}) and ${address}`, where)).toEqual(
      Array(2).fill(`attachment ${address}`),
    );
  });

  it.each([
    `https://example.com/user-attachments/assets/${id}`,
    `https://github.com.example.com/user-attachments/assets/${id}`,
    `https://github.com@example.com/user-attachments/assets/${id}`,
    `http://github.com/user-attachments/assets/${id}`,
    `https://github.com:8443/user-attachments/assets/${id}`,
    "https://github.com/user-attachments/files/1/../../../settings",
    "https://camo.githubusercontent.com/abc",
    "file:///home/ann/shot.png",
  ])("is not at %s", (address) => {
    expect(found(`![x](${address})`)).toEqual([`elsewhere ${address}`]);
  });

  it.each([
    ["https://github-production-user-asset-6210df.s3.amazonaws.com/1/2.png?X-Amz=1", true],
    ["https://objects.githubusercontent.com/github-production-repository-file-5c1aeb/1", true],
    ["http://objects.githubusercontent.com/1", false],
    ["https://other.s3.amazonaws.com/1", false],
    ["https://notgithub.com/1", false],
  ])("may be redirected to %s: %s", (address, may) => {
    expect(isStorageAddress(address, site)).toBe(may);
  });
});

it.each([
  ["as in #12, GH-13 and (gh-14).", ["#12", "#13", "#14"]],
  ["Octo/Hello#12, not octo/other#12", ["#12", "elsewhere octo/other#12"]],
  [`${home}/issues/12 ${home}/pull/13/files?w=1#diff-ab`, ["#12", "#13"]],
  ["http://www.github.com/OCTO/hello/issues/12/", ["#12"]],
  [`${home}/issues/12#issuecomment-7`, ["#12 issuecomment 7"]],
  [`${home}/pull/12#discussion_r7 ${home}/pull/12/files#r7`, Array(2).fill("#12 discussion_r 7")],
  [`${home}/pull/12#pullrequestreview-7`, ["#12 pullrequestreview 7"]],
  ["[#5](https://example.com/5)", ["elsewhere https://example.com/5"]],
  ["a#1 &#35;x #1a2b3c #007 \\#3 [top](#4)", []],
  [`${home}/blob/abc1234/src/a.js#L3`, ["abc1234|src|a.js 3-3"]],
  [`${home}/blob/main/a%20b.md?plain=1#L9C2-L3C5`, ["main|a b.md 3-9"]],
  [`${home}/blame/fix/x/app/(shop)/a.js#L3-L4,`, ["fix|x|app|(shop)|a.js 3-4"]],
  [`${home}/blob/main/app/[id]/a.js#L3`, ["main|app|[id]|a.js 3-3"]],
  ["https://raw.githubusercontent.com/octo/hello/main/a.js", ["main|a.js undefined"]],
  ["[here](../blob/main/a.js#L2)", ["main|a.js 2-2"]],
  ["https://github.com/octo/other/blob/main/a.js#L1", ["foreign main|a.js 1-1"]],
  [`${home}/actions/runs/1?token=x`, [`elsewhere ${home}/actions/runs/1`]],
  ["![](./my%20shot.png) [log](<a b.log>)", ["link ./my shot.png", "link a b.log"]],
  ["See crash.log and `logs/b.txt`.", ["word crash.log", "word logs/b.txt"]],
])("reads %j", (text, expected) => {
  expect(found(text)).toEqual(expected);
});

it.each([
  `\`\`\`\n#12 ${asset}\n\`\`\``,
  `Text\n\n    #12 ${asset}`,
  `- item\n  ~~~\n  #12\n  ~~~`,
  `\`#12\` and \`\` ${asset} \`\``,
  `<pre>\n#12\n</pre>`,
  `a <code>#12</code>`,
  `<!-- #12 ${asset} -->`,
  `[](${asset}) <a href="${asset}"></a>`,
  `[unused]: ${asset}`,
])("finds nothing in code, or where the page shows nothing: %j", (text) => {
  expect(found(text)).toEqual([]);
});

it.each(["[", "](", "`a", "`", "<img ", "<pre", "a.", "a/", "https://a/(", "[a]: b\n", "a-"])(
  "gets through the longest issue of nothing but %j",
  (piece) => {
    const text = piece.repeat(65_536 / piece.length);
    expect(found(`#1 ${text}`)[0]).toBe("#1");
  },
);
