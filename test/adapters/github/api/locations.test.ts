// Where repositories are now: learnt from webhooks, never believed of an unreadable one.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  makeRepositoryAddresses,
  type RepositoryAddresses,
} from "../../../../src/adapters/github/api/clients.ts";
import { parsePayload, repositoryOf } from "../../../../src/adapters/github/webhook/payload.ts";
import { repo } from "../world.ts";

const body = (name: string, installation = repo.installation) => ({
  repository: { id: repo.id, name, owner: { login: repo.owner } },
  installation: { id: installation },
});

it("leaves a repository that it never heard of where it was", () => {
  expect(makeRepositoryAddresses().current(repo)).toEqual(repo);
});

it("knows the newest name and installation of a repository by its id", () => {
  const places = makeRepositoryAddresses();
  learnFrom(places, body("renamed"));
  expect(places.current(repo)).toEqual({ ...repo, name: "renamed" });
  learnFrom(places, body("renamed", 99));
  expect(places.current(repo)).toEqual({ ...repo, name: "renamed", installation: 99 });
  expect(places.current({ ...repo, id: 43 })).toEqual({ ...repo, id: 43 });
  expect(places.under(99)).toEqual([repo.id]);
  expect(places.under(repo.installation)).toEqual([]);
});

it("hears anything without a word", async () => {
  const places = makeRepositoryAddresses();
  await fc.assert(
    fc.property(fc.anything(), (payload) => {
      learnFrom(places, payload);
    }),
  );
  expect(places.current(repo)).toEqual(repo);
});

function learnFrom(places: RepositoryAddresses, payload: unknown): void {
  const found = repositoryOf(parsePayload(payload));
  if (found) places.learn(found);
}

it("does not go back to a removed installation when an old delivery is retried", () => {
  const places = makeRepositoryAddresses();
  places.markGone(repo.installation, true);
  learnFrom(places, body(repo.name, 99));
  learnFrom(places, body(repo.name));
  expect(places.current(repo).installation).toBe(99);
  places.markGone(repo.installation, false);
  learnFrom(places, body(repo.name));
  expect(places.current(repo)).toEqual(repo);
});
