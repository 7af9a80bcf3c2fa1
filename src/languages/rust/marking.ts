// Markers of coverage in Rust.
import { braced, laterBranch, type Marking, statement, withText } from "../marking.ts";

export const marking: Marking = {
  roles: [
    ["use_declaration extern_crate_declaration attribute_item inner_attribute_item", "ignored"],
    ["struct_item enum_item type_item macro_definition empty_statement label", "ignored"],
    // The compiler evaluates these, and cannot create files.
    ["const_item static_item const_block type_arguments array_type", "ignored"],
    ["array_expression.length", "token"],
    [withText("function_item", /^(?:pub(?:\([^)]*\))? )?const\b/u), "ignored"],
    ["function_item closure_expression impl_item async_block", "function"],
    ["block match_arm", "header"],
    // An attribute such as `#[cfg(windows)]` would apply to the marker instead.
    [({ previous }) => previous?.type === "attribute_item", "header"],
    ["block>*", statement],
    ["match_arm.value closure_expression.body else_clause>*", braced],
    [laterBranch(""), braced],
  ],
  // The crate is named because a `no_std` library does not see it otherwise.
  marker: ({ file }) =>
    "{ extern crate std as quorum; static RAN: quorum::sync::Once = quorum::sync::Once::new(); " +
    `RAN.call_once(|| { let _made = quorum::fs::create_dir("${file}"); }); }`,
};
