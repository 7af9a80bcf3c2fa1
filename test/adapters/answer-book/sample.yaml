# The answer book of the sample: prepared answers to every question that a run on issue.md asks.
# Written by hand, drawn by seed; no language model is involved. The format: docs/answer-book.md.
#
# The last step of a unit is checked by the repository's tests before its votes count, so that only wrong
# answers marked `visible` count there: 72 right to 3 visible ones. Earlier code is only parsed, and tests only
# have to fail without the code, so that all their wrong answers count: 72 to 3 there too. Either way .96 of the
# votes are right.
book: 1
about: Joins, keys and limits for the sample library

odds: { right: 72, wrong: 9, truncated: 5, overlong: 3, misformatted: 6, refusing: 5 }
choice: { right: 96, other: 2, none: 2 }

requirements:
  right:
    - weight: 3
      json:
        requirements:
          - id: R1
            ears: >-
              When two cells differ only in case, in surrounding spaces or in the spaces between two words, or are
              numeric with the same value, `keyOf` shall give the same key for both.
            quote: Two cells have the same key when they differ only in case
            priority: must
            acceptance: '`keyOf(" Ada ")` is "ada", `keyOf("1.50")` equals `keyOf("1.5")`, a blank cell has the key "".'
          - id: R2
            ears: >-
              When two tables are joined on a column, `join` shall give one row for every left row and every right
              row whose cells there have the same key.
            quote: Add a module `src/join.js` with `join(left, right, on, kind = "inner")`.
            priority: must
            acceptance: >-
              Rows come in the order of the left rows and then of the right ones; "left" keeps a row without a partner;
              blank cells never match; `join` and `keyOf` can be imported from `src/index.js`.
          - id: R3
            ears: >-
              The `groupBy` function shall put rows whose cells have the same key into one group, and rows whose cell
              is blank into a last group.
            quote: '`groupBy` should put rows whose cells have the same key into one group.'
            priority: must
            acceptance: >-
              Oslo and "OSLO " are one group with the value "Oslo"; the group with the value "" comes last.
          - id: R4
            ears: >-
              When a second source or `save` is given, `report` shall left-join the source before it counts, and
              finish only after what `save` returned has settled.
            quote: the report is finished only when what `save` returns has been settled
            priority: must
            acceptance: >-
              A person without a trip is counted; a slow `save` has finished before the report has, and its error is
              the report's error.
          - id: R5
            ears: >-
              Where all cells of a column that are not blank are numeric, `renderText` shall align the column and its
              heading to the right.
            quote: a column whose cells are all numeric is aligned to the right
            priority: must
            acceptance: >-
              The heading and cells of a price column end at the same place; a column of blank cells stays on the left.
          - id: R6
            ears: >-
              When a limit is given, `readTable` shall read at most that many rows and ask for no further chunk.
            quote: it must not ask for another chunk once it has them
            priority: must
            acceptance: With the limit 2 there are two rows; without a limit there are all.
    - change:
        - from: The heading and cells of a price column end at the same place
          to: A price column and its heading end at the same place
  wrong:
    - why: leaves out that reports join and save
      change:
        - from: shall left-join the source before it counts, and finish only after what `save` returned has settled
          to: shall count the rows of both sources
        - from: >-
            A person without a trip is counted; a slow `save` has finished before the report has, and its error is
            the report's error.
          to: Both sources are counted.
    - why: makes the limit a matter of taste
      change:
        - from: '`readTable` shall read at most that many rows and ask for no further chunk'
          to: '`readTable` shall give at most that many rows'
        - from: it must not ask for another chunk once it has them
          to: should read at most `limit` rows after the heading
    - why: quotes what the issue does not say
      change:
        - from: a column whose cells are all numeric is aligned to the right
          to: numeric columns must be aligned to the decimal point

plan:
  right:
    - weight: 3
      json:
        units:
          - &u1
            id: u1
            title: Give cells a key
            requirements: [R1]
            needs: []
            steps:
              - &keyTests
                kind: test
                target: { kind: file, path: test/key.test.js }
                accepts: [R1.A1]
                task: >-
                  Test keyOf of src/value.js: case and outer spaces, spaces between words, numeric cells, blank cells.
                signatureMayChange: false
              - &keyCode
                kind: code
                target: { kind: addition, path: src/value.js, symbol: keyOf }
                task: >-
                  Add keyOf(cell), the text under which a cell is compared: trimmed, in lower case, one space between
                  words; the shortest form of the number for a numeric cell; "" for a blank one.
                signatureMayChange: false
          - &u2
            id: u2
            title: Join two tables on a column
            requirements: [R2]
            needs: [u1]
            steps:
              - &joinTests
                kind: test
                target: { kind: file, path: test/join.test.js }
                accepts: [R2.A1]
                task: >-
                  Test join of src/join.js: an inner join in order, a left join with empty cells, blank cells that do
                  not match, a missing column.
                signatureMayChange: false
              - &joinCode
                kind: code
                target: { kind: file, path: src/join.js }
                task: >-
                  Write the module with join(left, right, on, kind = "inner"), matching cells by keyOf. The result has
                  the left columns and then the right columns without the one called on.
                signatureMayChange: false
              - &joinExports
                kind: code
                target: { kind: file, path: src/index.js }
                task: Export join and keyOf as well, and everything that is exported already.
                signatureMayChange: false
          - &u3
            id: u3
            title: Group rows by their key
            requirements: [R3]
            needs: [u1]
            steps:
              - &groupTests
                kind: test
                target: { kind: file, path: test/keyed-group.test.js }
                accepts: [R3.A1]
                task: Test that groupBy, countBy and sumBy treat cells with the same key as one value.
                signatureMayChange: false
              - &groupCode
                kind: code
                target: { kind: symbol, path: src/group.js, symbol: groupBy, ordinal: 0 }
                task: >-
                  Group by keyOf of the cell. The value of a group is the trimmed cell of its first row; the group of
                  blank cells has the value "" and comes last.
                signatureMayChange: false
          - &u4
            id: u4
            title: Join and save reports
            requirements: [R4]
            needs: [u2, u3]
            steps:
              - &reportTests
                kind: test
                target: { kind: file, path: test/report-join.test.js }
                accepts: [R4.A1]
                task: Test that report left-joins options.join before it counts and hands its text to options.save.
                signatureMayChange: false
              - &reportCode
                kind: code
                target: { kind: symbol, path: src/report.js, symbol: report, ordinal: 0 }
                task: >-
                  Take options as the third parameter. Left-join the table read from options.join.source on
                  options.join.on before counting; wait for options.save(text) when it is given.
                signatureMayChange: true
          - &u5
            id: u5
            title: Align numbers to the right
            requirements: [R5]
            needs: []
            steps:
              - &alignTests
                kind: test
                target: { kind: file, path: test/align.test.js }
                accepts: [R5.A1]
                task: Test that renderText aligns numeric columns and their headings to the right, and no others.
                signatureMayChange: false
              - &alignCode
                kind: code
                target: { kind: symbol, path: src/render.js, symbol: renderText, ordinal: 0 }
                task: >-
                  Align a column to the right when it has a cell that is not blank and all such cells are numeric.
                signatureMayChange: false
          - &u6
            id: u6
            title: Read no more rows than wanted
            requirements: [R6]
            needs: []
            steps:
              - &limitTests
                kind: test
                target: { kind: file, path: test/limit.test.js }
                accepts: [R6.A1]
                task: Test the limit of readTable, that it stops asking for chunks, and reading without a limit.
                signatureMayChange: false
              - &limitCode
                kind: code
                target: { kind: symbol, path: src/read.js, symbol: readTable, ordinal: 0 }
                task: Take options.limit, the most rows to read after the heading, and stop reading there.
                signatureMayChange: false
    - change:
        - { from: Give cells a key, to: Add keyOf }
        - { from: Join two tables on a column, to: Add join }
  wrong:
    - why: leaves the limit out and says that the alignment serves it
      visible: true
      json:
        units:
          - *u1
          - *u2
          - *u3
          - *u4
          - <<: *u5
            requirements: [R5, R6]
            steps: [{ <<: *alignTests, accepts: [R5.A1, R6.A1] }, *alignCode]
    - why: the needs of two units run in a circle
      json:
        units: [*u1, { <<: *u2, needs: [u4] }, *u3, *u4, *u5, *u6]
    - why: names a function that does not exist
      json:
        units:
          - *u1
          - *u2
          - <<: *u3
            steps:
              - *groupTests
              - kind: code
                target: { kind: symbol, path: src/group.js, symbol: groupRows, ordinal: 0 }
                task: Group by keyOf of the cell; the blank group comes last.
                signatureMayChange: false
          - *u4
          - *u5
          - *u6

# Should a unit find no agreement, it is planned anew once: the same places, with clearer tasks.
replans:
  - unit: u1
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u1
              steps:
                - <<: *keyTests
                  task: Test keyOf with one test each for case and outer spaces, spaces between words, numbers, blank cells.
                - *keyCode
  - unit: u2
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u2
              steps:
                - <<: *joinTests
                  task: Test join with one test each for an inner join, a left join with blank cells, a missing column.
                - *joinCode
                - *joinExports
  - unit: u3
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u3
              steps:
                - <<: *groupTests
                  task: Test groupBy, countBy and sumBy, one test each, on cells that differ in case and spaces, some blank.
                - *groupCode
  - unit: u4
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u4
              steps:
                - <<: *reportTests
                  task: Test report with one test for options.join and one for options.save.
                - *reportCode
  - unit: u5
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u5
              steps:
                - <<: *alignTests
                  task: Test renderText with one test for a numeric column and one for a column with other text as well.
                - *alignCode
  - unit: u6
    odds: { wrong: 0 }
    right:
      - json:
          units:
            - <<: *u6
              steps:
                - <<: *limitTests
                  task: Test readTable with one test each for the limit, for chunks not asked for, and for no limit.
                - *limitCode

steps:
  - place: test/key.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { keyOf } from "../src/value.js";

          test("[R1.A1] a key ignores case and the spaces around a cell", () => {
            assert.equal(keyOf("  Ada "), "ada");
          });

          test("[R1.A1] a key has one space between two words", () => {
            const key = keyOf("New  York");
            assert.equal(key, "new york");
          });

          test("[R1.A1] numeric cells with the same value have the same key", () => {
            assert.equal(keyOf("1.50"), keyOf(" 1.5"));
            assert.notEqual(keyOf("15"), keyOf("1.5"));
          });

          test("[R1.A1] the key of a blank cell is the empty text", () => {
            assert.equal(keyOf("   "), "");
          });
      - change: [{ from: '"', to: "'", all: true }]
      - change:
          - { from: const key =, to: const found = }
          - { from: "(key,", to: "(found," }
          - { from: 'test("[R1.A1] numeric', to: "// Numbers are compared by what they mean.\ntest(\"[R1.A1] numeric" }
      - change:
          - from: |
              import assert from "node:assert/strict";
              import { test } from "node:test";
            to: |
              import { test } from "node:test";
              import assert from "node:assert/strict";
    wrong:
      - why: weakened, any key will do for a number
        visible: true
        change:
          - from: |2-
                assert.equal(keyOf("1.50"), keyOf(" 1.5"));
                assert.notEqual(keyOf("15"), keyOf("1.5"));
            to: '  assert.ok(keyOf("1.50"));'
      - why: hard-codes the spelling of the number
        change: [{ from: 'keyOf(" 1.5")', to: '"1.50"' }]
      - why: expects the case of the cell
        change: [{ from: '"new york"', to: '"New York"' }]

  - place: src/value.js#keyOf
    right:
      - weight: 3
        text: |
          /** The text under which a cell is compared: cells with equal keys count as the same. */
          export function keyOf(cell) {
            const text = cell.trim();
            if (isNumeric(text)) return String(toNumber(text));
            return text.replace(/\s+/g, " ").toLowerCase();
          }
      - change:
          - { from: const text, to: const trimmed }
          - { from: (text)) return String(toNumber(text)), to: (trimmed)) return String(toNumber(trimmed)) }
          - { from: return text., to: return trimmed. }
      - change:
          - { from: '" "', to: "' '" }
          - { from: return String(toNumber(text));, to: "{\n    return String(toNumber(text));\n  }" }
      - change:
          - { from: "  if", to: "  // A number is the same however it is written.\n  if" }
          - { from: String(toNumber(text)), to: (String(toNumber(text))) }
    wrong:
      - why: only the first run of spaces becomes one space
        visible: true
        change: [{ from: /\s+/g, to: /\s+/ }]
      - why: keeps the spaces around the cell
        change: [{ from: cell.trim(), to: cell }]
      - why: the arguments of replace are swapped
        change: [{ from: '(/\s+/g, " ")', to: '(" ", /\s+/g)' }]

  - place: test/join.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { join } from "../src/join.js";
          import { makeTable } from "../src/table.js";

          const people = makeTable(["city", "name"], [["Oslo", "Ada"], ["Rome", "Ben"], ["", "Cid"]]);
          const trips = makeTable(["city", "days"], [["oslo ", "2"], ["Oslo", "3"], ["", "9"]]);

          test("[R2.A1] an inner join has a row for every two rows with the same key", () => {
            assert.deepEqual(join(people, trips, "city"), {
              columns: ["city", "name", "days"],
              rows: [["Oslo", "Ada", "2"], ["Oslo", "Ada", "3"]],
            });
          });

          test("[R2.A1] a left join keeps rows without a partner, with empty cells", () => {
            const joined = join(people, trips, "city", "left");
            assert.deepEqual(joined.rows.slice(2), [["Rome", "Ben", ""], ["", "Cid", ""]]);
          });

          test("[R2.A1] a column that one of the tables lacks is refused", () => {
            assert.throws(() => join(people, trips, "name"), /no column "name"/);
          });
      - change:
          - { from: joined, to: table, all: true }
          - { from: '"../src/join.js"', to: "'../src/join.js'" }
      - change:
          - from: '[["Rome", "Ben", ""], ["", "Cid", ""]]);'
            to: |-
              [
                  ["Rome", "Ben", ""],
                  ["", "Cid", ""],
                ]);
          - { from: 'test("[R2.A1] a left', to: "// Nobody is lost.\ntest(\"[R2.A1] a left" }
    wrong:
      - why: weakened, does not look at the rows of a left join
        visible: true
        change:
          - from: 'assert.deepEqual(joined.rows.slice(2), [["Rome", "Ben", ""], ["", "Cid", ""]]);'
            to: assert.equal(joined.columns.length, 3);
      - why: off by one in the rows that it looks at
        change: [{ from: slice(2), to: slice(1) }]
      - why: expects the right rows in the wrong order
        change:
          - { from: '["Oslo", "Ada", "2"], ["Oslo", "Ada", "3"]', to: '["Oslo", "Ada", "3"], ["Oslo", "Ada", "2"]' }

  - place: src/join.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          // Joins: one table out of two, row by row, where their keys agree.
          import { columnIndex, makeTable } from "./table.js";
          import { keyOf } from "./value.js";

          /**
           * Joins two tables on the column `on`, whose cells match when they have the same key.
           * @param {"inner" | "left"} kind "left" keeps left rows without a partner, with empty cells
           * @throws {RangeError} when a table lacks the column
           */
          export function join(left, right, on, kind = "inner") {
            const leftAt = columnIndex(left, on);
            const rightAt = columnIndex(right, on);
            const others = (cells) => cells.filter((_, at) => at !== rightAt);
            const partners = new Map();
            for (const row of right.rows) {
              const key = keyOf(row[rightAt]);
              partners.set(key, [...(partners.get(key) ?? []), others(row)]);
            }
            partners.delete("");
            const lonely = kind === "left" ? [others(right.columns).map(() => "")] : [];
            const rows = left.rows.flatMap((row) =>
              (partners.get(keyOf(row[leftAt])) ?? lonely).map((cells) => [...row, ...cells]),
            );
            return makeTable([...left.columns, ...others(right.columns)], rows);
          }
      - change:
          - { from: partners, to: rowsByKey, all: true }
          - { from: lonely, to: unmatched, all: true }
      - change:
          - { from: others, to: withoutOn, all: true }
          - { from: "  partners.delete", to: "\n  // Blank cells match nothing.\n  partners.delete" }
      - change:
          - from: |
              import { columnIndex, makeTable } from "./table.js";
              import { keyOf } from "./value.js";
            to: |
              import { keyOf } from './value.js';
              import { makeTable, columnIndex } from './table.js';
          - { from: (cells) => cells.filter, to: cells => cells.filter }
    wrong:
      - why: looks for the column of each table where it stands in the other
        visible: true
        change:
          - { from: "const leftAt = columnIndex(left, on)", to: "const leftAt = columnIndex(right, on)" }
          - { from: "const rightAt = columnIndex(right, on)", to: "const rightAt = columnIndex(left, on)" }
      - why: keeps only the last right row of each key
        change: [{ from: "[...(partners.get(key) ?? []), others(row)]", to: "[others(row)]" }]
      - why: off by one, fills one empty cell too many
        change: [{ from: others(right.columns).map(() => ""), to: right.columns.map(() => "") }]

  - place: src/index.js
    right:
      - weight: 3
        text: |
          // Everything that the package offers.
          export { formatCsv, parseRecords } from "./csv.js";
          export { countBy, groupBy, sumBy } from "./group.js";
          export { join } from "./join.js";
          export { readTable, recordsOf } from "./read.js";
          export { renderMarkdown, renderText } from "./render.js";
          export { report } from "./report.js";
          export { head, select, sortBy, where } from "./select.js";
          export { column, columnIndex, makeTable, withRows } from "./table.js";
          export { displayWidth, padEnd, padStart, shorten } from "./text.js";
          export { compareCells, isNumeric, keyOf, toNumber } from "./value.js";
      - change: [{ from: '"', to: "'", all: true }]
      - change: [{ from: // Everything that the package offers., to: "// The package's public functions." }]
    wrong:
      - why: forgets to export keyOf
        visible: true
        change: [{ from: "isNumeric, keyOf, toNumber", to: "isNumeric, toNumber" }]
      - why: drops an export that was there
        change: [{ from: "{ head, select, sortBy, where }", to: "{ select, sortBy, where }" }]
      - why: exports join under another name and loses sumBy
        change:
          - { from: "{ join }", to: "{ join as joinTables }" }
          - { from: "{ countBy, groupBy, sumBy }", to: "{ countBy, groupBy }" }

  - place: test/keyed-group.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { countBy, groupBy, sumBy } from "../src/group.js";
          import { makeTable } from "../src/table.js";

          const trips = makeTable(
            ["city", "days"],
            [["Oslo", "2"], ["Rome", "3"], ["OSLO ", "4"], [" ", "1"]],
          );

          test("[R3.A1] rows whose cells have the same key are one group, named by its first row", () => {
            const groups = groupBy(trips, "city");
            assert.deepEqual(groups.map((group) => group.value), ["Oslo", "Rome", ""]);
            assert.deepEqual(groups[0].table.rows, [["Oslo", "2"], ["OSLO ", "4"]]);
          });

          test("[R3.A1] counts follow the groups", () => {
            assert.deepEqual(countBy(trips, "city").rows, [["Oslo", "2"], ["Rome", "1"], ["", "1"]]);
          });

          test("[R3.A1] sums follow the groups", () => {
            assert.deepEqual(sumBy(trips, "city", "days").rows, [["Oslo", "6"], ["Rome", "3"], ["", "1"]]);
          });
      - change:
          - { from: (group) => group.value, to: g => g.value }
          - { from: '"../src/table.js"', to: "'../src/table.js'" }
      - change:
          - { from: const groups, to: const found }
          - { from: groups.map, to: found.map }
          - { from: "groups[0]", to: "found[0]" }
      - change:
          - { from: "const trips", to: "// Typed by hand, as people do.\nconst trips" }
          - from: |
              import { countBy, groupBy, sumBy } from "../src/group.js";
              import { makeTable } from "../src/table.js";
            to: |
              import { makeTable } from "../src/table.js";
              import { countBy, groupBy, sumBy } from "../src/group.js";
    wrong:
      - why: weakened, counts the groups without looking at them
        visible: true
        change:
          - from: 'assert.deepEqual(groups.map((group) => group.value), ["Oslo", "Rome", ""]);'
            to: assert.equal(groups.length, 3);
      - why: hard-codes keys where the groups have the cells of their first rows
        change: [{ from: 'group.value), ["Oslo", "Rome", ""]', to: 'group.value), ["oslo", "rome", ""]' }]
      - why: off by one in the group that it looks at
        change: [{ from: "groups[0]", to: "groups[1]" }]

  - place: src/group.js#groupBy
    imports:
      add: ['import { keyOf } from "./value.js";']
    right:
      - weight: 3
        text: |
          /**
           * Splits a table by the cells of one column: rows whose cells have the same key are one group, named
           * by the cell of its first row. Groups come in the order of their first rows, the blank one last.
           */
          export function groupBy(table, name) {
            const at = columnIndex(table, name);
            const groups = new Map();
            for (const row of table.rows) {
              const key = keyOf(row[at]);
              const group = groups.get(key) ?? { value: row[at].trim(), rows: [] };
              group.rows.push(row);
              groups.set(key, group);
            }
            const blank = groups.get("");
            groups.delete("");
            const ordered = blank ? [...groups.values(), blank] : [...groups.values()];
            return ordered.map(({ value, rows }) => ({ value, table: withRows(table, rows) }));
          }
      - change:
          - { from: const group =, to: const found = }
          - { from: group.rows.push(row), to: found.rows.push(row) }
          - { from: "groups.set(key, group)", to: "groups.set(key, found)" }
      - change:
          - { from: const at =, to: const place = }
          - { from: "row[at]", to: "row[place]", all: true }
          - { from: '("")', to: "('')", all: true }
      - change:
          - { from: "  const blank", to: "  // Rows without a value stand last.\n  const blank" }
          - { from: "({ value, table: withRows(table, rows) })", to: "{\n    return { value, table: withRows(table, rows) };\n  }" }
    wrong:
      - why: leaves the blank group where its first row stands
        visible: true
        change:
          - { from: "  const blank = groups.get(\"\");\n  groups.delete(\"\");\n", to: "" }
          - { from: "blank ? [...groups.values(), blank] : [...groups.values()]", to: "[...groups.values()]" }
      - why: names a group by its key
        change: [{ from: "value: row[at].trim()", to: "value: key" }]
      - why: the arguments of withRows are swapped
        change: [{ from: "withRows(table, rows)", to: "withRows(rows, table)" }]

  - place: test/report-join.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { report } from "../src/report.js";

          const people = ["name,city\nAda,Oslo\nBen,Rome\nCid,oslo\n"];
          const trips = ["city,days\nOslo,2\nOslo,3\n"];

          test("[R4.A1] a report joins a second source before it counts", async () => {
            const options = { join: { source: trips, on: "city" } };
            const lines = (await report(people, "name", options)).split("\n");
            assert.deepEqual(
              lines.slice(2).map((line) => line.split(/ +/)),
              [["Ada", "2"], ["Ben", "1"], ["Cid", "2"]],
            );
          });

          test("[R4.A1] a report hands its text to save", async () => {
            const saved = [];
            const text = await report(people, "city", { save: (printed) => saved.push(printed) });
            assert.deepEqual(saved, [text]);
          });
      - change:
          - { from: (line) => line.split, to: row => row.split }
          - { from: (printed) => saved.push(printed), to: (given) => saved.push(given) }
      - change:
          - { from: options, to: second, all: true }
          - { from: '"../src/report.js"', to: "'../src/report.js'" }
      - change:
          - { from: "const trips", to: "// Nobody went to Rome.\nconst trips" }
          - from: '[["Ada", "2"], ["Ben", "1"], ["Cid", "2"]],'
            to: |-
              [
                    ["Ada", "2"],
                    ["Ben", "1"],
                    ["Cid", "2"],
                  ],
    wrong:
      - why: weakened, looks at one of the people only
        visible: true
        change:
          - from: |-
              assert.deepEqual(
                  lines.slice(2).map((line) => line.split(/ +/)),
                  [["Ada", "2"], ["Ben", "1"], ["Cid", "2"]],
                );
            to: assert.match(lines[2], /^Ada +2$/);
      - why: off by one, takes the rule under the heading for a row
        change: [{ from: slice(2), to: slice(1) }]
      - why: a missing await
        change: [{ from: "(await report(people, \"name\", options))", to: "report(people, \"name\", options)" }]

  - place: src/report.js#report
    imports:
      add: ['import { join } from "./join.js";']
    right:
      - weight: 3
        text: |
          /**
           * Reads a table and prints how many rows each value of the column `by` has.
           * @param {{ join?: { source: AsyncIterable<string> | Iterable<string>, on: string },
           *   save?: (text: string) => unknown }} options `join` left-joins a second table first; `save` is
           *   given the text, and the report waits until what it returns has settled
           */
          export async function report(source, by, options = {}) {
            const table = await readTable(source);
            const joined = options.join
              ? join(table, await readTable(options.join.source), options.join.on, "left")
              : table;
            const text = renderText(countBy(joined, by));
            await options.save?.(text);
            return text;
          }
      - change:
          - { from: const table, to: const first }
          - { from: "join(table,", to: "join(first," }
          - { from: ": table;", to: ": first;" }
      - change:
          - { from: '"left"', to: "'left'" }
          - { from: const text, to: const printed }
          - { from: (text);, to: (printed); }
          - { from: return text, to: return printed }
      - change:
          - { from: "  await options.save", to: "  // The report is finished when it is stored.\n  await options.save" }
          - { from: "options.join\n", to: "(options.join)\n" }
    wrong:
      - why: a missing await, the report does not wait until it is saved
        visible: true
        change: [{ from: await options.save, to: options.save }]
      - why: a missing await, joins a promise
        change: [{ from: await readTable(options.join.source), to: readTable(options.join.source) }]
      - why: the two tables are swapped
        change:
          - from: join(table, await readTable(options.join.source), options.join.on, "left")
            to: join(await readTable(options.join.source), table, options.join.on, "left")

  - place: test/align.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { renderText } from "../src/render.js";
          import { makeTable } from "../src/table.js";

          test("[R5.A1] a numeric column is aligned to the right, its heading too", () => {
            const prices = makeTable(["item", "price"], [["pen", "2.50"], ["notebook", "1250.00"]]);
            assert.deepEqual(renderText(prices).split("\n"), [
              "item        price",
              "--------  -------",
              "pen          2.50",
              "notebook  1250.00",
            ]);
          });

          test("[R5.A1] a column with any other text stays on the left", () => {
            const mixed = makeTable(["code", "n"], [["7", "1"], ["x1", "2"]]);
            assert.equal(renderText(mixed).split("\n")[2], "7     1");
          });
      - change:
          - { from: prices, to: table, all: true }
          - { from: mixed, to: table, all: true }
      - change:
          - { from: '"../src/render.js"', to: "'../src/render.js'" }
          - { from: "  const mixed", to: "  // One text is enough.\n  const mixed" }
      - change:
          - from: |
              import { renderText } from "../src/render.js";
              import { makeTable } from "../src/table.js";
            to: |
              import { makeTable } from "../src/table.js";
              import { renderText } from "../src/render.js";
          - { from: '[["7", "1"], ["x1", "2"]]', to: '[["7", "1"], ["x1", "2"],]' }
    wrong:
      - why: weakened, does not look at the heading
        visible: true
        change:
          - { from: 'split("\n"), [', to: 'split("\n").slice(1), [' }
          - { from: "    \"item        price\",\n", to: "" }
      - why: off by one in the spaces that it expects
        change: [{ from: '"pen          2.50"', to: '"pen         2.50"' }]
      - why: expects numbers to the right beside other text
        change: [{ from: '"7     1"', to: '"   7  1"' }]

  - place: src/render.js#renderText
    imports:
      add:
        - import { padStart } from "./text.js";
        - import { isNumeric } from "./value.js";
    right:
      - weight: 3
        text: |
          /**
           * A table as lines of text: heading, rule, rows; columns are two spaces apart. A column whose cells
           * are all numeric, blank ones aside, is aligned to the right.
           */
          export function renderText(table) {
            const widths = widthsOf(table);
            const pads = table.columns.map((_, at) => {
              const cells = table.rows.map((row) => row[at]).filter((cell) => cell.trim() !== "");
              return cells.length > 0 && cells.every((cell) => isNumeric(cell)) ? padStart : padEnd;
            });
            const line = (cells) =>
              cells
                .map((cell, at) => pads[at](cell, widths[at]))
                .join("  ")
                .trimEnd();
            const rule = widths.map((width) => "-".repeat(width)).join("  ");
            return [line(table.columns), rule, ...table.rows.map(line)].join("\n");
          }
      - change:
          - { from: const pads, to: const sides }
          - { from: "pads[at]", to: "sides[at]" }
      - change:
          - { from: (cell) => cell.trim(), to: (text) => text.trim() }
          - { from: (cell) => isNumeric(cell), to: cell => isNumeric(cell) }
          - { from: '"-"', to: "'-'" }
      - change:
          - from: |2-
              cells
                    .map((cell, at) => pads[at](cell, widths[at]))
                    .join("  ")
                    .trimEnd();
            to: cells.map((cell, at) => pads[at](cell, widths[at])).join("  ").trimEnd();
          - { from: "  const rule", to: "  // As wide as the column.\n  const rule" }
    wrong:
      - why: a blank cell counts against a numeric column
        visible: true
        change: [{ from: '.filter((cell) => cell.trim() !== "")', to: "" }]
      - why: off by one in the width
        change: [{ from: "(cell, widths[at])", to: "(cell, widths[at] - 1)" }]
      - why: left and right are swapped
        change: [{ from: "padStart : padEnd", to: "padEnd : padStart" }]

  - place: test/limit.test.js
    odds: { wrong: 3 }
    right:
      - weight: 3
        text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { readTable } from "../src/read.js";

          test("[R6.A1] a limit is the most rows that are read", async () => {
            const table = await readTable(["n\n1\n2\n", "3\n"], { limit: 2 });
            assert.deepEqual(table.rows, [["1"], ["2"]]);
          });

          test("[R6.A1] no further chunk is asked for once the rows are there", async () => {
            let asked = 0;
            async function* source() {
              for (const chunk of ["n\n1\n", "2\n", "3\n"]) {
                asked += 1;
                yield chunk;
              }
            }
            await readTable(source(), { limit: 1 });
            assert.equal(asked, 1);
          });

          test("[R6.A1] without a limit everything is read", async () => {
            const table = await readTable(["n\n1\n", "2\n", "3\n4\n"]);
            assert.equal(table.rows.length, 4);
          });
      - change:
          - { from: asked += 1, to: count += 1 }
          - { from: let asked, to: let count }
          - { from: "(asked, 1)", to: "(count, 1)" }
      - change:
          - { from: "const table = await readTable([\"n\\n1\\n\",", to: "const whole = await readTable([\"n\\n1\\n\"," }
          - { from: table.rows.length, to: whole.rows.length }
          - { from: '"../src/read.js"', to: "'../src/read.js'" }
      - change:
          - { from: "  async function*", to: "  // Counts how often it is asked.\n  async function*" }
    wrong:
      - why: weakened, lets everything be read
        visible: true
        change: [{ from: "assert.equal(asked, 1)", to: assert.ok(asked > 0) }]
      - why: off by one in the rows that it expects
        change: [{ from: '[["1"], ["2"]]', to: '[["1"]]' }]
      - why: a missing await
        change: [{ from: "await readTable([\"n\\n1\\n2\\n\"", to: "readTable([\"n\\n1\\n2\\n\"" }]

  - place: src/read.js#readTable
    right:
      - weight: 3
        text: |
          /**
           * Reads a table; its first record names the columns.
           * @param {AsyncIterable<string> | Iterable<string>} chunks
           * @param {{ separator?: string, limit?: number }} options `limit` is the most rows to read; nothing
           *   is asked for beyond them
           */
          export async function readTable(chunks, options = {}) {
            const { separator = ",", limit = Infinity } = options;
            const records = [];
            for await (const record of recordsOf(chunks, separator)) {
              records.push(record);
              if (records.length > limit) break;
            }
            const [heading = [], ...rows] = records;
            return makeTable(heading, rows);
          }
      - change:
          - { from: records, to: lines, all: true }
          - { from: linesOf, to: recordsOf }
      - change:
          - { from: '","', to: "','" }
          - { from: "  const [heading", to: "\n  // The heading is not a row.\n  const [heading" }
      - change:
          - { from: if (records.length > limit) break;, to: "if (records.length > limit) {\n      break;\n    }" }
          - { from: "...rows]", to: "...cells]" }
          - { from: "(heading, rows)", to: "(heading, cells)" }
    wrong:
      - why: a hard-coded limit where none is given
        visible: true
        change: [{ from: limit = Infinity, to: limit = 100 }]
      - why: off by one, the heading counts as a row
        change: [{ from: records.length > limit, to: records.length >= limit }]
      - why: reads everything and leaves rows out afterwards
        change:
          - { from: "    if (records.length > limit) break;\n", to: "" }
          - { from: "(heading, rows)", to: "(heading, rows.slice(0, limit))" }
