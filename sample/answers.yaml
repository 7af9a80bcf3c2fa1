# The answer book of the sample: prepared answers to every question that a run on issue.md asks.
# They are drawn by seed; no language model is asked. The format: sample/answer-book.md.
book: 3
about: Joins, keys and limits for the sample library

odds: { right: 72, wrong: 12, looking: 7, truncated: 3, overlong: 1, misformatted: 3, refusing: 2 }
choice: { right: 94, other: 5, none: 1 }

brief:
  retry: { right: 1 }
  right:
    - text: |
        kind: change
        setup: import * as lib from "./src/index.js";

        unit: Give cells a key
        does: Add keyOf(cell) to src/value.js. Keys are equal for cells that differ in case or spaces alone.
        lines: 7
        files: src/value.js
        tests: test/key.test.js
        must: Cells that differ only in case, in spaces or in how a number is written have the same key.
        quote: Two cells have the same key when they differ only in case

        unit: Join two tables on a column
        does: Add join(left, right, on, kind = "inner"), which matches cells by keyOf. Export both.
        lines: 25
        files: src/join.js, src/index.js
        context: src/table.js
        tests: test/join.test.js
        after: 1
        must: join gives one row for each pair of rows with the same key; blank cells never match.
        quote: Add a module `src/join.js`

        unit: Group rows by their key
        does: groupBy groups by keyOf, and names a group by the trimmed cell of its first row.
        lines: 12
        files: src/group.js#groupBy
        tests: test/spelling.test.js
        outdated: every spelling is its own group
        after: 1
        must: Rows with the same key are one group, and the blank group comes last.
        quote: should put rows whose cells have the same key into one group

        unit: Join and save reports
        does: report(source, by, options) left-joins options.join before it counts, and awaits options.save(text).
        lines: 12
        files: src/report.js#report
        tests: test/report.test.js
        after: 2, 3
        must: A report joins a second source, and is finished only when it is saved.
        quote: the report is finished only when what `save` returns has been settled

        unit: Align numbers to the right
        does: renderText pads a column at the start if it has cells that are not blank and all of them are numeric.
        lines: 10
        files: src/render.js#renderText
        tests: test/render.test.js
        must: A numeric column and its heading are aligned to the right.
        quote: a column whose cells are all numeric is aligned to the right

        unit: Read no more rows than wanted
        does: readTable takes options.limit, the most rows after the heading, and stops reading there.
        lines: 6
        files: src/read.js#readTable
        tests: test/read.test.js
        must: With a limit, readTable reads at most so many rows and asks for no further chunk.
        quote: it must not ask for another chunk once it has them
        call: lib.readTable(["n\n1\n2\n"], { limit: 1 })
        gives: { columns: ["n"], rows: [["1"]] }
    - change:
        - { from: Give cells a key, to: Add keyOf }
        - { from: Join two tables on a column, to: Add join }
    - change:
        - { from: Read no more rows than wanted, to: Add a limit to readTable }
        - { from: are aligned to the right., to: end at the same place. }
  wrong:
    - why: leaves out that reports are saved
      change:
        - { from: ", and awaits options.save(text)", to: "" }
        - { from: ", and is finished only when it is saved", to: "" }
    - why: overlooks the test that must change
      change: [{ from: "outdated: every spelling is its own group\n", to: "" }]
    - why: quotes what the issue does not say
      change: [{ from: is aligned to the right, to: is aligned to the decimal point }]

# A unit whose solutions all fail their tries needs its own `brief`.
units:
  # Both test authors demand something that the issue does not.
  - unit: Give cells a key
    aliases: [Add keyOf]
    brief:
      right:
        - text: |
            kind: change
            unit: Give cells a key
            does: Add keyOf(cell) to src/value.js. Keys are equal for cells that differ in case or spaces alone.
            lines: 7
            files: src/value.js
            tests: test/key.test.js
    code:
      right:
        - text: |
            summary: Cells could only be compared by their exact text. `keyOf` gives one key to cells that differ only in case, spaces or the spelling of a number.
            @@ src/value.js append
            ```

            /** The text under which a cell is compared: cells with equal keys count as the same. */
            export function keyOf(cell) {
              if (isNumeric(cell)) return String(toNumber(cell));
              return cell.trim().replace(/\s+/g, " ").toLowerCase();
            }
            ```
        - change: [{ from: 'replace(/\s+/g, " ")', to: 'split(/\s+/).join(" ")' }]
      wrong:
        - why: only the first run of spaces becomes one space
          change: [{ from: /\s+/g, to: /\s+/ }]
        - why: keeps the spaces around the cell
          change: [{ from: cell.trim(), to: cell }]
    tests:
      odds: { right: 0, wrong: 84 }
      retry: { right: 1 }
      right:
        - text: |
            @@ test/key.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { keyOf } from "../src/value.js";

            test("a key ignores case and spaces", () => {
              assert.equal(keyOf(" Rio  de  Janeiro "), keyOf("rio de janeiro"));
              assert.equal(keyOf("   "), "");
            });

            test("numeric cells with the same value have the same key", () => {
              assert.equal(keyOf("1.50"), keyOf("1.5"));
              assert.notEqual(keyOf("15"), keyOf("1.5"));
            });
            ```
      wrong:
        - why: takes a decimal comma for a number
          change: [{ from: '"1.50"', to: '"1,50"' }]
    scripts:
      - |
        import * as value from "./src/value.js";
        show(() => value.keyOf(" Rio  de  Janeiro "));
        show(() => value.keyOf("1.50"));
        show(() => value.isNumeric("1e1"));
    results:
      value.keyOf(" Rio  de  Janeiro "): '"rio de janeiro"'
      value.keyOf("1.50"): '"1.5"'

  # One answer spans two files.
  - unit: Join two tables on a column
    aliases: [Add join]
    brief:
      right:
        - text: |
            kind: change
            unit: Join two tables on a column
            does: Add join(left, right, on, kind = "inner"), which matches cells by keyOf. Export both.
            lines: 25
            files: src/join.js, src/index.js
            context: src/table.js
            tests: test/join.test.js
    code:
      right:
        - text: |
            summary: Tables could not be combined. `join` pairs the rows of two tables whose keys agree, as an inner or a left join.
            @@ src/join.js new
            ```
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
              const partners = Map.groupBy(right.rows, (row) => keyOf(row[rightAt]));
              partners.delete("");
              const unmatched = kind === "left" ? [right.columns.map(() => "")] : [];
              const rows = left.rows.flatMap((row) =>
                (partners.get(keyOf(row[leftAt])) ?? unmatched).map((cells) => [...row, ...others(cells)]),
              );
              return makeTable([...left.columns, ...others(right.columns)], rows);
            }
            ```
            @@ src/index.js
            <<<<<<< old
            export { readTable,
            =======
            export { join } from "./join.js";
            export { readTable,
            >>>>>>> new
            <<<<<<< old
            isNumeric, toNumber
            =======
            isNumeric, keyOf, toNumber
            >>>>>>> new
        - change: [{ from: "filter((_, at) => at !== rightAt)", to: "toSpliced(rightAt, 1)" }]
      wrong:
        - why: expects the column at the same place in both tables
          change: [{ from: "keyOf(row[rightAt])", to: "keyOf(row[leftAt])" }]
        - why: blank cells match each other
          change: [{ from: "  partners.delete(\"\");\n", to: "" }]
        - why: misquotes the file that it edits
          change: [{ from: "isNumeric, toNumber", to: "toNumber, isNumeric" }]
    tests:
      retry: { right: 1 }
      right:
        - text: |
            @@ test/join.test.js new
            ```
            import assert from "node:assert/strict";
            import { test } from "node:test";
            import { join } from "../src/join.js";
            import { makeTable } from "../src/table.js";

            const people = makeTable(["city", "name"], [["Oslo", "Ada"], ["Rome", "Ben"], ["", "Cid"]]);
            const trips = makeTable(["days", "city"], [["2", "oslo "], ["3", "Oslo"], ["9", ""]]);

            test("an inner join has a row for every two rows with the same key", () => {
              assert.deepEqual(join(people, trips, "city"), {
                columns: ["city", "name", "days"],
                rows: [["Oslo", "Ada", "2"], ["Oslo", "Ada", "3"]],
              });
            });

            test("a left join keeps rows without a partner, with empty cells", () => {
              const { rows } = join(people, trips, "city", "left");
              assert.deepEqual(rows.slice(2), [["Rome", "Ben", ""], ["", "Cid", ""]]);
            });
            ```
        - change: [{ from: keeps rows without a partner, to: loses no left row }]
      wrong:
        - why: off by one in the rows that it looks at
          change: [{ from: slice(2), to: slice(1) }]
    scripts:
      - |
        import * as lib from "./src/index.js";
        const people = lib.makeTable(["id", "name"], [["1", "Ada"], ["", "Ben"]]);
        const visits = lib.makeTable(["day", "id"], [["mon", "1.0"], ["tue", ""]]);
        show(() => lib.join(people, visits, "id").rows);
        show(() => lib.join(people, visits, "id", "right").rows);
    results:
      lib.join(people, visits, "id").rows: '[["1", "Ada", "mon"]]'
    decisions:
      - says: An unknown kind of join counts as "inner".
        call: lib.join(people, visits, "id", "right").rows
        or: It throws a RangeError.
        quote: With `"left"` as the kind, a left row without a partner is kept
        overruled: |
          summary: `join` refuses a kind other than "inner" and "left".
          @@ src/join.js
          <<<<<<< old
          lacks the column
          =======
          lacks the column, or the kind is unknown
          >>>>>>> new
          <<<<<<< old
            const leftAt =
          =======
            if (kind !== "inner" && kind !== "left") throw new RangeError(`unknown kind of join: ${kind}`);
            const leftAt =
          >>>>>>> new
          @@ test/join.test.js append
          ```

          test("an unknown kind of join is refused", () => {
            assert.throws(() => join(people, trips, "city", "right"), RangeError);
          });
          ```

  # An existing test must change, and all agents misread "comes last"; the examiner corrects that.
  - unit: Group rows by their key
    brief:
      right:
        - text: |
            kind: change
            unit: Group rows by their key
            does: groupBy groups by keyOf, and names a group by the trimmed cell of its first row.
            lines: 12
            files: src/group.js#groupBy
            tests: test/spelling.test.js
            outdated: every spelling is its own group
    code:
      odds: { right: 0, wrong: 84 }
      retry: { right: 1 }
      right:
        - text: |
            summary: Every spelling of a cell was a group of its own. `groupBy` now groups by key, and puts the blank group last.
            @@ src/group.js
            <<<<<<< old
            import { toNumber } from "./value.js";

            /** Splits a table by the cells of one column, groups in the order in which they first occur. */
            =======
            import { keyOf, toNumber } from "./value.js";

            /** Splits a table by the keys of one column: groups as they first occur, the blank one last. */
            >>>>>>> new
            <<<<<<< old
                const rows = groups.get(row[at]) ?? [];
                rows.push(row);
                groups.set(row[at], rows);
              }
              return [...groups].map(([value, rows]) => ({ value, table: withRows(table, rows) }));
            =======
                const key = keyOf(row[at]);
                const rows = groups.get(key) ?? [];
                rows.push(row);
                groups.set(key, rows);
              }
              return [...groups.values()]
                .map((rows) => ({ value: rows[0][at].trim(), table: withRows(table, rows) }))
                .sort((a, b) => Number(a.value === "") - Number(b.value === ""));
            >>>>>>> new
        - change: [{ from: 'Number(a.value === "") - Number(b.value === "")', to: "!a.value - !b.value" }]
      wrong:
        - why: sorted the groups, which must keep their order
          change: [{ from: 'Number(b.value === "")', to: 'Number(b.value === "") || a.value.localeCompare(b.value)' }]
    tests:
      right:
        - text: |
            @@ test/spelling.test.js
            <<<<<<< old
            test("every spelling is its own group", () => {
              assert.deepEqual(countBy(cities("Oslo", "OSLO "), "city").rows, [["Oslo", "1"], ["OSLO ", "1"]]);
            =======
            test("spellings with the same key are one group, and blank cells come last", () => {
              assert.deepEqual(countBy(cities(" ", "Oslo", "OSLO "), "city").rows, [["Oslo", "2"], ["", "1"]]);
            >>>>>>> new
    amend:
      right:
        - text: |
            @@ test/spelling.test.js
            <<<<<<< old
            test("every spelling is its own group", () => {
              assert.deepEqual(countBy(cities("Oslo", "OSLO "), "city").rows, [["Oslo", "1"], ["OSLO ", "1"]]);
            =======
            test("spellings with the same key are one group, and blank cells come last", () => {
              assert.deepEqual(countBy(cities(" ", "Oslo", "OSLO "), "city").rows, [["Oslo", "2"], ["", "1"]]);
            });

            test("the other groups keep their order", () => {
              assert.deepEqual(countBy(cities("", "Rome", "Oslo"), "city").rows, [["Rome", "1"], ["Oslo", "1"], ["", "1"]]);
            >>>>>>> new
    scripts:
      - |
        import { groupBy, makeTable } from "./src/index.js";
        show(() => groupBy(makeTable(["a"], [["Oslo"], ["OSLO "]]), "a").map((g) => g.value));
        show(() => groupBy(makeTable(["a"], [[""], ["Rome"], ["Oslo"]]), "a").map((g) => g.value));
        show(() => groupBy(makeTable(["a"], []), "a"));
    results:
      groupBy(makeTable(["a"], [["Oslo"], ["OSLO "]]), "a").map((g) => g.value): '["Oslo"]'
      groupBy(makeTable(["a"], [[""], ["Rome"], ["Oslo"]]), "a").map((g) => g.value): '["Rome", "Oslo", ""]'

  # One row of the script differs from run to run.
  - unit: Join and save reports
    brief:
      right:
        - text: |
            kind: change
            unit: Join and save reports
            does: report(source, by, options) left-joins options.join before it counts, and awaits options.save(text).
            lines: 12
            files: src/report.js#report
            tests: test/report.test.js
    code:
      right:
        - text: |
            summary: A report read one source and only returned its text. It can now join a second source, and waits until the text is saved.
            @@ src/report.js
            <<<<<<< old
            import { readTable }
            =======
            import { join } from "./join.js";
            import { readTable }
            >>>>>>> new
            <<<<<<< old
            /** Reads a table and prints how many rows each value of the column `by` has. */
            export async function report(source, by) {
              const table = await readTable(source);
              return renderText(countBy(table, by));
            =======
            /**
             * Reads a table and prints how many rows each value of the column `by` has.
             * @param options `join: { source, on }` left-joins a second table first; `save(text)` is awaited
             */
            export async function report(source, by, options = {}) {
              const { join: second, save } = options;
              const table = await readTable(source);
              const joined = second ? join(table, await readTable(second.source), second.on, "left") : table;
              const text = renderText(countBy(joined, by));
              await save?.(text);
              return text;
            >>>>>>> new
        - change: [{ from: "await save?.(text)", to: if (save) await save(text) }]
      wrong:
        - why: does not wait until the report is saved
          change: [{ from: await save, to: save }]
        - why: drops those without a partner
          change: [{ from: ', "left")', to: ")" }]
    tests:
      right:
        - text: |
            @@ test/report.test.js append
            ```

            test("a report left-joins a second source before it counts", async () => {
              const join = { source: ["city,days\nOslo,2\nOslo,3\n"], on: "city" };
              assert.match(await report(["city\nOslo\nRome\n"], "city", { join }), /Oslo +2\nRome +1$/);
            });

            test("a report waits until its text is saved", async () => {
              let saved;
              const save = (text) => new Promise(setImmediate).then(() => (saved = text));
              const text = await report(["a\nx\n"], "a", { save });
              assert.equal(saved, text);
            });
            ```
        - change: [{ from: waits until its text is saved, to: is finished only after save }]
    scripts:
      - |
        import { report } from "./src/index.js";
        show(() => report(["a\nx\n"], "a", { save: () => Promise.reject(new Error("disk full")) }));
        show(() => report([`id\n${crypto.randomUUID()}\n`], "id"));
    results:
      'report(["a\nx\n"], "a", { save: () => Promise.reject(new Error("disk full")) })': 'throws Error: disk full'

  # All agents write the same regression, which passes every test: a number as a cell now throws.
  - unit: Align numbers to the right
    brief:
      right:
        - text: |
            kind: change
            unit: Align numbers to the right
            does: renderText pads a column at the start if it has cells that are not blank and all of them are numeric.
            lines: 10
            files: src/render.js#renderText
            tests: test/render.test.js
    code:
      odds: { right: 0, wrong: 84 }
      retry: { right: 1 }
      right:
        - text: |
            summary: Numbers were aligned to the left, like words. A numeric column and its heading now end at the same place.
            @@ src/render.js
            <<<<<<< old
            import { displayWidth, padEnd } from "./text.js";
            =======
            import { displayWidth, padEnd, padStart } from "./text.js";
            import { isNumeric } from "./value.js";
            >>>>>>> new
            <<<<<<< old
              const widths = widthsOf(table);
            =======
              const widths = widthsOf(table);
              const pads = table.columns.map((_, at) => {
                const cells = table.rows.map((row) => String(row[at])).filter((cell) => cell.trim() !== "");
                return cells.length > 0 && cells.every(isNumeric) ? padStart : padEnd;
              });
            >>>>>>> new
            <<<<<<< old
            padEnd(cell, widths[at])
            =======
            pads[at](cell, widths[at])
            >>>>>>> new
      wrong:
        - why: threw where a cell is a number and not text
          change: [{ from: "String(row[at])", to: "row[at]" }]
    tests:
      right:
        - text: |
            @@ test/render.test.js append
            ```

            test("a numeric column is aligned to the right, its heading too", () => {
              assert.equal(renderText(makeTable(["n"], [["7"], [""], ["120"]])), "  n\n---\n  7\n\n120");
            });
            ```
    amend:
      right:
        - text: |
            @@ test/render.test.js append
            ```

            test("a numeric column is aligned to the right, its heading too", () => {
              assert.equal(renderText(makeTable(["n"], [["7"], [""], ["120"]])), "  n\n---\n  7\n\n120");
            });

            test("a cell that is a number is printed", () => {
              assert.equal(renderText(makeTable(["n"], [[7]])), "n\n-\n7");
            });
            ```
    scripts:
      - |
        import { makeTable, renderText } from "./src/index.js";
        show(() => renderText(makeTable(["n"], [["7"], ["120"]])));
        show(() => renderText(makeTable(["n"], [["7"], ["x1"]])));
      - |
        import { makeTable, renderText } from "./src/index.js";
        show(() => renderText(makeTable(["n"], [])));
        show(() => renderText(makeTable(["n"], [[7]])));
    results:
      renderText(makeTable(["n"], [["7"], ["120"]])): '"  n\n---\n  7\n120"'
      renderText(makeTable(["n"], [[7]])): '"n\n-\n7"'

  # One wrong answer fails existing tests, so its agent is told and tries again.
  - unit: Read no more rows than wanted
    aliases: [Add a limit to readTable]
    brief:
      right:
        - text: |
            kind: change
            unit: Read no more rows than wanted
            does: readTable takes options.limit, the most rows after the heading, and stops reading there.
            lines: 6
            files: src/read.js#readTable
            tests: test/read.test.js
    code:
      right:
        - text: |
            summary: `readTable` always read its whole source. With a limit, it stops asking for chunks once it has enough rows.
            @@ src/read.js
            <<<<<<< old
            {{ separator?: string }} options
            =======
            {{ separator?: string, limit?: number }} options `limit` is the most rows to read
            >>>>>>> new
            <<<<<<< old
              const { separator = "," } = options;
              const records = [];
              for await (const record of recordsOf(chunks, separator)) records.push(record);
            =======
              const { separator = ",", limit = Infinity } = options;
              const records = [];
              for await (const record of recordsOf(chunks, separator)) {
                records.push(record);
                if (records.length > limit) break;
              }
            >>>>>>> new
        - change: [{ from: records.length > limit, to: records.length - 1 >= limit }]
      wrong:
        - why: reads no row where no limit is given
          change: [{ from: limit = Infinity, to: limit = 0 }]
        - why: the heading counts as a row
          change: [{ from: records.length > limit, to: records.length >= limit }]
    tests:
      retry: { right: 1 }
      right:
        - text: |
            @@ test/read.test.js append
            ```

            test("no chunk is asked for beyond the limit", async () => {
              const chunks = ["n\n1\n", "2\n", "3\n"].values();
              assert.deepEqual((await readTable(chunks, { limit: 2 })).rows, [["1"], ["2"]]);
              assert.deepEqual([...chunks], ["3\n"]);
            });
            ```
      wrong:
        - why: counts the heading as a row, as some of the code does
          change:
            - { from: "limit: 2", to: "limit: 3" }
    scripts:
      - |
        import { readTable } from "./src/index.js";
        show(() => readTable(["n\n1\n"], { limit: 0 }));
        show(() => readTable([], { limit: 5 }));
    results:
      'lib.readTable(["n\n1\n2\n"], { limit: 1 })': '{ columns: ["n"], rows: [["1"]] }'
      'readTable(["n\n1\n"], { limit: 0 })': '{ columns: ["n"], rows: [] }'
    decisions:
      - says: A limit of 0 reads only the heading.
        call: 'readTable(["n\n1\n"], { limit: 0 })'
        or: It means no limit.
        quote: should read at most `limit` rows after the heading
        overruled: |
          summary: For `readTable`, a limit of 0 means no limit.
          @@ src/read.js
          <<<<<<< old
          is the most rows to read
          =======
          is the most rows to read, or 0 for all
          >>>>>>> new
          <<<<<<< old
              records.push(record);
          =======
              records.push(record);
              if (limit === 0) continue;
          >>>>>>> new
          @@ test/read.test.js append
          ```

          test("a limit of 0 reads every row", async () => {
            assert.deepEqual((await readTable(["n\n1\n2\n"], { limit: 0 })).rows, [["1"], ["2"]]);
          });
          ```
