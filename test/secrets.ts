// Made-up secrets of every kind. They are generated, so that no scanner finds one in the source.
import { createHash } from "node:crypto";
import { keys } from "./keys.ts";

/** Letters and digits, the same for the same seed, with a digit first. */
export function random(seed: string, length: number): string {
  const bytes = createHash("shake256", { outputLength: 2 * length }).update(seed);
  return `7${bytes.digest("base64").replace(/\W/g, "")}`.slice(0, length);
}

const signature = `${random("signature", 40)}-_${random("rest", 44)}`;
const jwt = `eyJ${random("header", 33)}.eyJ${random("claims", 390)}.${signature}`;

export const statelessToken = `ghs_123456_${jwt}`;
export const personalToken = `ghp_${random("ghp", 36)}`;

/** Secrets that their shape gives away: name, text, and the part that must never be seen. */
export const shaped: readonly (readonly [name: string, text: string, secret: string])[] = [
  ...["ghp_", "gho_", "ghu_", "ghs_", "ghr_"].map((prefix) => after(prefix, random(prefix, 36))),
  after("ghs_123456_", jwt),
  after(btoa("x-access-token:"), btoa(statelessToken)),
  after("github_pat_", `${random("a", 22)}_${random("b", 59)}`),
  after("sk-", random("sk", 48)),
  after("sk-proj-", `${random("c", 70)}_${random("d", 80)}`),
  after("sk-ant-", `api03-${random("e", 90)}`),
  after("AIza", random("f", 35)),
  after("AQ.", random("aq", 50)),
  after("npm_", random("g", 36)),
  after("Authorization: Bearer ", random("h", 30)),
  after('"authorization":"token ', random("i", 40)),
  after("Authorization: Basic ", btoa("someone:their password")),
  after(["AK", "IA"].join(""), random("id", 16).toUpperCase()),
  after("ya29.", random("ya", 80)),
  after("GOCSPX-", random("go", 28)),
  after("glpat-", random("gitlab", 20)),
  after("gsk_", random("groq", 52)),
  after("xoxb-", `1234567890-1234567890-${random("slack", 24)}`),
  after("sk_live_", random("stripe", 24)),
  after("pypi-AgEIcHlwaS5vcmc", random("pypi", 70)),
  after("pypi-AgENdGVzdC5weXBpLm9yZw", random("test pypi", 70)),
  after("hf_oauth_", random("hub", 34)),
  after("xoxs-", random("slack session", 40)),
  after("lin_api_", random("linear", 40)),
  after("dp.st.prod.", random("doppler", 43)),
  after("123456789:", `A${random("telegram", 34)}`),
  after(["abc8", "Q~"].join(""), random("entra", 34)),
  ...[
    "AWS_SECRET_ACCESS_KEY=",
    "aws_session_token = ",
    '"SecretAccessKey": "',
    "<SecretAccessKey>",
    "export AZURE_STORAGE_KEY=",
    "AccountName=a;AccountKey=",
    "SharedAccessKey=",
    "?sv=2024&sig=",
    "&X-Amz-Signature=",
    "User Id=sa;Password=",
    "DB_PASSWORD_PROD: ",
    "secret_key_base: ",
    "${SMTP_PASS:-",
    ":_authToken=",
    "x-api-key: ",
    "login --password ",
    "**Token:** `",
    'getenv("API_KEY", "',
    "'client_secret' => '",
    "`DB_PASSWORD`: `",
    "Set `DB_PASSWORD` to `",
    "- name: DB_PASSWORD\n  value: ",
    '{"name": "DB_PASSWORD", "value": "',
    "curl -s -u admin:",
    "Cookie: sessionid=",
    "cookie: theme=dark; _ga=GA1.2.3; connect.sid=s%3A",
    "< Set-Cookie: __Host-id=",
    '"Cookie": "a=1; b=',
    "curl -b 'session=",
    "cookies={'sessionid': '",
    "SESSION_COOKIE=",
    "keytool -storepass ",
    "curl --cookie remember=",
    "mysql -h db -u deploy -p",
    "/usr/bin/mysqldump \\\n  -uroot -p'",
    "docker login ghcr.io -u me -p ",
    "['docker', 'login', '-p', '",
    "redis-cli -h cache -a ",
    "sshpass -p ",
    "sqlcmd -U sa -P ",
    "ldapsearch -D cn=admin -w ",
    "CREATE USER app IDENTIFIED BY '",
    "alter user app identified with caching_sha2_password by '",
    "https://maps.test/api?key=",
    "https://discord.com/api/webhooks/123456789012345678/",
    "https://chat.test/hooks/",
    "https://api.telegram.org/bot123456789:",
  ].map((name) => after(name, random(name, 32))),
  ["a URL without a user", `redis://:${random("k", 16)}@cache:6379`, random("k", 16)],
  ["a table", `| DB_PASSWORD | ${random("m", 16)} |`, random("m", 16)],
  ["a token with dots", `token: M${random("n", 23)}.Cl2FMQ`, random("n", 23)],
  ["a Go DSN", `app:${random("l", 16)}@tcp(db:3306)/app`, random("l", 16)],
  ["a URL", `https://me:${random("j", 20)}@host.test/`, random("j", 20)],
  ["a PEM key", keys.privateKey, keys.privateKey.split("\n").slice(1, -3).join("\n")],
];

function after(prefix: string, secret: string) {
  return [prefix, prefix + secret, secret] as const;
}

/** The parts of 16 characters of a secret that a text shows, with or without escapes in it. */
export function leaked(text: string, secret: string): readonly string[] {
  const bare = text.replaceAll("\\", "");
  const parts = Array.from({ length: secret.length - 15 }, (_, at) => secret.slice(at, at + 16));
  return parts.filter((part) => text.includes(part) || bare.includes(part));
}
