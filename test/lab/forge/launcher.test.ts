// A program that a waiting shell starts gets and gives the same bytes as one that Node starts.
import { tmpdir } from "node:os";
import { expect, it } from "vitest";
import { launch } from "../../../lab/forge/launcher.ts";

const plain = { cwd: tmpdir(), env: { PATH: "/usr/bin:/bin" }, input: "" };

it.each(["", "it's", "a\nb\n", '$HOME `echo a` "\\" * ; %s', "größer"])(
  "passes %j as it is, in an argument and in a variable",
  async (word) => {
    const given = { ...plain, env: { ...plain.env, WORD: word } };
    expect(String((await launch(["printf", "%s", word], given)).out)).toBe(word);
    expect(String((await launch(["printenv", "WORD"], given)).out)).toBe(`${word}\n`);
    expect((await launch(["printenv", "WORD"], plain)).code).toBe(1);
  },
);

it("keeps apart the bytes of many programs at once", async () => {
  const inputs = Array.from({ length: 12 }, (_, n) => Buffer.alloc(n * 50_000, `${n}\0ä\n`));
  const runs = await Promise.all(inputs.map((input) => launch(["cat"], { ...plain, input })));
  expect(inputs.filter((input, n) => !runs[n]?.out.equals(input))).toEqual([]);
});

it("tells the exit code and the errors of a program that reads no input", async () => {
  const run = await launch(["sh", "-c", "printf no >&2; exit 3"], { ...plain, input: "unread" });
  expect(run).toEqual({ code: 3, out: Buffer.alloc(0), err: "no" });
});

it("rejects what cannot be started, and goes on after the end of a shell", async () => {
  await expect(launch(["/no-such-path"], plain)).rejects.toThrow("no-such-path");
  await expect(launch(["true"], { ...plain, cwd: "/no-such-path" })).rejects.toThrow(
    "no-such-path",
  );
  await expect(launch(["true", "a\0b"], plain)).rejects.toThrow("zero byte");
  await expect(launch(["sh", "-c", "kill $PPID"], plain)).rejects.toThrow("has ended");
  expect((await launch(["true"], plain)).code).toBe(0);
});

it("outlasts an interrupt", async () => {
  expect((await launch(["sh", "-c", "kill -INT $PPID $$"], plain)).code).toBe(130);
});
