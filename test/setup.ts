// Before every file, also where one process runs many: offline, seeded, and held to the contract.
import { spawnSync } from "node:child_process";
import * as fc from "fast-check";
import { afterAll, afterEach, beforeEach, expect } from "vitest";
import { layersOf, type Tree } from "../src/core/tree.ts";
import { takeObjections } from "./contract/objections.ts";
import "./loopback-only.ts";
import { nock } from "./nock.ts";
import { offline } from "./offline.ts";

afterAll(() => nock.restore());

/** Processes that tests start must stay offline too. */
Object.assign(process.env, offline);
/** They are small, so the huge pages of vitest.config.ts would slow them down. */
delete process.env["GLIBC_TUNABLES"];

/** A property that fails fails again. */
fc.configureGlobal({ seed: 251109030 });

/** A changed tree equals the Map with the same files. Testers outlive a file, so add it once. */
const treesEqual = Symbol.for("quorum.test.treesEqual");
if (!(treesEqual in globalThis)) {
  Object.assign(globalThis, { [treesEqual]: true });
  expect.addEqualityTesters([
    function (a: unknown, b: unknown, testers) {
      const [one, other] = [a, b].map((x) =>
        x && layersOf(x as Tree).base !== x ? new Map(x as Tree) : x,
      );
      return one === a && other === b ? undefined : this.equals(one, other, testers);
    },
  ]);
}

/** A test that runs out of time may never do so again, so it says what it was waiting for. */
beforeEach(({ signal }) => {
  signal.addEventListener("abort", () => {
    const columns = ["-o", "pid,stat,etimes,wchan:20,args", "--ppid", String(process.pid)];
    const { stdout } = spawnSync("ps", columns, { encoding: "utf8" });
    console.error(`Still waiting for: ${process.getActiveResourcesInfo().join(", ")}\n${stdout}`);
  });
});

afterEach(() => {
  expect(takeObjections()).toEqual([]);
});
