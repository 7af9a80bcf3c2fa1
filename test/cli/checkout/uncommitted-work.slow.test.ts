// Which uncommitted files a check reads.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { saveStart } from "../../../src/cli/agents/turn.ts";
import { readSides } from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { personalToken, random } from "../../secrets.ts";
import { repositoryAfter, runScript } from "./repository.ts";

type Files = Readonly<Record<string, string>>;

const password = random("local", 20);
const committed: Files = {
  "src/app.js": 'read("config.json", "rates.csv", "token.txt");\n',
  "src/config.js": "export const port = 1;\n",
  "app/.env": "DB_PASSWORD=changeme\n",
  ".env.example": "PORT=1\n",
  "config/database.yml": "password: changeme\n",
  "compose.yml": "services: {}\n",
  "locales/en.json": "{}\n",
  "locales/passwords.yml": "a: b\n",
  "db/migrations/1/up.sql": "\n",
  "README.md": "Keep your own notes in notes.txt.\n",
};

function write(top: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text);
  }
}

async function readAfter(files: Files, script = ":") {
  const top = repositoryAfter(":");
  write(top, committed);
  runScript(top, "save second");
  write(top, files);
  runScript(top, script);
  const checkout = openCheckout(top);
  const { base, head, notes } = await readSides(checkout, checkout.head);
  return { top, checkout, notes, paths: changesBetween(base, head).map(({ path }) => path) };
}

const credentials: Files = {
  "app/.env": "DB_PASSWORD=plain\n",
  "config/database.yml": "password: winter2031\n",
  "prod.env": "A=b\n",
  ".dev.vars": "A=b\n",
  "secrets.json": "{}\n",
  "terraform.tfvars": "a = 1\n",
  ".aws/credentials": "[default]\n",
  "token.txt": password,
  "config.json": `{ "db": { "password": "${password}" } }`,
  "src/local_settings.py": 'PASSWORD = "winter2031"\n',
  "locales/account.json": `{ "key": "${personalToken}" }`,
  "test/.env.test": "A=b\n",
  "test/auth.json": `{ "password": "${password}" }`,
  "e2e/.auth/user.json": "{}\n",
  "compose.yml": "services: { db: { environment: { DB_PASSWORD: winter2031 } } }\n",
  "run.sh": "DB_PASSWORD=winter2031 node src/app.js\n",
};

it.each([":", "git add src config.json prod.env app"])(
  "leaves credentials out after `%s`, and names their files",
  async (script) => {
    const { top, checkout, paths, notes } = await readAfter(credentials, script);
    expect(paths).toEqual([]);
    expect(notes).toHaveLength(1);
    for (const path of Object.keys(credentials)) expect(notes[0]).toContain(path);
    const start = join(top, ".git/start.json");
    saveStart({ top, head: checkout.head }, start);
    expect(JSON.parse(readFileSync(start, "utf8"))).toEqual({ head: checkout.head, files: {} });
  },
);

it("leaves out what lies around until it is added", async () => {
  const files = {
    "notes.txt": "mine\n",
    "dump.sql": "mine\n",
    "scratch/customers.csv": "mine\n",
    "deploy.py": `DB_PASSWORD = "${password}"\n`,
  };
  const { paths, notes } = await readAfter(files, "git add dump.sql");
  expect(paths).toEqual(["dump.sql"]);
  expect(notes).toEqual([expect.stringMatching(/deploy\.py.*notes\.txt.*customers\.csv/u)]);
});

it("reads every file that the change needs", async () => {
  const files = {
    "src/new.js": 'import data from "../data/units"; render(`../views/${name}`, "schema.xml");\n',
    "src/client.js": `const key = "${personalToken}";\n`,
    "src/config.js": `export const key = "${personalToken}";\n`,
    "src/credentials.js": "export const read = () => process.env.TOKEN;\n",
    "data/units.json": "{}\n",
    "views/page.hbs": "{{> 'head.part' }}\n",
    "head.part": "a\n",
    "schema.xml": "<a/>\n",
    "rates.csv": "1\n",
    "locales/passwords.yml": "a: c\n",
    "locales/de.json": '{ "password": "Passwort-eingeben" }\n',
    "db/migrations/2/up.sql": "select 1;\n",
    "packages/new/package.json": '{ "dependencies": { "jsonwebtoken": "9.0.2" } }\n',
    "test/fixtures/login.json": `{ "password": "${password}" }\n`,
    "test/fixtures/server.pem": "made up\n",
    ".env.example": "PORT=1\nAPI_KEY=your-key-goes-here\n",
    "compose.yml": "services: { db: { environment: { POSTGRES_PASSWORD: postgres } } }\n",
  };
  const { paths, notes } = await readAfter(files, "git add test/fixtures/server.pem");
  expect(notes).toEqual([]);
  expect(paths.toSorted()).toEqual(Object.keys(files).toSorted());
});
