# The answer book of `demo --series`: one feature for issue.md. Its solution has a fault that passes
# its tests and its examiner, and is too large for one commit. Every seed draws the same answers.
# No language model is asked when it runs. The format: sample/answer-book.md.
book: 3
about: Queries for the sample library

odds: { right: 1, wrong: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 }
choice: { right: 1, other: 0, none: 0 }

brief:
  right:
    - text: |
        kind: change
        unit: Pick rows with a query
        does: Add query(table, text), which splits the text into tokens, parses them and filters the rows.
        lines: 250
        files: src/tokens.js, src/parse.js, src/pattern.js, src/query.js, src/index.js, README.md
        context: src/table.js, src/value.js
        tests: test/tokens.test.js, test/parse.test.js, test/pattern.test.js, test/query.test.js
        must: query gives the rows that meet a condition which is written as text.
        quote: a filter cannot come from a command line or a settings file
        must: A mistake in a query is a SyntaxError with its position.
        quote: A mistake is a `SyntaxError` that names its position

description: |
  `query(table, text)` picks rows by a condition that is written as text, so a filter
  can now come from a command line or a settings file. Cells compare as in `sortBy`.

  row: query(trips, 'days > 9 or city like "R*"').rows
  row: query(trips, "days >")

  ### For the review

  The text becomes tokens, then a tree, then a filter. Look closest at `readCondition`
  in `src/parse.js`, where the `and` of a range must not end the condition.

units:
  - unit: Pick rows with a query
    commits: |
      commit: Split a query into tokens
      why: Quotes, keywords and positions are settled here, so that the parser sees no characters.
      lines: src/tokens.js, test/tokens.test.js
      commit: Parse a query into a tree
      why: One function reads each rule of the grammar. A mistake names what was expected, and where.
      lines: src/parse.js, test/parse.test.js
      commit: Pick the rows that meet a query
      why: `query` looks up its columns before it reads a row, so that a wrong name always fails.
      lines: src/pattern.js, src/query.js, src/index.js, test/pattern.test.js, test/query.test.js, README.md
    scripts:
      - |
        import { makeTable, query } from "./src/index.js";
        const trips = makeTable(["city", "days"], [["Oslo", "10"], ["Rome", "2"], ["Bern", "1"]]);
        show(() => query(trips, 'days > 9 or city like "R*"').rows);
        show(() => query(trips, "days >"));
        show(() => query(trips, "days between 2 and 10").rows);
        show(() => query(trips, 'city contains "oslo"').rows);
    results:
      query(trips, "days between 2 and 10").rows: '[["Oslo", "10"], ["Rome", "2"]]'
    decisions:
      - says: "`contains` tells upper from lower case."
        call: query(trips, 'city contains "oslo"').rows
        or: It ignores case.
        overruled: |
          summary: In a query, `contains` ignores case.
          commit: Ignore case in `contains`
          @@ src/query.js
          <<<<<<< old
          cell.includes(part)
          =======
          cell.toLowerCase().includes(part.toLowerCase())
          >>>>>>> new
          @@ README.md
          <<<<<<< old
          | a part of a cell |
          =======
          | a part of a cell, in any case |
          >>>>>>> new
          @@ test/query.test.js append
          ```

          test("contains ignores case", () => {
            assert.equal(names('city contains "oSLO"'), "Ada");
          });
          ```
    code:
      odds: { right: 0, wrong: 1 }
      retry: { right: 1 }
      right:
        - text: |
            summary: Rows could only be picked by a function. `query` picks them by a condition that is written as text.
            @@ src/tokens.js new
            ```
            // The words and signs of a query.

            /**
             * @typedef {object} Token
             * @property {"number" | "text" | "name" | "keyword" | "sign" | "end"} kind
             * @property {string} value without its quotes; a keyword is in lower case
             * @property {number} position of its first character, from 1
             */

            const keywords = new Set(["and", "between", "blank", "contains", "in", "is", "like", "not", "or"]);

            const patterns = [
              ["space", /\s+/y],
              ["number", /[+-]?\d+(\.\d+)?/y],
              ["word", /[\p{L}_][\p{L}\d_]*/uy],
              ["text", /"([^"]|"")*"(?!")/y],
              ["name", /`([^`]|``)*`(?!`)/y],
              ["sign", /<=|>=|!=|[=<>(),]/y],
            ];

            /** The error for a mistake in a query. */
            export function mistake(what, position) {
              return new SyntaxError(`${what} at position ${position}`);
            }

            /**
             * Splits a query into tokens, of which the last has the kind "end".
             * @returns {Token[]}
             * @throws {SyntaxError} at a character that starts no token
             */
            export function tokensOf(text) {
              const tokens = [];
              let at = 0;
              while (at < text.length) {
                const { kind, written } = matchAt(text, at);
                if (kind !== "space") tokens.push({ ...meaningOf(kind, written), position: at + 1 });
                at += written.length;
              }
              return [...tokens, { kind: "end", value: "", position: at + 1 }];
            }

            function matchAt(text, at) {
              for (const [kind, pattern] of patterns) {
                pattern.lastIndex = at;
                const found = pattern.exec(text);
                if (found) return { kind, written: found[0] };
              }
              const isQuote = text[at] === '"' || text[at] === "`";
              throw mistake(isQuote ? `unclosed ${text[at]}` : `unexpected ${text[at]}`, at + 1);
            }

            function meaningOf(kind, written) {
              if (kind === "text" || kind === "name") {
                const quote = written[0];
                return { kind, value: written.slice(1, -1).replaceAll(quote + quote, quote) };
              }
              if (kind !== "word") return { kind, value: written };
              const lower = written.toLowerCase();
              return keywords.has(lower) ? { kind: "keyword", value: lower } : { kind: "name", value: written };
            }
            ```
            @@ src/parse.js new
            ```
            // From the text of a query to its tree. Each function reads one rule:
            //
            //   either    = both { "or" both }
            //   both      = negation { "and" negation }
            //   negation  = "not" negation | "(" either ")" | condition
            //   condition = value ( ( comparison | "contains" | "like" ) value | "in" list
            //                     | "between" value "and" value | "is" "blank" )
            //   list      = "(" value { "," value } ")"
            import { mistake, tokensOf } from "./tokens.js";

            /**
             * @typedef {{ column: string } | { cell: string }} Value
             * @typedef {{ operator: "and" | "or" | "not", parts: Condition[] }
             *   | { operator: string, values: Value[] }} Condition
             */

            const comparisons = ["=", "!=", "<", "<=", ">", ">=", "contains", "like"];

            /**
             * Reads a query.
             * @returns {Condition}
             * @throws {SyntaxError} with what was expected, and where
             */
            export function parseQuery(text) {
              const tokens = tokensOf(text);
              const condition = readEither(tokens);
              if (tokens[0].kind !== "end") throw expected("the end", tokens);
              return condition;
            }

            function readEither(tokens) {
              const parts = [readBoth(tokens)];
              while (take(tokens, "or")) parts.push(readBoth(tokens));
              return parts.length === 1 ? parts[0] : { operator: "or", parts };
            }

            function readBoth(tokens) {
              const parts = [readNegation(tokens)];
              while (take(tokens, "and")) parts.push(readNegation(tokens));
              return parts.length === 1 ? parts[0] : { operator: "and", parts };
            }

            function readNegation(tokens) {
              if (take(tokens, "not")) return { operator: "not", parts: [readNegation(tokens)] };
              if (!take(tokens, "(")) return readCondition(tokens);
              const inner = readEither(tokens);
              demand(tokens, ")");
              return inner;
            }

            function readCondition(tokens) {
              const left = readValue(tokens);
              const operator = comparisons.find((one) => take(tokens, one));
              if (operator) return { operator, values: [left, readValue(tokens)] };
              if (take(tokens, "in")) return { operator: "in", values: [left, ...readList(tokens)] };
              if (take(tokens, "between")) {
                const low = readValue(tokens);
                demand(tokens, "and");
                return { operator: "between", values: [left, low, readValue(tokens)] };
              }
              if (!take(tokens, "is")) throw expected("a comparison", tokens);
              demand(tokens, "blank");
              return { operator: "blank", values: [left] };
            }

            function readList(tokens) {
              demand(tokens, "(");
              const values = [readValue(tokens)];
              while (take(tokens, ",")) values.push(readValue(tokens));
              demand(tokens, ")");
              return values;
            }

            function readValue(tokens) {
              const { kind } = tokens[0];
              if (kind === "name") return { column: tokens.shift().value };
              if (kind === "number" || kind === "text") return { cell: tokens.shift().value };
              throw expected("a value", tokens);
            }

            /** Removes the next token if it is this keyword or sign, and says whether it was. */
            function take(tokens, word) {
              const { kind, value } = tokens[0];
              const isNext = (kind === "keyword" || kind === "sign") && value === word;
              if (isNext) tokens.shift();
              return isNext;
            }

            function demand(tokens, word) {
              if (!take(tokens, word)) throw expected(`"${word}"`, tokens);
            }

            function expected(what, [next]) {
              return mistake(`expected ${what}`, next.position);
            }
            ```
            @@ src/pattern.js new
            ```
            // Patterns in which `*` stands for any text and `?` for one character.

            /** Whether the whole cell fits the pattern. The time is at most the product of their lengths. */
            export function isLike(cell, pattern) {
              const characters = [...cell];
              // Whether the pattern so far fits the first n characters, for each n.
              let fits = [true, ...characters.map(() => false)];
              for (const sign of pattern) {
                const next = [sign === "*" && fits[0]];
                characters.forEach((character, n) => {
                  if (sign === "*") next.push(fits[n + 1] || next[n]);
                  else next.push(fits[n] && (sign === "?" || sign === character));
                });
                fits = next;
              }
              return fits.at(-1);
            }
            ```
            @@ src/query.js new
            ```
            // The rows that meet a condition which is written as text.
            import { parseQuery } from "./parse.js";
            import { isLike } from "./pattern.js";
            import { columnIndex, withRows } from "./table.js";
            import { compareCells } from "./value.js";

            /** What each operator asks of the cells on its two sides. */
            const operators = {
              "=": (a, b) => compareCells(a, b) === 0,
              "!=": (a, b) => compareCells(a, b) !== 0,
              "<": (a, b) => compareCells(a, b) < 0,
              "<=": (a, b) => compareCells(a, b) <= 0,
              ">": (a, b) => compareCells(a, b) > 0,
              ">=": (a, b) => compareCells(a, b) >= 0,
              contains: (cell, part) => cell.includes(part),
              like: isLike,
              in: (cell, ...list) => list.some((one) => compareCells(cell, one) === 0),
              between: (cell, low, high) => compareCells(low, cell) <= 0 && compareCells(cell, high) <= 0,
              blank: (cell) => cell.trim() === "",
            };

            /**
             * The rows that meet a query, in their order.
             * @throws {SyntaxError} when the query has a mistake
             * @throws {RangeError} when it names a column that the table lacks
             */
            export function query(table, text) {
              return withRows(table, table.rows.filter(filterOf(table, parseQuery(text))));
            }

            /** Columns are looked up before any row is read, so that a wrong name always fails. */
            function filterOf(table, { operator, parts, values }) {
              if (values) {
                const readers = values.map((value) => readerOf(table, value));
                return (row) => operators[operator](...readers.map((read) => read(row)));
              }
              const filters = parts.map((part) => filterOf(table, part));
              if (operator === "not") return (row) => !filters[0](row);
              if (operator === "and") return (row) => filters.every((meets) => meets(row));
              return (row) => filters.some((meets) => meets(row));
            }

            function readerOf(table, { column, cell }) {
              if (column === undefined) return () => cell;
              const at = columnIndex(table, column);
              return (row) => row[at];
            }
            ```
            @@ src/index.js
            <<<<<<< old
            export { readTable,
            =======
            export { query } from "./query.js";
            export { readTable,
            >>>>>>> new
            @@ README.md
            <<<<<<< old
            | `group.js` |
            =======
            | `tokens.js`, `parse.js` | the text of a query to its tree |
            | `pattern.js` | whether a cell fits a pattern |
            | `query.js` | the rows that meet a query |
            | `group.js` |
            >>>>>>> new
            <<<<<<< old
            `npm test` runs the tests.
            =======
            `npm test` runs the tests.

            ## Queries

            `query(trips, 'city = "Oslo" and days > 2')` gives the rows that meet the condition.

            | write | for |
            |---|---|
            | `3`, `"Oslo"`, `city`, `` `paid by` `` | a number, a text, and two columns |
            | `=`, `!=`, `<`, `<=`, `>`, `>=` | a comparison, in the order of `sortBy` |
            | `city contains "sl"` | a part of a cell |
            | `city like "O?l*"` | a pattern: `*` is any text, and `?` one character |
            | `days in (1, 7)` | any value of a list |
            | `days between 1 and 7` | a range with both ends |
            | `city is blank` | a cell that has nothing but spaces |
            | `not`, `and`, `or` | combinations, from the tightest to the loosest |

            A mistake is a `SyntaxError` that names its position, and an unknown column is a `RangeError`.
            >>>>>>> new
      wrong:
        - why: compared the ends of a range as text, so that 10 came before 2
          overlooked: true
          change:
            - from: compareCells(low, cell) <= 0 && compareCells(cell, high) <= 0
              to: low <= cell && cell <= high
    tests:
      right:
        - text: &tests |
            @@ test/tokens.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { tokensOf } from "../src/tokens.js";

            const read = (text) =>
              tokensOf(text)
                .slice(0, -1)
                .map(({ kind, value }) => `${kind} ${value}`);

            test("a comparison is a name, a sign and a value", () => {
              assert.deepEqual(read("days >= 3"), ["name days", "sign >=", "number 3"]);
            });

            test("signs need no spaces around them", () => {
              assert.deepEqual(read("(a!=1)"), ["sign (", "name a", "sign !=", "number 1", "sign )"]);
            });

            test("a number may have a sign and a fraction", () => {
              assert.deepEqual(read("-3.50 +7"), ["number -3.50", "number +7"]);
            });

            test("keywords lose their case, and names keep it", () => {
              assert.deepEqual(read("NOT City"), ["keyword not", "name City"]);
            });

            test("a name may have letters of any alphabet", () => {
              assert.deepEqual(read("größe_2"), ["name größe_2"]);
            });

            test("a name in backticks may have spaces or be a keyword", () => {
              assert.deepEqual(read("`paid by` `in`"), ["name paid by", "name in"]);
            });

            test("a doubled quote stands for itself", () => {
              assert.deepEqual(read('"5"" nail"'), ['text 5" nail']);
            });

            test("positions count from 1, and the end has one too", () => {
              const positions = tokensOf(" a = 1").map(({ position }) => position);
              assert.deepEqual(positions, [2, 4, 6, 7]);
            });

            test("a text must be closed", () => {
              assert.throws(() => tokensOf('city = "Oslo'), {
                name: "SyntaxError",
                message: 'unclosed " at position 8',
              });
            });

            test("an unknown character is refused", () => {
              assert.throws(() => tokensOf("a & b"), {
                name: "SyntaxError",
                message: "unexpected & at position 3",
              });
            });
            ```
            @@ test/parse.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { parseQuery } from "../src/parse.js";

            /** The tree with its operators first, such as `(= a 1)`. */
            function written({ operator, parts, values }) {
              const inner = parts?.map(written) ?? values.map(({ column, cell }) => column ?? cell);
              return `(${operator} ${inner.join(" ")})`;
            }
            const read = (text) => written(parseQuery(text));

            test("a comparison tells columns from cells", () => {
              assert.deepEqual(parseQuery('city = "Oslo"'), {
                operator: "=",
                values: [{ column: "city" }, { cell: "Oslo" }],
              });
            });

            test("and binds more tightly than or", () => {
              assert.equal(read("a = 1 or b = 2 and c = 3"), "(or (= a 1) (and (= b 2) (= c 3)))");
            });

            test("not binds more tightly than and", () => {
              assert.equal(read("not a = 1 and b = 2"), "(and (not (= a 1)) (= b 2))");
            });

            test("parentheses group", () => {
              assert.equal(read("(a = 1 or b = 2) and c = 3"), "(and (or (= a 1) (= b 2)) (= c 3))");
            });

            test("a list has one value or more", () => {
              assert.equal(read("a in (1)"), "(in a 1)");
              assert.equal(read("a in (1, b, 3)"), "(in a 1 b 3)");
            });

            test("the first and after between belongs to the range", () => {
              assert.equal(read("a between 1 and 2 and b is blank"), "(and (between a 1 2) (blank b))");
            });

            test("a text is never a keyword", () => {
              assert.equal(read('"not" contains "or"'), "(contains not or)");
            });

            test("a mistake says what was expected, and where", () => {
              const mistakes = {
                "": "expected a value at position 1",
                "a 1": "expected a comparison at position 3",
                "a = 1 b": "expected the end at position 7",
                "(a = 1": 'expected ")" at position 7',
                "a in ()": "expected a value at position 7",
                "a is 1": 'expected "blank" at position 6',
                "a between 1 or 2": 'expected "and" at position 13',
              };
              for (const [text, message] of Object.entries(mistakes)) {
                assert.throws(() => parseQuery(text), { name: "SyntaxError", message });
              }
            });
            ```
            @@ test/pattern.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { isLike } from "../src/pattern.js";

            test("a pattern must fit the whole cell", () => {
              assert.equal(isLike("Oslo", "Oslo"), true);
              assert.equal(isLike("Oslo", "sl"), false);
            });

            test("a star is any text, also none", () => {
              assert.equal(isLike("Porto", "P*o"), true);
              assert.equal(isLike("", "*"), true);
              assert.equal(isLike("Paris", "P*o"), false);
            });

            test("a question mark is exactly one character", () => {
              assert.equal(isLike("Rome", "R?me"), true);
              assert.equal(isLike("Rme", "R?me"), false);
            });

            test("other signs stand for themselves", () => {
              assert.equal(isLike("1.5", "1.5"), true);
              assert.equal(isLike("125", "1.5"), false);
            });

            test("many stars do not take long", () => {
              assert.equal(isLike("a".repeat(200), `${"*a".repeat(50)}b`), false);
            });
            ```
            @@ test/query.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { column, makeTable, query } from "../src/index.js";

            const trips = makeTable(
              ["name", "city", "days", "planned", "paid by"],
              [
                ["Ada", "Oslo", "10", "10", "Ada"],
                ["Ben", "Rome", "9", "7", " "],
                ["Cid", "Porto", "2.0", "3", "Ada"],
              ],
            );
            const names = (text) => column(query(trips, text), "name").join(" ");

            test("numbers are compared by value", () => {
              assert.equal(names("days = 2"), "Cid");
              assert.equal(names("days != 2"), "Ada Ben");
              assert.equal(names("days < 9"), "Cid");
              assert.equal(names("days <= 9"), "Ben Cid");
              assert.equal(names("days > 9"), "Ada");
              assert.equal(names("days >= 9"), "Ada Ben");
            });

            test("texts are compared by their characters", () => {
              assert.equal(names('city < "Q"'), "Ada Cid");
            });

            test("two columns can be compared", () => {
              assert.equal(names("days > planned"), "Ben");
            });

            test("contains finds a part of a cell", () => {
              assert.equal(names('city contains "rt"'), "Cid");
            });

            test("like compares a cell with a pattern", () => {
              assert.equal(names('city like "*o"'), "Ada Cid");
            });

            test("in finds any value of a list", () => {
              assert.equal(names("days in (2, 10)"), "Ada Cid");
            });

            test("a range includes both ends", () => {
              assert.equal(names("days between 2 and 9"), "Ben Cid");
            });

            test("a cell of spaces is blank", () => {
              assert.equal(names("`paid by` is blank"), "Ben");
            });

            test("conditions are combined", () => {
              assert.equal(names('city in ("Oslo", "Rome") and not (days < 3 or `paid by` is blank)'), "Ada");
            });

            test("a result without rows keeps its columns", () => {
              assert.deepEqual(query(trips, "days > 99"), makeTable(trips.columns, []));
            });

            test("an unknown column is refused, even without rows", () => {
              assert.throws(() => query(makeTable(["a"], []), "b = 1"), RangeError);
            });
            ```
    amend:
      right:
        - text: *tests
          weight: 0
        - change:
            - from: test("a cell of spaces is blank"
              to: |-
                test("a range compares numbers by value", () => {
                  assert.equal(names("days between 9 and 10"), "Ada Ben");
                });

                test("a cell of spaces is blank"
