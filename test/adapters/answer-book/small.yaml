book: 1
about: Round half up

odds: { right: 72, wrong: 9, truncated: 5, overlong: 3, misformatted: 6, refusing: 5 }

requirements:
  odds: { wrong: 0 }
  right:
    - json:
        requirements:
          - id: R1
            ears: The `round` function shall round halves away from zero.
            quote: "`round(-2.5)` should be -3"
            priority: must
            acceptance: "`round(-2.5)` is -3 and `round(2.5)` is 3."

plan:
  odds: { wrong: 0 }
  right:
    - json:
        units:
          - id: u1
            title: Round halves away from zero
            requirements: [R1]
            needs: []
            steps:
              - kind: test
                target: { kind: file, path: test/round.test.js }
                task: Test halves above and below zero.
                accepts: [R1.A1]
                signatureMayChange: false
              - kind: code
                target: { kind: symbol, path: src/round.js, symbol: round, ordinal: 0 }
                task: Round halves away from zero.
                signatureMayChange: false

steps:
  - place: test/round.test.js
    odds: { wrong: 0 }
    right:
      - text: |
          import assert from "node:assert/strict";
          import { test } from "node:test";
          import { round } from "../src/round.js";

          test("[R1.A1] halves are rounded away from zero", () => {
            assert.equal(round(-2.5), -3);
          });

  - place: src/round.js#round
    right:
      - weight: 3
        text: |
          export function round(x) {
            return Math.sign(x) * Math.round(Math.abs(x));
          }
      - change:
          - { from: round(x), to: round(value) }
          - { from: Math.sign(x) * Math.round(Math.abs(x)), to: (Math.sign(value)) * Math.round(Math.abs(value)) }
    wrong:
      - why: rounds positive halves down
        visible: true
        change: [{ from: Math.sign(x) * Math.round(Math.abs(x)), to: -Math.round(-x) }]
      - why: forgets the sign
        change: [{ from: Math.sign(x) * Math.round(Math.abs(x)), to: Math.round(Math.abs(x)) }]
