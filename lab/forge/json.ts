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
export function stringify(body: unknown): string {
  try {
    return JSON.stringify(body);
  } catch {
    // A replacer takes several times as long, and few bodies have a bigint.
    return JSON.stringify(body, (_key, value: unknown) =>
      typeof value === "bigint" ? JSON.rawJSON(String(value)) : value,
    );
  }
}
