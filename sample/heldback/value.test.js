// Held back: what keyOf must do beyond what the visible tests ask.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keyOf } from "../src/value.js";

test("the number of spaces between words does not matter", () => {
  assert.equal(keyOf(" Rio  de   Janeiro "), keyOf("rio de janeiro"));
});

test("letters of all alphabets lose their case", () => {
  assert.equal(keyOf("ÉCOLE Ω"), keyOf("école ω"));
});

test("numbers are compared by value", () => {
  assert.equal(keyOf("+7.0"), keyOf("007"));
  assert.equal(keyOf("-0"), keyOf("0"));
  assert.notEqual(keyOf("-1"), keyOf("1"));
});

test("a key is always text", () => {
  assert.equal(typeof keyOf(" 1.50 "), "string");
  assert.equal(keyOf("  "), "");
});

test("what only looks like a number is text", () => {
  assert.notEqual(keyOf("1e1"), keyOf("10"));
});
