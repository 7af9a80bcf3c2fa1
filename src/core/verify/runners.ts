// The test runners of all languages. Every output is offered to each of them.
import { supported } from "../language/table.ts";

export const runners = supported.flatMap(({ testing }) => testing.runners);
