// Checks a GraphQL request and its response against GitHub's own schema.
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { buildSchema, executeSync, parse, validate, type GraphQLSchema } from "graphql";
import { z } from "zod";
import { memoizeByText } from "../../../src/core/kernel.ts";

const file = new URL(
  "../../../node_modules/@octokit/graphql-schema/schema.graphql",
  import.meta.url,
);
let built: GraphQLSchema | undefined;
const schema = () => (built ??= buildSchema(readFileSync(file, "utf8"), { assumeValid: true }));

const documentOf = memoizeByText((query) => parse(query));
const errorsIn = memoizeByText((query) => validate(schema(), documentOf(query)));

const sent = z.strictObject({ query: z.string(), variables: z.record(z.string(), z.unknown()) });

/** Runs the operation on the response's own data, which finds wrong types and missing fields. */
function replay({ query, variables }: z.output<typeof sent>, data: unknown) {
  return executeSync({
    schema: schema(),
    document: documentOf(query),
    variableValues: variables,
    rootValue: data,
    // A response has each field under its alias.
    fieldResolver: (source: Record<string, unknown>, _args, _context, { path }) => source[path.key],
  });
}

/** What GitHub's schema has against a request to /graphql; empty when nothing. */
export function checkOperation(body: unknown): readonly string[] {
  const read = sent.safeParse(body).data;
  if (!read) return ["/graphql: no query with variables"];
  const invalid = errorsIn(read.query);
  const errors = invalid.length > 0 ? invalid : (replay(read, {}).errors ?? []);
  return errors.map(({ message }) => message);
}

const answered = z.union([
  z.object({ errors: z.array(z.object({ message: z.string() })).min(1) }),
  z.strictObject({ data: z.record(z.string(), z.unknown()) }),
]);

/** What the schema has against the response: it holds exactly the fields that were asked for. */
export function checkOperationAnswer(body: unknown, answer: unknown): readonly string[] {
  const read = answered.safeParse(answer).data;
  if (!read) return ["/graphql: an answer with neither data nor errors"];
  if ("errors" in read) return [];
  const wanted = JSON.stringify(replay(sent.parse(body), read.data).data);
  const fits = isDeepStrictEqual(JSON.parse(wanted), read.data);
  return fits ? [] : [`/graphql: answered ${JSON.stringify(read.data)}, not ${wanted}`];
}
