// Canonical forms of PHP nodes.
import { textOf } from "../declared.ts";
import { inOrder } from "../import-order.ts";
import { isComment, type SyntaxNode } from "../nodes.ts";
import type { Form } from "../rules.ts";
import { braced, digits, named, unwrapped, verbatim } from "../spelling.ts";

/**
 * Text outside the tags is output, and the grammar loses its white space. So a template is keyed
 * verbatim, as is a file that reads its own layout. Adjacent `use` declarations have no order.
 */
const program: Form = (node, write) => {
  const { text } = write;
  if (!text.startsWith("<?php") || /\?>(?!\n?$)|__LINE__|__halt_compiler/i.test(text)) {
    return write.leaf("program", text);
  }
  const parts = node.children.map((child) => ({
    form: write.node(child, node),
    binds: child.type === "namespace_use_declaration" ? [] : null,
  }));
  return `(program ${inOrder(parts.filter(({ form }) => form !== "")).join(" ")})`;
};

/** Both kinds of quotes mean the same around text without escapes and variables. */
const string: Form = (node, write, parent) => {
  const value = /^["']([^\\$]*)["']$/.exec(textOf(node, write.text))?.[1];
  return value === undefined ? verbatim(node, write, parent) : write.leaf("text", value);
};

/** `array(1)` is `[1]`. */
const array: Form = (node, write) =>
  write.plain(node, (child) => (child.named || child.type === "," ? null : ""));

const lowercase: Form = (node, write) =>
  write.leaf(node.type, textOf(node, write.text).toLowerCase());

/** A doc comment with tags, which frameworks read at run time: `@dataProvider`, `@Route`. */
export const isAnnotation = (node: SyntaxNode, text: string): boolean =>
  isComment(node) && /^\/\*\*[^@]*@/.test(textOf(node, text));

/** Applies a form that skips comments only where no annotation would be lost. */
const unlessAnnotated =
  (form: Form): Form =>
  (node, write, parent) =>
    textOf(node, write.text).includes("/**") ? null : form(node, write, parent);

const body = unlessAnnotated(
  braced("compound_statement", new Set(["body"]), ({ type }) =>
    /^(?:expression|return|echo|break|continue)_statement$/.test(type),
  ),
);

/** Elsewhere parentheses can matter: `($a->b)()` calls a property, `$a->b()` a method. */
const parentheses = unlessAnnotated(unwrapped((_, parent) => parent?.type !== "return_statement"));

export const forms: Readonly<Record<string, Form>> = {
  program,
  parenthesized_expression: parentheses,
  if_statement: body,
  else_if_clause: body,
  else_clause: body,
  while_statement: body,
  array_creation_expression: array,
  string,
  encapsed_string: string,
  heredoc: verbatim,
  nowdoc: verbatim,
  shell_command_expression: verbatim,
  integer: digits,
  float: digits,
  boolean: lowercase,
  null: lowercase,
  variable_name: named,
};
