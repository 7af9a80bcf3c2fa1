// Conditional and shared reads and the API version, between the edge and the forge.
import { afterEach, expect, it } from "vitest";
import { name, stage, tearDown } from "../stage.ts";

afterEach(tearDown);

it("an unchanged branch is confirmed with 304, and a moved one is read anew", async () => {
  const { forge, edge, repository, base } = await stage();
  // The webhook about the new installation replaces the token, and with it the tags.
  await forge.admin.settled();
  await edge.drain();
  await repository.head("main");
  const before = forge.admin.requests().length;
  const statuses = () =>
    forge.admin
      .requests()
      .slice(before)
      .flatMap((one) => (one.path.includes("/git/ref/") ? one.status : []));
  const heads = await Promise.all(Array.from({ length: 30 }, () => repository.head("main")));
  expect(new Set(heads)).toEqual(new Set([base]));
  expect(statuses()).toEqual([304]);
  const moved = await forge.admin.pushDirectory(name, { "b.txt": "b" }, "Two");
  expect(await repository.head("main")).toBe(moved);
  expect(statuses()).toEqual([304, 200]);
});

it("every request names the API version, also those of the app itself", async () => {
  const { forge, edge } = await stage();
  await edge.sweep();
  const requests = forge.admin.requests();
  const paths = requests.map((one) => one.path).join(" ");
  expect(paths).toMatch(/access_tokens/);
  expect(paths).toMatch(/\/app\/hook\/deliveries/);
  expect(new Set(requests.map((one) => one.version))).toEqual(new Set(["2022-11-28"]));
});
