// How many repositories a sweep asks GitHub about.
import { expect, it } from "vitest";
import { makeRepositoryAddresses } from "../../../src/adapters/github/api/clients.ts";
import { makeLifecycle } from "../../../src/adapters/github/renames-and-lost-access.ts";
import type { RepositoryRef } from "../../../src/core/run/names.ts";

it("checks 50 repositories in a sweep, and all of them in turn", async () => {
  const asked: number[] = [];
  const all = Array.from({ length: 120 }, (_, n) => ({
    repository: { id: 120 - n },
    base: "main",
  }));
  const lifecycle = makeLifecycle({
    places: makeRepositoryAddresses(),
    runs: {
      live: (id?: number) => all.filter((run) => (id ?? run.repository.id) === run.repository.id),
    },
    asApp: {
      locate: async (repository: RepositoryRef) => {
        asked.push(repository.id);
        return { repository, defaultBranch: "main" };
      },
    },
  } as unknown as Parameters<typeof makeLifecycle>[0]);
  await lifecycle.sweep();
  expect(asked).toHaveLength(50);
  await lifecycle.sweep();
  await lifecycle.sweep();
  expect([asked.length, new Set(asked).size]).toEqual([150, 120]);
});
