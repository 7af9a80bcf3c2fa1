// JSON as the forge sends it.

export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;

export interface JsonObject {
  readonly [key: string]: Json;
}

declare global {
  interface JSON {
    /** In Node since version 21; TypeScript's libraries do not declare it. */
    rawJSON(text: string): unknown;
  }
}

/** JSON text in which a bigint is a bare number with all its digits. */
export const stringify = (body: unknown): string =>
  JSON.stringify(body, (_key, value: unknown) =>
    typeof value === "bigint" ? JSON.rawJSON(String(value)) : value,
  );
