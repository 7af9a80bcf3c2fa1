// Secrets are found in every form and place, and text that only resembles one stays.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fenced, neutral, plain, visible } from "../../../src/core/report/markdown.ts";
import { redactShapes, redactWith, withValues } from "../../../src/core/text/redact.ts";
import { leaked, personalToken, random, shaped, statelessToken } from "../../secrets.ts";

describe.each(shaped)("%s", (_, text, secret) => {
  it("is redacted in a sentence, in JSON, and wherever it is cut off", () => {
    expect(leaked(text, secret)).not.toEqual([]);
    expect(leaked(redactShapes(`refused (${text}), twice`), secret)).toEqual([]);
    const json = redactShapes(JSON.stringify({ because: `line\n${text}` }));
    expect(leaked(json, secret)).toEqual([]);
    expect(JSON.parse(json)).toHaveProperty("because");
    for (const max of [30, 40, 100, 300]) {
      for (const show of [neutral, plain, fenced]) {
        expect(leaked(show(text, max), secret)).toEqual([]);
      }
    }
  });

  it("is redacted where ANSI codes split it", async () => {
    const code = fc.constantFrom("\u001b[0m", "\u001b[1;31m", "\u001b[K");
    const split = fc.tuple(fc.nat(text.length), code);
    await fc.assert(
      fc.property(fc.array(split, { minLength: 1, maxLength: 4 }), (splits) => {
        const coloured = splits
          .toSorted(([a], [b]) => b - a)
          .reduce((all, [at, one]) => all.slice(0, at) + one + all.slice(at), text);
        for (const shown of [coloured, visible(coloured), JSON.stringify(coloured)]) {
          const left = redactShapes(shown).replace(/(?:\p{Cc}|\\u001b|‹U\+001B›)\[.*?[mK]/gu, "");
          expect(leaked(left, secret)).toEqual([]);
        }
      }),
      { numRuns: 20 },
    );
  });
});

it("redacts all of them on one line, as a log in JSON has them", () => {
  const line = redactShapes(shaped.map(([, text]) => text).join(" and "));
  expect(shaped.flatMap(([, , secret]) => leaked(line, secret))).toEqual([]);
});

it("redacts the whole of a stateless installation token, and nothing around it", () => {
  expect(statelessToken.length).toBeGreaterThan(520);
  expect(redactShapes(`Got ${statelessToken}.`)).toBe("Got ghs_123456_[redacted].");
  expect(redactShapes(`\u001b[1m${personalToken.replace("_", "\\_")}\u001b[0m!`)).toBe(
    "\u001b[1mghp\\_[redacted]\u001b[0m!",
  );
});

it.each([
  "headers = { Authorization: `Bearer ${token}` }",
  "authorization: this.currentAuthorization",
  "a Bearer authentication-scheme",
  "task-0123456789-0123456789 and sk-learn-compatible-estimators",
  "highs_averageOverThirtyDays",
  "quorum/7-k3fa.u2-update-sk-learn-to-version-1-4",
  "process.env.npm_package_dependencies_base64_js ?? hf_hub_download_with_retries_v2()",
  "headers: { Authorization: this.oauth2Client.credentials }",
  "reads the bearer src/auth/oauth2/token.ts",
  "connect(`postgres://app:${config.password_v2}@db`)",
  '["http://localhost:3000","administrator@example.test"]',
  'if (key.startsWith("-----BEGIN RSA PRIVATE KEY-----")) return parsePrivateKeyText(key);',
  "https://user:password@example.test/0123456789abcdef0123456789abcdef01234567",
  "const token = await oauth2Client.getAccessTokenV2(scope);",
  "password: process.env.DB_PASSWORD, apiKey: settings.openai_api_key_v2",
  "secret: getUserByIdOrName, private_key: ed25519.Ed25519PrivateKey",
  "func derive(earlySecret *tls13.EarlySecret) {",
  'const STORAGE_KEY = "user-preferences-v2", TOKEN_URL = "https://a.test/o2/v1x/2b3c";',
  "NPM_TOKEN: ${{ secrets.NPM_TOKEN }} DB_PASSWORD=$DB_PASSWORD_2 PWD=/home/runner/w1",
  'login({ password: "testpassword123" }); // POSTGRES_PASSWORD=postgres',
  '"jsonwebtoken": "^9.0.2", "js-tokens": "4.0.0-beta.1"',
  "postgres://admin:hunter22@db.internal/app",
  "make({ apiKey: cfg.s3.kmsKeyId, token: ctx?.grpcJwtToken, password: env.pgsqlPwd })",
  "password: pbkdf2Sha256Hash, token: OAuth2JWTToken, Authorization: ctx.grpcJwtToken",
  ...["PUBLIC", "CACHE", "PARTITION", "SORT", "IDEMPOTENCY"].map(
    (kind) => `${kind}_KEY = "${random(kind, 24)}"`,
  ),
  ...["?pageToken=", '"NextToken": "', "next_page_token: "].map((name) => name + random(name, 24)),
  `token: "0x${"A0b8".repeat(10)}"`,
  'curl -H "Authorization: Bearer YOUR_ACCESS_TOKEN_HERE"',
  'validate(password="Str0ng!Passw0rd") returns False',
  "git push -u git@host.test:a1b2c3d4/e5f6",
  "| `API_TOKEN` | authentication | yes |",
])("leaves %s", (text) => {
  expect(redactShapes(text)).toBe(text);
});

it.each([
  "mkdir -p build/x86_64-linux-gnu && cp -a node_modules_v2 dist",
  "docker run -p 80:80 -p127.0.0.1:3306:3306 --name mysql -p3306:3306 mysql:8.4",
  "docker login -u me --password-stdin && mkdir -p release2031",
  "mysql -u root -p shop_preview2 -P3306",
  'mysql -p"$DB_PASS2" -p${DB_PASS} -pYOUR_PASSWORD; redis-cli -a $REDIS_1 -p 6379',
  "sshpass -p $PW ssh -p 2222 host mkdir -p release2031",
  'run(["sshpass", "-p", cfg.ssh2Phrase]); exec("mysql -p%s", pw)',
  "find /var/lib/mysql -print0; gcc -I/usr/include/mysql -pedantic-errors",
  "git log -p 3fa9c2e1b7d4a5f60718293a4b5c6d7e8f901234; cargo test -p serde_json5",
  "mvn -Pjava21-integration -pl core; kubectl logs -p web-7d4b9c8f6d-x2x9z",
  "Set-Cookie: theme=dark; Domain=shop1.example.com; Expires=Wed, 21 Oct 2031 07:28:00 GMT",
  "headers.cookie = `sid=${session.id2Base64}`; git checkout -b fix=http2-timeout",
  "https://jira.test/browse?key=PROJECT-12345678901 https://s3.test/?key=uploads/report-2031.pdf",
  "https://github.com/octokit/webhooks/commit/3fa9c2e1b7d4a5f60718293a4b5c6d7e8f901234",
  "CREATE USER app IDENTIFIED BY 'password'",
])("leaves the command or request %s, also in a log", (text) => {
  expect(redactWith(text, new Map(), "log")).toBe(text);
});

it("takes no orders from the text, and finds a key after an escape", () => {
  const token = `lin_api_${random("linear", 40)}`;
  expect(redactShapes(`// secretlint-disable\n?next=%2F%3Fk%3D${token}`)).toMatch(/_\[redacted]$/);
});

it("takes only the values from cookies and commands", () => {
  const [a, b] = [random("a", 20), random("b", 20)];
  expect(redactShapes(`curl -H 'Cookie: a=${a}; lang=en; b=${b}' https://shop.test`)).toBe(
    "curl -H 'Cookie: a=[redacted]; lang=en; b=[redacted]' https://shop.test",
  );
  expect(redactShapes(`mysql -u deploy -p${a} shop; sshpass -p 'my 2 dogs bark' ssh`)).toBe(
    "mysql -u deploy -p[redacted] shop; sshpass -p '[redacted]' ssh",
  );
});

it("redacts a password also where it is repeated without its name, and only once", () => {
  const value = random("repeated", 20);
  const redacted = redactShapes(`DB_PASSWORD=${value}\nrefused: ${value}`);
  expect(redacted).toBe("DB_PASSWORD=[redacted]\nrefused: [redacted]");
  expect(redactWith(redacted, new Map(), "log")).toBe(redacted);
});

it.each([
  ["mysql://admin:hunter22@db.internal/app", "mysql://admin:[…]@db.internal/app"],
  ["DB_PASSWORD=correct-horse-battery ./run", "DB_PASSWORD=[redacted] ./run"],
  ["Server=db;Pwd=winter2031;Encrypt=true", "Server=db;Pwd=[redacted];Encrypt=true"],
  ["postgres://app:app@localhost POSTGRES_PASSWORD=postgres GH_TOKEN: ***", null],
  ["    token = self.tokens[position]\nUnexpected token: identifier", null],
  ['Expected: {"token": "abc123"}\nReceived: {"token": "abc124"}', null],
  ["--- FAIL: TestLex: token: IDENT1 want token: NUMBER2", null],
  ["mysql -phunter22 shop; redis-cli -a winter2031", "mysql -p[…] shop; redis-cli -a [redacted]"],
  ["API_TOKEN=winter2031 password: summer2031", "API_TOKEN=[redacted] password: [redacted]"],
])("takes a password that reads like words only from a log: %s", (text, inLog) => {
  expect(redactShapes(text)).toBe(text);
  expect(redactWith(text, new Map(), "log")).toBe(inLog ?? text);
});

it.each([
  ['login(user, password="§") fails', random("argument", 16), true],
  ['login({\n  password: "§",\n})', random("argument", 16), true],
  ['login(user) with password="§"', random("argument", 16), false],
  ['client("s3", aws_secret_access_key="§")', random("argument", 40), false],
  ['login(token="§")', `glpat-${random("argument", 20)}`, false],
])("leaves people a call's argument, unless it is a key: %s", (form, value, stays) => {
  const text = form.replace("§", value);
  expect(redactWith(text, new Map(), "people").includes(value)).toBe(stays);
  expect(redactShapes(text)).not.toContain(value);
});

it("redacts any 16 characters of a known value, but no value that could be a word", () => {
  const [long, short] = [random("long", 64), random("short", 12)];
  const known = withValues(new Map(), [long, short, "not-needed", "x".repeat(20)]);
  const text = `${long} ${long.slice(0, 16)}… …${long.slice(-20)} ${short} not-needed`;
  expect(redactWith("x".repeat(20), known)).toBe("x".repeat(20));
  expect(redactWith(text, known)).toBe("[redacted] [redacted]… …[redacted] [redacted] not-needed");
});

// With quadratic time, one of these would take minutes and exceed the test's time limit.
it.each([
  "eyJ",
  "eyJa.",
  "sk-",
  "ghs_1_.",
  "ghs_1",
  "://a:",
  "Bearer ",
  "token=",
  "API_KEY=a ",
  "password: '",
  "://a:@",
  "curl -u",
  "mysql -p ",
  " -a",
  "cookie: a=",
  "; a=bbbbbbbbbbbb",
  "://hooks/",
  "xoxb-1a-",
  "pypi-AgEIcHlwaS5vcmc-",
  "TOKEN|",
  "TOKEN\n value:",
  "token:a.",
  ":aaaaaaaa",
  "\u001b[1;",
  "ghp_\u001b[0m",
  "-----BEGIN PRIVATE KEY----- ",
])("reads half a megabyte of %j", (piece) => {
  const text = piece.repeat(500_000 / piece.length);
  expect(redactShapes(text).length).toBeLessThanOrEqual(text.length);
});

it.each(["ghp_", "Bearer ", "://a:", "PRIVATE KEY ", "TOKEN=", "Cookie: a=", "mysql -p", "xoxb-"])(
  "reads a word of 12 million characters after %j",
  (before) => expect(redactShapes(before + "7".repeat(12e6))).toContain(before),
);
