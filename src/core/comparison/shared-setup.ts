// Calls share their setup, except where two of them mean different things by one name.
import { clipText } from "../text/clip.ts";
import { freeNamesIn, statementsOf, type CallWithSetup } from "./pasteable-calls.ts";

const callable =
  /^(?:async )?(?:function|def|class|func|fn)\b|^[^=]*= *(?:async *)?(?:\([^)]*\)|\w+) *=>/u;
/** Unlike an assignment, most languages refuse a second one of these for the same name. */
const declaration =
  /^(?:async |function\b|(?:const|let|var|def|class|func|fn|type|struct) |[\w, ]+:=)/u;

/** The statements that give a name its value, as opposed to those that change the value. */
const definitionsIn = (setup: readonly string[]) =>
  statementsOf(setup.join("\n")).filter(({ text }) => !/^(?:await )?[\w$]+[.[]/u.test(text));

/** The names to which two setups give different meanings. */
export function collidingNames(a: readonly string[], b: readonly string[]): readonly string[] {
  const [first, second] = [definitionsIn(a), definitionsIn(b)];
  const meaningIn = (all: typeof first, name: string) =>
    all.findLast(({ names }) => names.includes(name))?.text;
  return second
    .flatMap(({ names }) => names)
    .filter((name) => ![undefined, meaningIn(second, name)].includes(meaningIn(first, name)));
}

/** Earlier lines without what later ones declare again, and without what was computed from that. */
export function withoutRedeclared(earlier: readonly string[], later: readonly string[]) {
  const declared = definitionsIn(later).filter(({ text }) => declaration.test(text));
  const gone = new Set(declared.flatMap(({ names }) => names));
  const statements = statementsOf(earlier.join("\n"));
  if (!statements.some(({ names }) => names.some((name) => gone.has(name)))) return earlier;
  return statements.flatMap(({ text, names }) => {
    // A function looks its names up only when it is called.
    const needed = callable.test(text) ? names : [...names, ...freeNamesIn(text)];
    if (!needed.some((name) => gone.has(name))) return text.split("\n");
    if (declaration.test(text)) for (const name of names) gone.add(name);
    return [];
  });
}

/** Each statement once. Calls whose helpers collide with earlier ones get a part of their own. */
export function sharedSetupText(calls: readonly CallWithSetup[]): string {
  const parts: { inputs: string[]; setup: string[] }[] = [];
  for (const { input, setup = [] } of calls) {
    if (setup.length === 0) continue;
    const part = parts.find((one) => collidingNames(one.setup, setup).length === 0);
    if (!part) parts.push({ inputs: [input], setup: [...setup] });
    part?.inputs.push(input);
    part?.setup.push(...setup.filter((one) => !part.setup.includes(one)));
  }
  const texts = parts.map(({ inputs, setup }, i) => {
    const named = inputs.map((input) => clipText(input, 80)).join(" and ");
    return [...(i > 0 ? [`Instead, for ${named}:`] : []), ...setup].join("\n");
  });
  return texts.join("\n\n");
}
