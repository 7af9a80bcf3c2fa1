// The client of the `openai` package, as chat completions and the Responses API both use it.
import OpenAI from "openai";
import { z } from "zod";
import { clientOptions, readJson } from "./fetch.ts";
import type { Access } from "./wire.ts";

export const openClient = (access: Access): OpenAI =>
  new OpenAI({ ...clientOptions(access), organization: null, project: null });

const date = z.string().nullish().catch(null);
/** OpenAI's name for the day, and OpenRouter's. */
const listed = z.object({
  data: z.array(z.object({ id: z.string(), shutdown_date: date, expiration_date: date })),
});

/** It reads the whole list, since many servers have no route for one model. */
export async function listedShutdownDate(client: OpenAI, model: string, signal: AbortSignal) {
  const body = await readJson(await client.models.list({ signal }).asResponse());
  const entry = listed.safeParse(body).data?.data.find(({ id }) => id === model);
  return entry?.shutdown_date ?? entry?.expiration_date ?? null;
}
