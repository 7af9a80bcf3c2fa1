// Joins the deltas of a streamed chat completion into the message that a plain answer would hold,
// with the fields that only its server knows.
import { z } from "zod";
import { parsedOrText } from "./wire.ts";

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export function joinDeltas(deltas: readonly Fields[]): Fields {
  let message: Fields = {};
  const calls: Fields[] = [];
  for (const { tool_calls: pieces, ...delta } of deltas) {
    message = joinFields(message, delta);
    for (const piece of Array.isArray(pieces) ? pieces.filter(isFields) : [])
      addPiece(calls, piece);
  }
  return { ...message, tool_calls: calls };
}

/** In these texts, two equal pieces both count. In other fields they are one value, repeated. */
const growing = /^(content|refusal|arguments|text|summary|thinking|reasoning(_content|_text)?)$/;

function joinFields(earlier: Fields, later: Fields): Fields {
  const joined = Object.entries(later).map(([key, value]) => [
    key,
    joinValues(key, earlier[key], value),
  ]);
  return { ...earlier, ...Object.fromEntries(joined) };
}

function joinValues(key: string, earlier: unknown, later: unknown): unknown {
  if (typeof earlier === "string" && typeof later === "string")
    return earlier === later && !growing.test(key) ? earlier : earlier + later;
  if (isFields(earlier) && isFields(later)) return joinFields(earlier, later);
  if (!Array.isArray(later)) return later ?? earlier ?? null;
  const items: unknown[] = Array.isArray(earlier) ? [...earlier] : [];
  for (const item of later) {
    const last = items.at(-1);
    if (isFields(last) && isFields(item) && continuesBlock(last, item))
      items[items.length - 1] = joinFields(last, item);
    else items.push(item);
  }
  return items;
}

/** A block of reasoning comes as pieces of text and then a signature, which covers all of them. */
function continuesBlock(block: Fields, piece: Fields): boolean {
  const isSame = (key: string) => (piece[key] ?? block[key]) === (block[key] ?? piece[key]);
  const isOpen = Object.keys(block).some((key) => growing.test(key)) && !block["signature"];
  return isOpen && ["type", "index", "id"].every(isSame);
}

const text = z.string().catch("");
const callPiece = z.object({
  index: z.number().nullable().catch(null),
  id: text,
  function: z.object({ name: text, arguments: text }).catch({ name: "", arguments: "" }),
});

/** Some servers give all calls one index, some give none, and some repeat or leave out the id. */
function addPiece(calls: Fields[], given: Fields): void {
  const piece = callPiece.parse(given);
  const known = calls.map((call) => callPiece.parse(call));
  const candidates = known.filter(({ index }) => piece.index === null || index === piece.index);
  const call = candidates.findLast(({ id }) => id !== "" && id === piece.id) ?? candidates.at(-1);
  if (call === undefined || beginsCall(piece, call)) {
    calls.push(given);
    return;
  }
  const at = known.indexOf(call);
  const joined = joinFields(calls[at] ?? {}, given);
  calls[at] = { ...joined, id: call.id || piece.id };
}

function beginsCall(piece: z.output<typeof callPiece>, call: z.output<typeof callPiece>): boolean {
  const hasNewId = piece.id !== "" && call.id !== "" && piece.id !== call.id;
  const isNamed = piece.function.name !== "";
  const hasArguments = piece.function.arguments.trim() !== "";
  const isComplete = () => isFields(parsedOrText(call.function.arguments));
  return hasNewId ? isNamed || isComplete() : isNamed && hasArguments && isComplete();
}
