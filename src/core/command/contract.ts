// The command that sets or removes the contract of a requirement.
import { asClause, writtenContract } from "../../features/contracts/run/edits.ts";
import type { Command } from "./command.ts";
import { prose } from "../report/prose.ts";

const form =
  "it needs the id of a requirement, as in `contract R1`, and then the contract on the lines " +
  "below, or the word `remove`";

const example = `For example:

\`\`\`text
 /quorum contract R1
 function: src/math.js#clamp
 input x: integer -9..9
 input max: integer 0..9
 ensures: result <= max
\`\`\``;

export const contractCommand: Command = {
  verb: "contract",
  usage: "contract <requirement> <contract or remove>",
  needs: "write",
  help: "Sets what must hold for all inputs of a function. The contract spans several lines.",
  multiline: true,
  effect(args, sent) {
    const [head, number] = /^[`*]{0,2}r?(\d{1,4})(?![\w-])[`*]{0,2}[:,]?/iu.exec(args) ?? [];
    const text = args.slice(head?.length).replace(/^[ \t]*\n|^ +/u, "");
    if (head === undefined || text.trim() === "")
      return { kind: "misused", problem: form, instead: example };
    const edit = { kind: "contractEdited", ...sent, requirement: `R${Number(number)}` } as const;
    if (/^`?(?:remove|delete|none)`?[.!]?(?:\n|$)/iu.test(text.trim())) {
      return { kind: "tell", event: { ...edit, contract: null } };
    }
    // Words around a code block are for people.
    const [, block] = text.split(/^ {0,3}```[\w ]*$/mu);
    const read = writtenContract(block?.replace(/^\n/u, "") ?? text);
    return read.ok
      ? { kind: "tell", event: { ...edit, contract: read.value } }
      : { kind: "misused", problem: prose(asClause(read.error), 600), instead: example };
  },
};
