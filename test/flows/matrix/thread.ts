// The part of a story in which somebody gives commands in a review thread.
import { expect } from "vitest";
import { name } from "../stage.ts";
import { minute, type VirtualStage } from "../virtual.ts";

/** Asks again until Quorum has edited its reply. @param pull one that adds the file `a`. */
export async function askInThread(s: VirtualStage, pull: number): Promise<void> {
  const { admin } = s.forge;
  const comments = [{ path: "a", body: "Why?" }];
  const [thread = 0] = await admin.reviewLines(name, "ann", pull, { comments });
  const replies = async () =>
    (await admin.threads(name, pull))
      .flatMap((one) => one.comments)
      .flatMap(({ by, body }) => (by === "ann" ? [] : body));
  const markersIn = (body: string) => body.match(/quorum:answer \d+/g) ?? [];
  const isEdited = async () => (await replies()).some((body) => markersIn(body).length > 1);
  for (let tries = 0; tries < 15 && !(await isEdited()); tries += 1) {
    await admin.replyInThread(name, "ann", thread, "/quorum ping");
    await s.pass(3 * minute);
  }
  const markers = (await replies()).flatMap(markersIn);
  expect([await isEdited(), markers]).toEqual([true, [...new Set(markers)]]);
}
