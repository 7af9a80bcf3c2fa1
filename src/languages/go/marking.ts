// Markers of coverage in Go.
import { braced, laterBranch, type Marking, statement, withText } from "../marking.ts";

export const marking: Marking = {
  roles: [
    ["type_declaration const_declaration empty_statement label_name", "ignored"],
    ["function_declaration method_declaration func_literal", "function"],
    ["block statement_list labeled_statement", "header"],
    ["expression_case type_case communication_case default_case", "header"],
    // `break` and `continue` need their label directly before these.
    [withText("labeled_statement>*", /^(?:for|switch|select)\b/u), "header"],
    ["statement_list>* labeled_statement>*", statement],
    ["if_statement.alternative", braced],
    [laterBranch(""), { before: "(@ && ", after: ")" }],
  ],
  marker: ({ id, file, helper }) => `${helper}(${id}, "${file}")`,
  declare(text, helper, count, root) {
    const at = root.children.find(({ type }) => type === "package_clause")?.end ?? 0;
    const imports = '; import (quorumAtomic "sync/atomic"; quorumSyscall "syscall")';
    return `${text.slice(0, at)}${imports}${text.slice(at)}
var ${helper}Seen [${count}]uint32

func ${helper}(id int, file string) bool {
  if quorumAtomic.LoadUint32(&${helper}Seen[id]) == 0 {
    quorumSyscall.Mkdir(file, 0700)
    quorumAtomic.StoreUint32(&${helper}Seen[id], 1)
  }
  return true
}
`;
  },
};
