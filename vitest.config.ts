import { delimiter, dirname, join } from "node:path";
import { defineConfig } from "vitest/config";
import { LongestFirst, recorder } from "./scripts/slow-tests/durations.ts";

// Node then strips the types of a file once for all workers, and for the processes that they start.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/compiled");
// Workers grow large, and each process that one starts copies its page table. Huge pages shrink it.
process.env["GLIBC_TUNABLES"] = "glibc.malloc.hugetlb=1";

export default defineConfig({
  test: {
    include: ["test/**/*.test.ts"],
    // A flow over the local GitHub takes seconds of a processor, which it may have to share.
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000 } },
    // Three for two cores: many suites wait for processes that they started.
    maxWorkers: 3,
    // A fourth of the time went into loading the same modules for every file.
    isolate: false,
    // Repositories in tests get the Node on PATH, which must not depend on the machine.
    env: { PATH: `${dirname(process.execPath)}${delimiter}${process.env["PATH"]}` },
    // Node runs the source as it does for users. Vite's runner makes every use of an import a call.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    sequence: { sequencer: LongestFirst },
    ...(process.env["TEST_RECORD"] && { reporters: ["default", recorder] }),
    setupFiles: ["test/setup.ts"],
  },
});
