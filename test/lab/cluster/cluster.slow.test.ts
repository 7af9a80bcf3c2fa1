// A small cluster of real processes through a kill, a crash of the database and a partition.
import { expect, it } from "vitest";
import { hasPostgres, needsPostgres } from "../../adapters/postgres/stage.ts";
import { inProcess } from "../../cli/in-process.ts";
import { quorum } from "../../cli/quorum.ts";

it.runIf(hasPostgres)(
  `loses nothing and does nothing twice${needsPostgres}`,
  { timeout: 400_000 },
  async () => {
    const faults = ["--kills", "4", "--restarts", "1", "--partition"];
    const small = ["--workers", "3", "--runs", "4", "--quiet", "3", "--latency", "0.5"];
    const { out, err } = await quorum(["cluster", ...faults, ...small]);
    for (const fault of ["4 × kill", "1 × restart", "1 × partition", "1 × freeze"]) {
      expect(out, err).toContain(fault);
    }
    expect(err).toContain("4 of 4 runs over");
    // How soon work goes on depends on the machine's load.
    expect(err.split("\n").filter((line) => /^(?!slow)\w+: /u.test(line))).toEqual([]);
  },
);

it("refuses to kill the only worker", async () => {
  const { code, err } = await inProcess(["cluster", "--workers", "1", "--kills", "1"]);
  expect([code, err]).toEqual([2, expect.stringContaining("at least 2 workers")]);
});
