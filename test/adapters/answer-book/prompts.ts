// The real desk that whole runs of these tests use: one parser and one index for all of them.
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { openAgents } from "../../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../../src/engine/tree/indexes.ts";

export const syntax = await openSyntax();

export const desk = openAgents(syntax, withoutPauses, ["book"]);
