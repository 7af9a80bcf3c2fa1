// The test runners of all languages. Every output is offered to each of them.
import { supported } from "../../languages/table.ts";
import type { Runner } from "../../languages/testing.ts";

export const runners: readonly Runner[] = supported.flatMap(({ testing }) => testing.runners);
