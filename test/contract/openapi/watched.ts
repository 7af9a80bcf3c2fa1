// Everything that passes between a client and a forge, held against GitHub's own description.
import { isAttachmentPath } from "../../../lab/forge/attachments.ts";
import type { Forge } from "../../../lab/forge/forge.ts";
import { isGitPath } from "../../../lab/forge/routes/smart-http.ts";
import { quickFetch } from "./quick-fetch.ts";
import { validateWebhook, validatingFetch, validatingRequests } from "./validate.ts";

export interface Contract {
  /** For the client: checks each request and answer, changes neither. */
  readonly fetch: typeof fetch;
  /** What the description has against requests, answers and the forge's webhooks so far. */
  problems(forge: Forge): readonly string[];
}

/** @param trustsForge leaves out responses and webhooks, where other tests check the same ones. */
export function makeContract(trustsForge = false): Contract {
  const problems: string[] = [];
  const watch = trustsForge ? validatingRequests : validatingFetch;
  const validating = watch(quickFetch, (problem) => problems.push(problem));
  return {
    // Git's protocol and attachments are not in the description.
    fetch: (input, init) =>
      [isGitPath, isAttachmentPath].some((is) =>
        is(new URL(input instanceof Request ? input.url : input).pathname),
      )
        ? globalThis.fetch(input, init)
        : validating(input, init),
    problems(forge) {
      const deliveries = trustsForge ? [] : forge.admin.deliveries();
      const webhooks = deliveries.flatMap(({ event, action, body }) => {
        const payload: unknown = JSON.parse(body);
        return validateWebhook(event, action, payload) ?? [];
      });
      return [...new Set([...problems, ...webhooks])];
    },
  };
}
