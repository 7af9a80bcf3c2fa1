// Submodules are downloaded by real git in the sandbox, from a GitHub on loopback.
import { describe, expect, it } from "vitest";
import type { Entry } from "../../../../src/core/tree.ts";
import { file, job, treeOf } from "../job.ts";
import { finished, isolates, needsBubblewrap } from "../opened.ts";
import { credentials, github } from "./github.ts";
import { token } from "./registry.ts";

const gitmodules = (urls: Readonly<Record<string, string>>): string =>
  Object.entries(urls)
    .map(([path, url]) => `[submodule "${path}"]\n\tpath = ${path}\n\turl = ${url}\n`)
    .join("");
const link = (commit: string): Entry => file(commit, "160000");

describe.runIf(isolates)(`a submodule${needsBubblewrap}`, () => {
  it("is in every job at its commit, with those inside it, and is downloaded once", async () => {
    const { publish, prepared, requests } = await github();
    const deep = publish("ann/deep", { empty: "", "z z": "deep\n" });
    const files = {
      ".gitattributes": "a export-ignore",
      ".gitmodules": gitmodules({ deep: "../deep.git" }),
      a: "pinned\n",
    };
    const data = publish("ann/data", files, { deep });
    publish("ann/data", { a: "newer\n" });
    const base = {
      ".gitmodules": gitmodules({
        "tests/data": "git@github.com:ann/old-data.git",
        own: "../own",
      }),
      "tests/data": link(data),
      own: link(publish("octo/own", { b: "own\n" })),
    };
    const { output, lines, warnings } = await prepared(base);
    expect(warnings).toEqual([]);
    expect(lines).toContain(
      `submodule: own from https://github.com/octo/own at ${base.own.content.slice(0, 7).toString()}`,
    );
    const show = "cat tests/data/a tests/data/deep/* own/b; git status --short";
    expect(await output(show)).toBe("pinned\ndeep\nown\n");
    expect(requests.filter(({ headers }) => headers.authorization)).toEqual([]);
    const count = requests.length;
    expect(await (await prepared(base)).output("cat own/b")).toBe("own\n");
    expect(requests).toHaveLength(count);
  });

  it("is in a workspace, and never among its changes", async () => {
    const { publish, prepared } = await github();
    const { sandbox, project } = await prepared({
      ".gitmodules": gitmodules({ data: "https://github.com/ann/data" }),
      data: link(publish("ann/data", { a: "pinned\n" })),
    });
    const { tree } = project.base;
    const run = async (command: string) =>
      finished(
        await sandbox.run(job(command, { project, tree, workspace: { name: "w", start: tree } })),
      );
    const { output, files } = await run("cat data/a; echo 2 | tee data/a data/b >code");
    expect(output).toBe("pinned\n");
    expect(files?.changes.map(({ path }) => path)).toEqual(["code"]);
    expect(files?.leftOut.map(({ path }) => path)).toEqual(["data/a", "data/b"]);
    expect((await run("cat data/a")).output).toBe("pinned\n");
  });

  it("comes from where the base says, whatever a change or its manifests name", async () => {
    const { publish, prepared, asked } = await github();
    const { sandbox, project, output } = await prepared({
      ".gitmodules": gitmodules({ data: "https://github.com/ann/data" }),
      data: link(publish("ann/data", { a: "pinned\n" })),
    });
    const other = link(publish("eve/other", { a: "other\n" }));
    const url = "https://github.com/eve/other";
    const changed = {
      ".gitmodules": gitmodules({ data: url, more: url }),
      data: other,
      more: other,
    };
    expect(await output("cat */a", changed)).toBe("pinned\n");
    const tree = treeOf({ ...changed, data: link(publish("ann/data", { a: "raised\n" })) });
    const checked = job("cat */a", { tree, project: { ...project, manifests: tree } });
    expect(finished(await sandbox.run(checked)).output).toBe("raised\n");
    expect(asked()).not.toContain("eve");
  });

  it("is taken from a local checkout that has it, which may lack one inside it", async () => {
    const { publish, prepared, asked } = await github();
    const deep = link(publish("ann/deep", { b: "deep\n" }));
    const submodule = treeOf({
      a: "local\n",
      ".gitmodules": gitmodules({ deep: "../deep" }),
      deep,
    });
    const { output } = await prepared({
      ".gitmodules": gitmodules({ data: "https://github.com/ann/data" }),
      data: { ...link("1".repeat(40)), submodule },
    });
    expect(await output("cat data/a data/deep/b")).toBe("local\ndeep\n");
    expect(asked()).not.toContain("ann/data");
  });

  it("that cannot be had is named with what helps, and stops no job", async () => {
    const { publish, prepared, settings, asked } = await github();
    const base = {
      ".gitmodules": `${gitmodules({
        elsewhere: "https://localhost/ann/data.git",
        folder: "/srv/data",
        secret: "https://github.com/ann/secret",
        unwanted: "https://github.com/ann/unwanted",
      })}\tupdate = none\n`,
      elsewhere: link("1".repeat(40)),
      folder: link("2".repeat(40)),
      secret: link(publish("ann/secret", { a: "private\n" })),
      unwanted: link("3".repeat(40)),
    };
    const { output, warnings } = await prepared(base);
    expect(warnings).toEqual([
      expect.stringMatching(/elsewhere from .+ add `- url: https:\/\/localhost\/ann\/data`/u),
      expect.stringMatching(/folder is empty.+full URL/u),
      expect.stringMatching(/secret from .+ needs credentials in QUORUM_REGISTRIES_PATH/u),
    ]);
    expect(await output("echo */*")).toBe("*/*\n");
    expect(asked()).not.toMatch(/localhost|unwanted/u);

    const install = settings([{ url: "https://github.com/ann/secret", ...credentials }]);
    const allowed = await prepared(base, { install });
    expect(await allowed.output(`cat secret/a; grep -rs ${token} /w ~`)).toBe("private\n");
  });

  it("is not downloaded while public registries are off", async () => {
    const { publish, prepared, settings, requests } = await github();
    const base = {
      ".gitmodules": gitmodules({ data: "https://github.com/ann/data" }),
      data: link(publish("ann/data", { a: "" })),
    };
    const install = settings([], { QUORUM_PUBLIC_REGISTRIES: "0" });
    expect((await prepared(base, { install })).warnings.join()).toContain("QUORUM_REGISTRIES_PATH");
    expect(requests).toEqual([]);
  });

  it.each([
    [{ downloads: 1, files: 9, bytes: 99 }, /only 1 submodules/u],
    [{ downloads: 9, files: 3, bytes: 99 }, /may have 3 files/u],
    [{ downloads: 9, files: 9, bytes: 7 }, /may have 9 files and 1 MiB/u],
  ])("stays empty beyond the limits %j", async (submoduleLimits, message) => {
    const { publish, prepared } = await github();
    const data = link(publish("ann/data", { a: "1\n", b: "2\n" }));
    const url = "https://github.com/ann/data";
    const base = { ".gitmodules": gitmodules({ one: url, two: url }), one: data, two: data };
    const { output, warnings } = await prepared(base, { submoduleLimits });
    expect(warnings).toEqual([expect.stringMatching(message)]);
    expect(await output("echo */*")).toBe("one/a one/b\n");
  });
});
