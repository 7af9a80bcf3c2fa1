// A killed program whose child has left its group before that child's id was read.
import { expect, it } from "vitest";
import { supervise } from "../../../src/adapters/sandbox/supervise.ts";
import { processesWith } from "./host.ts";
import { eventually } from "./opened.ts";

/** Exceeds the output limit, and reports as bubblewrap does once its parent has died of that. */
const late = `
  head -c 34000000 /dev/zero; cat >/dev/null; echo "{ \\"child-pid\\": $$ }" >&3; exec sleep 28.6420`;

it("kills a child that is reported only after the job was ended", async () => {
  const { limit } = await supervise({
    program: "/bin/sh",
    args: ["-c", 'sleep 600 | setsid sh -c "$0"', late],
    env: { PATH: "/usr/bin:/bin" },
    folder: "/",
    files: [],
    reports: true,
    limitMs: 60_000,
    memoryMaxBytes: Infinity,
  });
  expect(limit).toBe("output");
  await eventually(() => expect(processesWith("28.6420")).toEqual([]));
});
