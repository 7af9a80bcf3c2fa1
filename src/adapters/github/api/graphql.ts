// GraphQL reports failures with status 200. Those that REST has too are read as their REST status.
// Source: GitHub docs, "Rate limits and query limits for the GraphQL API".
import { z } from "zod";
import { denialOf } from "./denials.ts";
import type { Failure } from "./errors.ts";

const error = z.object({
  type: z.string().optional(),
  message: z.string(),
  path: z.array(z.unknown()).optional(),
});
const failed = z.object({ errors: z.array(error) });

/** @returns null when there is no error, or only such as the caller has to judge. */
export function graphqlFailure(body: unknown, headers: Failure["headers"]): Failure | null {
  for (const one of failed.safeParse(body).data?.errors ?? []) {
    const status = statusOf(one);
    if (status !== null) return { status, message: one.message, headers, code: "GraphQL" };
  }
  return null;
}

function statusOf({ type = "", message, path = [] }: z.output<typeof error>): number | null {
  if (type.startsWith("RATE_LIMIT") || /rate limit/i.test(message)) return 429;
  if (denialOf({ status: 403, message, headers: {} }) !== null) return 403;
  // A nested field that the app may not read is null, and the rest of the data is there.
  if (/not accessible by integration/i.test(message) && path.length < 2) return 403;
  if (/something went wrong|couldn't respond .* in time/i.test(message)) return 502;
  return null;
}
