// How tests in PHP are found, run and read.
import type { Testing } from "../testing.ts";

export const testing: Testing = {
  // PHPUnit names its tests in JUnit XML, which already has a reader.
  runners: [],
  withFailingTest,
  defaultCommand,
  fileNames: [/Test\.php$/],
  ambiguousNames: /^[^.]*\.php$/,
};

/** The sandbox has no /etc/php, so the command enables the extensions that are not built in. */
const commandFor = (phpunit: string): string =>
  "d=$(mktemp -d); for e in ctype dom iconv mbstring phar tokenizer xml xmlwriter; " +
  "do php -m | grep -qix $e || echo extension=$e; done >$d/php.ini; " +
  `PHP_INI_SCAN_DIR=:$d ${phpunit} --log-junit $d/junit.xml; r=$?; cat $d/junit.xml; exit $r`;

/** Null for a Composer project without a committed `vendor`: the sandbox would not have it. */
function defaultCommand(read: (path: string) => string | null): string | null {
  const settings = read("phpunit.xml") ?? read("phpunit.xml.dist");
  if (settings === null) return null;
  if (read("vendor/bin/phpunit") !== null) return commandFor("php vendor/bin/phpunit");
  const needsVendor = read("composer.json") !== null || settings.includes("vendor/autoload.php");
  return needsVendor && read("vendor/autoload.php") === null ? null : commandFor("phpunit");
}

/** PHPUnit runs only the class that the file is named after, so the test goes into that class. */
function withFailingTest(text: string, n: number): string | null {
  const head = /^[ \t]*(?:final )?class \w*Test\s+extends\s[^{]*\{/mu;
  const test = `public function testQuorumControl${n}() { throw new \\Exception("control"); }`;
  return head.test(text) ? text.replace(head, (found) => `${found}\n    ${test}\n`) : null;
}
