// Which comments belong to an issue.
import { afterEach, expect, it } from "vitest";
import { readDiscussion } from "../../../../src/adapters/github/trigger/start.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, tokensFor } from "../world.ts";

afterEach(() => nock.cleanAll());

const at = "2026-11-24T12:00:00Z";
const person = (id: number, login: string) => ({ id, login, type: "User" });
const [eve, ann, tom] = [person(1, "eve"), person(2, "ann"), person(3, "tom")];
const said = (user: object | null, body: string, updated = at, created = updated) => ({
  user,
  body,
  created_at: created,
  updated_at: updated,
  author_association: "MEMBER",
});

it("keeps what the author and people with write access said up to the trigger", async () => {
  tokensFor();
  nock(host)
    .get(`${R}/issues/7/comments`)
    .query(true)
    .reply(200, [
      said(eve, "Negative ones too."),
      said(tom, "May only read."),
      said({ ...person(4, "ci[bot]"), type: "Bot" }, "Stale."),
      said(null, "Gone."),
      said(ann, "/quorum run auto\r\n"),
      said(ann, "Yes."),
      said(eve, "Written later.", "2026-11-24T12:00:01Z"),
      said(eve, "Edited later.", "2026-11-24T12:00:01Z", "2026-11-24T11:00:00Z"),
      said(eve, "Edited in the same second.", at, "2026-11-24T11:00:00Z"),
      said(eve, "Edited before.", "2026-11-24T11:59:59Z", "2026-11-24T11:00:00Z"),
      said(ann, "/quorum run\nKeep the name."),
    ])
    .get(`${R}/collaborators/ann/permission`)
    .reply(200, { permission: "write", user: ann })
    .get(`${R}/collaborators/tom/permission`)
    .reply(200, { permission: "read", user: tom });
  expect(await readDiscussion(bench().api, { number: 7, author: eve }, Date.parse(at))).toEqual([
    { by: "eve", body: "Negative ones too." },
    { by: "ann", body: "Yes." },
    { by: "eve", body: "Edited before." },
    { by: "ann", body: "/quorum run\nKeep the name." },
  ]);
});
