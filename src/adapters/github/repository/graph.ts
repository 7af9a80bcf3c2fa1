// GraphQL requests about one repository, for what the REST API cannot do.
import { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Api } from "../api/request.ts";

export interface Graph {
  /** Reads fields of the repository. `error` is GitHub's message; failures throw OutsideError. */
  read<T>(query: Query<T>): Promise<Result<T, string>>;
  /** Changes a pull request, given by its node id as `$id`; `$head` is a commit. */
  mutate(doing: string, call: string, variables: Target): Promise<Result<null, string>>;
}

interface Query<T> {
  readonly doing: string;
  readonly fields: string;
  /** Strings and integers, which `fields` names as `$name`. */
  readonly variables: Readonly<Record<string, string | number>>;
  readonly shape: z.ZodType<T>;
}

interface Target {
  readonly id: string;
  readonly head?: string;
}

const errors = z.array(z.object({ message: z.string() })).optional();

export function makeGraph(api: Api, url: string): Graph {
  const route = `POST ${url}`;
  return {
    async read({ doing, fields, shape, ...more }) {
      const { owner, name } = api.repository;
      const variables = { owner, name, ...more.variables };
      const declared = Object.entries(variables).map(
        ([key, value]) => `$${key}: ${typeof value === "number" ? "Int" : "String"}!`,
      );
      const selection = `repository(owner: $owner, name: $name) { ${fields} }`;
      const answer = await api.want({
        route,
        readOnly: true,
        phase: "read",
        doing,
        parameters: { query: `query(${declared.join(", ")}) { ${selection} }`, variables },
        shape: z.object({ data: z.object({ repository: shape.nullable() }).nullish(), errors }),
      });
      const found = answer.data?.repository ?? null;
      return found === null ? no(answer.errors?.[0]?.message ?? "no data") : ok(found);
    },
    async mutate(doing, call, variables) {
      const declared = variables.head === undefined ? "$id: ID!" : "$id: ID!, $head: GitObjectID";
      const answer = await api.want({
        route,
        phase: "merge",
        doing,
        parameters: { query: `mutation(${declared}) { ${call} { clientMutationId } }`, variables },
        shape: z.object({ errors }),
      });
      const [error] = answer.errors ?? [];
      return error ? no(error.message) : ok(null);
    },
  };
}
