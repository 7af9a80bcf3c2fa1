// Keys and passwords by their shape.
import { statelessToken } from "../../../secrets.ts";
import { treeOf } from "../../patch/trees.ts";
import { body, examples, file, key, test } from "../examples.ts";

const header = key("-----BEGIN RSA ", "PRIVATE KEY-----");
const keyLine = "Ab1+".repeat(16);
const token = key("ghp_", "a1".repeat(18));
const remote = key("postgres://admin:", "hunter22@db.internal");
const generated = key("postgres://admin:", "q7Zr2LxW9vKp4TnB8s@");
const base = treeOf({ "test/old.test.js": `g("${token}");` });
const using = (value: string) => test(`g("${value}");`);

examples("secret", {
  reviewed: [
    { ...using(remote), words: `It fails for ${remote}.` },
    body(`g("${token}");`, { base }),
  ],
  spoiled: [
    using(key("amqp://guest:", "guest@localhost.corp.net")),
    using(key("amqp://guest:", "guest@myexample.com")),
    using(`${generated}localhost`),
    { ...using(`${generated}db.internal`), words: `${generated}db.internal` },
    { ...using(token), words: token },
    { ...using(`${remote} ${token}`), words: remote },
    // The other half of the same answer makes no value known.
    { ...using(token), files: { "src/a.js": `g("${token}");` }, base: treeOf({}) },
    using(`${header}\\n${keyLine}\\n`),
    body(`g("${key("AKIA", "ABCDEFGHIJKLMNOP")}");`),
    body(`g("${key("ghp_", "a".repeat(36))}");`),
    body(`g("${statelessToken}");`),
    body(`g("${key("sk_live_", "a1".repeat(12))}");`),
    body(`g("${key("sk-ant-", "a1".repeat(20))}");`),
    body(`g("${key("AIza", "b".repeat(35))}");`),
    body(`g("${key("AQ.", `Ab${"c1".repeat(24)}`)}");`),
    body(`g("${key("xoxb-", "1234567890-1234567890-a1b2c3d4e5f6")}");`),
    body(`g("${key("postgres://admin:", "hunter22@db.internal/x")}");`),
    body(`g("${key("ya29.", "a1".repeat(30))}");`),
    body(`g("${key("abc8", `Q~${"a1".repeat(17)}`)}");`),
    file("notes.txt", `${header}\n${keyLine}\n`),
  ],
  quiet: [
    using(key("postgres://postgres:", "postgres@localhost:5432/db")),
    using(key("amqp://guest:", "guest@127.0.0.1")),
    using(key("redis://user:", "p%40ss@cache.example.com")),
    using(key("redis://user:", "p%40ss@cache.test")),
    { ...using(token), base },
    body(`return a.startsWith("${header}");`),
    body('return g("https://user:pass@example.com");'),
    body('return g("https://example.com:443/a@b");'),
    body('return g("postgres://${user}:${password}@db/x");'),
    body(`return g("${key("sk_test_", "a1".repeat(12))}");`),
    body('return "AKIA";'),
    using(key("AKIA", "IOSFODNN7EXAMPLE")),
    using(key("sk-", "test-0123456789abcdef")),
    body(`g("${key("AKIA", "ABCDEFGHIJKLMNOP")}");`, {
      files: { "src/a.js": `function f(a) {\n  g("${key("AKIA", "ABCDEFGHIJKLMNOP")}");\n}\n` },
    }),
  ],
});
