// How tests in PHP are found, run and read.
import type { Testing } from "../testing.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:phpunit|pest|artisan test|composer (?:run )?test)\b/u],
    setups: [{ program: "php", actions: /\/setup-php$/u, input: "php-version", images: /^php$/u }],
    toolVariables: /^COMPOSER_/u,
  },
  // PHPUnit names its tests in JUnit XML, which already has a reader.
  runners: [],
  withFailingTest,
  fileNames: [/Test\.php$/],
  ambiguousNames: /^[^.]*\.php$/,
};

/** PHPUnit runs only the class that the file is named after, so the test goes into that class. */
function withFailingTest(text: string, n: number): string | null {
  const head = /^[ \t]*(?:final )?class \w*Test\s+extends\s[^{]*\{/mu;
  const test = `public function testQuorumControl${n}() { throw new \\Exception("control"); }`;
  return head.test(text) ? text.replace(head, (found) => `${found}\n    ${test}\n`) : null;
}
