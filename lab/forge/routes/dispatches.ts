// An event on request. Source: GitHub docs, "Create a repository dispatch event".
import { z } from "zod";
import { writes } from "../access.ts";
import { nothing, writing, type Route } from "../route.ts";

const dispatch = z.object({
  event_type: z.string().min(1).max(100),
  client_payload: z
    .record(z.string(), z.json())
    .refine((one) => Object.keys(one).length <= 10, "No more than 10 properties are allowed")
    .optional(),
});

export const dispatchRoutes: readonly Route[] = [
  writing("POST /repos/{owner}/{repo}/dispatches", writes("contents"), dispatch, (doing) => {
    const { world, repository, actor, input } = doing;
    const { event_type: action, client_payload = null } = input;
    const payload = { branch: repository.defaultBranch, client_payload };
    world.emit({ name: "repository_dispatch", action, repository, actor, payload, only: null });
    return nothing;
  }),
];
