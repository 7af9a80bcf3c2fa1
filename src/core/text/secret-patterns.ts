// What a secret looks like: the one set of patterns behind redaction, stand-ins, the red flags on
// secrets, and the files that a check leaves out. All of them take linear time.
import { findPublishedFormats } from "./published-formats.ts";

export interface FoundSecret {
  /** As people are told, such as "a GitHub token". */
  readonly name: string;
  /**
   * `format`: it begins as only secrets do, and is long enough to be whole. `part`: the same, but
   * shorter or only for tests. The others are known by their place: in a URL, in a request or
   * command (`header`), or after a name.
   */
  readonly kind: "format" | "part" | "url" | "header" | "named";
  /** It reads like words, as examples do, so only its place suggests that it is a secret. */
  readonly isPlain: boolean;
  /** Where the prefix or name begins, which may stay visible. */
  readonly start: number;
  /** From the first character of the secret to behind its last. */
  readonly from: number;
  readonly to: number;
}

/** A shorter value may be an ordinary word, such as the key `not-needed` of a local server. */
export const secretCharsMin = 12;

export function findSecrets(text: string): readonly FoundSecret[] {
  const found = text.includes("PRIVATE KEY") ? [...keyLinesIn(text)] : [];
  for (const row of rows) addMatches(found, row, text);
  for (const { service, ...place } of findPublishedFormats(text)) {
    const value = text.slice(place.from, place.to).slice(0, 200);
    if (value.length < secretCharsMin || reference.test(value) || !isRandom(value)) continue;
    // Code may well hold a key of a service's test mode, so that raises no red flag.
    const kind = /_test/.test(text.slice(place.start, place.from)) ? "part" : "format";
    found.push({ name: `a key or token for ${service}`, kind, isPlain: false, ...place });
  }
  for (const { 0: line, 1: cookies = "", index } of text.matchAll(cookieLine)) {
    addMatches(found, cookie, cookies, index + line.length - cookies.length);
  }
  return found;
}

/** @param offset where this text begins in the whole. */
function addMatches(found: FoundSecret[], row: Row, text: string, offset = 0): void {
  const { name, kind, pattern, judge, wholeChars = 0 } = row;
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    const [whole, value = ""] = match;
    const [start, to] = [match.index, match.index + whole.length];
    const from = to - value.length;
    const verdict = judge(value.slice(0, 200), text.slice(start, from), text.slice(to, to + 100));
    // A short value that is no secret may be the name of the next one.
    if (verdict === null && value.length < 64) pattern.lastIndex = from;
    if (verdict === null) continue;
    const own = value.length < wholeChars ? "part" : kind;
    const place = { start: offset + start, from: offset + from, to: offset + to };
    found.push({ name, kind: own, isPlain: verdict === "plain", ...place });
  }
}

// Whether a value is a secret.

/** Gets the value, the text that led to it, and some of what follows. Null for no secret. */
type Judge = (value: string, lead: string, rest: string) => "secret" | "plain" | null;

const hasDigit = (text: string): boolean => /\d/.test(text);
const word = /^(?:[A-Z]+|[a-z]*)\d{0,4}(?:[A-Z][a-z]+){0,5}$/;

/** False for a name, path or branch such as `config_http2_timeout`, which consists of words. */
function isRandom(text: string): boolean {
  const parts = text.split(/[-_./]/);
  const isWords = parts.length >= 3 && parts.every((part) => word.test(part));
  return !isWords && (hasDigit(text) || isGenerated(text));
}

/** Stricter, for values without a prefix: too little of it can be read as words. */
function isGenerated(text: string): boolean {
  if (text.length < secretCharsMin) return false;
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  if (count(/\d[A-Za-z]/g) >= 3 || /[b-df-hj-np-tv-wz]{8}/i.test(text)) return true;
  if ([/\w[!@#^&*]/, /\d/, /[a-z]/, /[A-Z]/].every((one) => one.test(text))) return true;
  // A longer number, as in `Ed25519`, says nothing either way.
  const runs = text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|(?<!\d)\d{1,2}(?!\d)/g) ?? [];
  const readableShare = runs.filter(isReadable).join("").length / runs.join("").length;
  const joints = runs.length - count(/[A-Za-z0-9]+/g);
  return joints >= 3 && readableShare < (/[A-Za-z0-9]{16}/.test(text) ? 0.7 : 0.6);
}

const isReadable = (run: string): boolean =>
  /^(?:a[st]|by|db|i[dfns]|no|o[fnr]|to|up)$/i.test(run) ||
  (run.length >= 3 && /[aeiouy]/i.test(run) && !/[^aeiouy]{5}/i.test(run));

const placeholder = /example|placeholder|changeme|dummy|sample|test|fake|your|xxx|\*\*\*|</i;
/** A variable, a template's field, an address, or what was redacted before. */
const reference = /^(?:\$[A-Za-z_]+$|\$\(|%\w+%$|\[|<)|\$\{|\{\{|#\{|:\/\/|\[redacted\]/;

/** As in `TOKEN=value`, where a shell takes the value as it stands. */
const isShellVariable = (lead: string): boolean => /[A-Z]=$/.test(lead);

const camelCase = /^[a-z]{3,}\d{0,4}(?:[A-Z][a-z]{2,}\d{0,4}){1,6}$/;
const nameEnding = /(?:Key|Token|Secret|Password|Pwd|Hash|Hasher|Credentials)$/;

/** Abbreviations make code such as `cfg.s3.kmsKeyId` or `pbkdf2Sha256Hash` look generated. */
function isIdentifier(value: string, lead: string): boolean {
  if (/["']$/.test(lead) || isShellVariable(lead)) return false;
  const parts = value.replace(/[.!?:]$/, "").split(/[?!]?\./);
  // Some tokens have dots too, but between long random parts.
  const isMember = (part: string) => parts.length > 1 && (part.length < 20 || !isGenerated(part));
  return parts.every(
    (part) =>
      /^[A-Za-z_$][\w$]*$/.test(part) &&
      (isMember(part) || camelCase.test(part) || nameEnding.test(part)),
  );
}

/** The public address of an account or a token on Ethereum. A private key is longer. */
const address = /^0x[\da-fA-F]{40}$/;

const always: Judge = () => "secret";
const ifRandom: Judge = (value) => (isRandom(value) ? "secret" : null);
const ifGenerated: Judge = (value, lead) => {
  if (reference.test(value) || address.test(value) || isIdentifier(value, lead)) return null;
  return isGenerated(value) ? "secret" : null;
};
const unlessPlaceholder: Judge = (value) =>
  !isGenerated(value) && (placeholder.test(value) || /^[A-Z_]+$/.test(value)) ? null : "secret";

/** Other names, such as `STORAGE_KEY`, also have harmless values. */
const passwordName = /^(?:_?(?:pass|pwd)|(?:secret(?:.?key)?|token|credential|api.?key)s?\b)/i;

const judgeAssigned: Judge = (value, lead, rest) => {
  const isQuoted = /["'`]$/.test(lead);
  const isCode = !isQuoted && /^[([]/.test(rest);
  if (isCode || reference.test(value) || address.test(value)) return null;
  const isExample = isQuoted && value.length < 20 && /p[a@]ssw[o0]rd/i.test(value);
  if (!isExample && ifGenerated(value, lead, rest)) return "secret";
  const isInCondition = /["'] : /.test(lead);
  if (!passwordName.test(lead) || isInCondition || placeholder.test(value)) return null;
  if (/^[./~^#]|^[\d.]+$|[^!-~]/.test(value)) return null;
  const isMixed = hasDigit(value) && /[A-Za-z]/.test(value);
  // Without quotes, it may well be an expression, unless a variable is set as in a shell.
  if (!isQuoted && /[.([]/.test(value)) return null;
  const isLiteral = isQuoted || isShellVariable(lead);
  if (isLiteral && isMixed && /^[A-Za-z0-9]{16,}$/.test(value)) return "secret";
  return isMixed || (isLiteral && value.length >= secretCharsMin) ? "plain" : null;
};

/** As tests and documentation write them. */
const examplePassword = /^(?:pass(?:word|wd)?|pwd|secret|bar|test|x+|\*+)$/i;
/** This machine, and the names that RFC 2606 reserves for examples. */
const exampleHosts = [
  /^(?:127(?:\.\d+){3}|0\.0\.0\.0)$/,
  /(?:^|\.)(?:localhost|example\.(?:com|net|org))$|\.(?:example|invalid|test)$/i,
];

const judgeInUrl: Judge = (value, _, rest) => {
  if (reference.test(value)) return null;
  // A password that looks generated may be in use elsewhere, whatever the host.
  if (isGenerated(value) || (value.length >= 16 && hasDigit(value))) return "secret";
  const [host = ""] = /\w(?:[\w.-]*\w)?/.exec(rest) ?? [];
  const isExample = examplePassword.test(value) || exampleHosts.some((one) => one.test(host));
  return isExample || value.includes("$") ? null : "plain";
};

/** Where a command takes a password. Ports, paths and variables may follow the same option. */
const judgePassword: Judge = (value, lead) => {
  const isOther = /^(?:[\d:.]+$|[-./~{+]|\$[A-Z\d_]+$|%\w$)/.test(value) || reference.test(value);
  // In a list, a word without quotes is code.
  if (isOther || /, *$/.test(lead)) return null;
  if (isGenerated(value)) return "secret";
  if (placeholder.test(value) || /^[A-Z_]+$|[pP]assword/.test(value)) return null;
  const [isMixed, isLong] = [hasDigit(value), value.length >= secretCharsMin];
  return isMixed && isLong ? "secret" : isMixed || isLong ? "plain" : null;
};

/** Where commits and IDs stand too. They are written in hexadecimal, and passwords rarely are. */
const unlessHex: Judge = (value, lead, rest) =>
  /^[\da-f-]+$/i.test(value) ? null : ifGenerated(value, lead, rest);

// The patterns.

interface Row extends Pick<FoundSecret, "name" | "kind"> {
  readonly pattern: RegExp;
  readonly judge: Judge;
  readonly wholeChars?: number;
}

const raw = String.raw;
/** No letter or digit comes before, other than that of an escape. */
const edge = raw`(?:(?<![A-Za-z0-9])|(?<=\\[nrt]|%[0-9A-F]{2}))`;
/** As `{n,}`, with which the engine runs out of stack on a word of millions of characters. */
const atLeast = (n: number, characters: string): string => `[${characters}]{${n}}[${characters}]*`;
const alphanumeric = (length: number): string => atLeast(length, "A-Za-z0-9");
const key = (length: number): string => atLeast(length, raw`\w-`);
const credential = `${atLeast(16, raw`\w.~+/%-`)}=*`;

const format = (
  name: string,
  prefix: string,
  value: string,
  wholeChars = 0,
  judge = always,
): Row => ({
  ...placed("format", prefix, value, judge),
  name,
  wholeChars,
});

function placed(kind: Row["kind"], lead: string, value: string, judge: Judge): Row {
  const name = kind === "url" ? "a password in a URL" : "a password";
  return { name, kind, pattern: new RegExp(`(?:${lead})(${value})`, "g"), judge };
}

/** In lowercase, with a capital, or in capitals. */
const spellings = (words: string): string =>
  words
    .split(" ")
    .map((one) => `[${one[0]}${one[0]?.toUpperCase()}]${one.slice(1)}|${one.toUpperCase()}`)
    .join("|");

const keyKinds = spellings(
  "api access account app auth client encryption license master private secret shared signing " +
    "storage subscription",
);
/** Names that end like a secret's, but whose values are public or only point at data. */
const harmlessName =
  "(?:PUBLIC|PUBLISHABLE|CACHE|PARTITION|SORT|RANGE|ROW|FOREIGN|IDEMPOTENCY)_KEY|" +
  "(?:[pP]age|[pP]agination|[nN]ext|[cC]ursor|[cC]ontinuation)[_ -]?[tT]oken";
/** The end of a secret's usual name, such as `clientSecret`, `x-api-key` or `DB_PASSWORD_PROD`. */
const secretName =
  `(?:${spellings("secret token password passwd passphrase credential apikey")}|` +
  `(?:${keyKinds})[_ -]?(?:${spellings("key")})|` +
  raw`[pP]wd|_pass|\bpass(?=["':=])|_auth|_(?:KEY|PASS|PWD|PAT|AUTH))(?<!${harmlessName})` +
  "(?:[sS]|_key_base|_(?!ID|UR[LI]|FILE|PATH|NAME|TYPE|HASH|SHA)[A-Z0-9]{1,12})?";
/** With a type, as in Python, and as the default of a shell's variable. */
const operator = "(?:: ?[a-zA-Z]{3,6} =|=>|:[=-]|[:=])";
/** The stars and the backtick are Markdown's. */
const assigned = raw`["'\x60\]*]{0,2}[ \t]{0,20}${operator}(?:\*\*)?[ \t]{0,20}`;
const quoted = atLeast(6, raw`^\s"'\x60\\`);
const unquoted = `(?![=:])${atLeast(6, raw`^\s"'\x60\\;,&<>(){}[\]`)}`;
const header = raw`[Aa](?:uthorization|UTHORIZATION)["']?\s{0,3}[:=]\s{0,3}["']?`;
const curlUser = raw`(?:-u|--user)(?<=curl [^]{0,300})[ =]?["']?[^\s:]{0,100}:(?!//)`;
/** Between two words of a command, also where it is printed as a list. */
const gap = raw`[ \t"',\\]{1,8}`;
const option = (name: string): string => raw`-${name}(?<=[\s"']-${name})`;
/** The same command goes on until here, also over a line that ends with a backslash. */
const afterProgram = (names: string): string =>
  raw`(?<=(?:^|[^\w/.-]|bin/|\\n)(?:${names})(?:\.exe)?[ "'](?:[^\n|;&]|(?<=\\)\n){0,300})`;
/** What announces a password in a command or in SQL. MySQL takes it only without a space. */
const passwordLead = [
  option("p") + afterProgram(raw`(?:mysql|mariadb-?)[a-z]{0,8}|7za?`) + raw`(?:\\?["'])?`,
  option("[pP]") + afterProgram("login|mongo[a-z]{0,7}|sqlcmd") + `(?:=|${gap})`,
  option("a") + afterProgram("(?:redis|valkey)-cli") + gap,
  `sshpass${gap}-p(?:${gap})?`,
  `-(?:-|store|key)pass(?:word)?${gap}`,
  raw`(?:IDENTIFIED|identified)(?: \w{4} \w{1,40})? (?:BY|by) \\?["']`,
  raw`(?:WITH|ENCRYPTED|LOGIN) PASSWORD \\?'`,
].join("|");
/** Between single quotes, it may have spaces. */
const password =
  raw`(?<=')[^\s'"\\,][^\n'"\\]{2,100}(?=\\?'(?!\w))|` + raw`[^\s"'\x60\\]{3,200}(?<![,;)\]])`;

/** A header, or an option of curl. */
const cookieLead =
  raw`(?:(?:${spellings("cookie")})s?["'\\\]]{0,3} {0,3}[:=,]|[\s"'](?:-b|--cookie)[ ="'])` +
  raw`[ \t"'$[\\,]{0,8}`;
/** Only the rest of such a line is searched for cookies. It may hold further headers. */
const cookieLine = new RegExp(raw`${cookieLead}([\w.%-]{1,100}=.*)`, "g");
const cookie = placed(
  "header",
  raw`(?:^|; ?|${cookieLead})[\w.%-]{1,100}=(?:\\?")?`,
  atLeast(12, raw`^\s"'\x60\\;,(){}<>`),
  (value) => (!reference.test(value) && isGenerated(value) ? "secret" : null),
);

const awsId = "(?:AKIA|ASIA|ABIA|ACCA)";

const rows: readonly Row[] = [
  // These add to the published formats: the most common keys, which are found here also when they
  // are cut off, and forms that secretlint lacks.
  // GitHub's are from its docs, "About authentication to GitHub".
  format("a GitHub token", "gh[pousr]_", alphanumeric(36)),
  format("a GitHub token", `${edge}gh[pousr]_`, alphanumeric(16), 36),
  format("a GitHub token", raw`ghs_\d{1,20}_`, raw`${atLeast(11, raw`\w.-`)}[\w-]`, 32),
  format("a GitHub token", "github_pat_", atLeast(16, raw`\w`), 50, ifRandom),
  // `x-access-token:` in base64, as Git sends an installation token.
  format("a GitHub token", "eC1hY2Nlc3MtdG9rZW46", credential, 48),
  format("a GitLab token", `${edge}gl(?:pat|rt|dt)-`, key(16), 20),
  format("an AWS access key id", edge + awsId, "[A-Z0-9]{16}(?![A-Za-z0-9])(?<!EXAMPLE)"),
  format("an AWS secret key", raw`${awsId}[A-Z0-9]{16}[\s,:;|"']{1,5}`, raw`[\w+/]{40}(?![\w+/])`),
  format("a Google API key", `${edge}AIza`, key(24), 35),
  format("a Google API key", raw`${edge}AQ\.`, key(24), 42, ifRandom),
  format("a Google token", raw`${edge}(?:ya29\.|GOCSPX-)`, atLeast(24, raw`\w.-`), 28, ifRandom),
  format("an Azure secret", raw`${edge}[\w.~-]{3}\dQ~`, atLeast(31, raw`\w.~-`)),
  format("a model provider's key", `${edge}sk-(?:proj-|svcacct-|ant-|or-)?`, key(16), 32, ifRandom),
  format("a model provider's key", `${edge}(?:gsk_|xai-|hf_)`, key(24), 34, ifRandom),
  format("a registry's token", `${edge}(?:npm_|pypi-|rubygems_|dckr_pat_)`, key(24), 27, ifRandom),
  format("a Slack token", `${edge}(?:xox[abeoprs]|xapp)-`, key(12)),
  format("a Slack webhook", raw`hooks\.slack\.com/services/T\w{6,12}/B\w{6,12}/`, key(20)),
  format("a Stripe key", `${edge}[rs]k_live_`, alphanumeric(16)),
  format("a SendGrid key", raw`${edge}SG\.[\w-]{16,32}\.`, key(16)),
  format("a token", raw`${edge}(?:hv[sb]\.|shp(?:at|ss)_|dop_v1_|whsec_)`, key(24), 32, ifRandom),
  // Without its signature, a JSON web token is only data.
  format("a JSON web token", raw`(?<![\w-])eyJ[\w-]+\.eyJ[\w-]+\.`, key(16)),

  placed(
    "url",
    raw`://[^\s/:@]{0,100}:(?!\d+[?#,])`,
    raw`${atLeast(3, raw`^\s/"'\x60{}<>`)}(?=@\w)`,
    judgeInUrl,
  ),
  // A token in place of the user, the password of Go's MySQL driver, and a signed link.
  placed("header", "://", `${alphanumeric(32)}(?=@)`, ifGenerated),
  placed("header", ":", raw`[^\s:"'\x60]{12,100}(?=@tcp\()`, ifGenerated),
  placed("header", "[?&;](?:key|auth|sig|(?:X-Amz-|X-Goog-)?Signature)=", credential, ifGenerated),
  // The address of a webhook ends with its secret, and that of a bot has it after the bot's number.
  placed(
    "header",
    raw`hooks?(?<=://\S{0,100})(?:[./][\w./@-]{0,200})?/`,
    raw`[\w-]{20,200}(?![/.]?[\w-])`,
    unlessHex,
  ),
  placed("header", raw`/bot\d{5,16}:`, key(20), ifGenerated),
  placed("header", `${header}(?:[Bb]asic|[Bb]earer|[Tt]oken) `, credential, unlessPlaceholder),
  placed("header", `${header}|[Bb]earer |"auth": ?"`, credential, ifGenerated),
  placed("header", curlUser, atLeast(12, raw`^\s"'\x60\\`), ifGenerated),
  // A cookie's value without its header, as in a dictionary or a variable.
  placed(
    "header",
    raw`(?:${spellings("cookie")}|sessionid|SESS(?:ION)?ID)${assigned}["']?`,
    raw`[\w.~+/%-]{16,4000}(?![\w.~+/%(=-])`,
    ifGenerated,
  ),
  placed("header", passwordLead, password, judgePassword),
  // Any program may take a password after one of these letters, but here it must look generated.
  placed(
    "header",
    `${option("[pPaw]")}(?:${gap})?`,
    raw`[\w!@#%^*+-]{12,100}(?![^\s"'\x60\\,;)])`,
    (value, lead, rest) =>
      /[A-Z].*[a-z]|[a-z].*[A-Z]/.test(value) ? unlessHex(value, lead, rest) : null,
  ),

  placed("named", raw`${secretName}${assigned}["'\x60]`, quoted, judgeAssigned),
  placed("named", secretName + assigned, unquoted, judgeAssigned),
  // In a list of variables, a password may have any punctuation.
  placed("named", `${secretName}(?<![a-z])=`, atLeast(6, raw`^\s"'\x60\\`), judgeAssigned),
  // After an option or a word, in an XML element, and as the next argument of a call.
  placed(
    "named",
    raw`${secretName}(?:\x60?(?: is| to)? {1,3}["'\x60]|\x60? is {1,3}| {1,3}|>|["'], ?["'])`,
    unquoted,
    ifGenerated,
  ),
  // As a pair of `name` and `value`, as in Kubernetes, and in the next cell of a Markdown table.
  placed(
    "named",
    raw`${secretName}["']?,?(?:\s|\\[rn]){1,40}"?[vV]alue"?: ?["']?`,
    unquoted,
    ifGenerated,
  ),
  placed(
    "named",
    raw`${secretName}[\x60*]{0,2} {0,40}\| {0,40}\x60?`,
    raw`[^\s"'\x60\\|]{12,200}(?=\x60? {0,40}\|)`,
    ifGenerated,
  ),
];

export const keyHeader = /-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY/;
const keyParts = new RegExp(
  raw`${keyHeader.source}|-----END |(?<!\\)${atLeast(12, "A-Za-z0-9+/")}=*`,
  "g",
);
/** Room between two lines of a key for quotes, indentation and the headers of an encrypted one. */
const gapCharsMax = 100;

/** The lines of PEM keys, also without their last line. Code that only names the header stays. */
function* keyLinesIn(text: string): Generator<FoundSecret> {
  let reach = -1;
  for (const { 0: part, index: from } of text.matchAll(keyParts)) {
    const to = from + part.length;
    if (part.startsWith("-")) reach = part.startsWith("-----BEGIN") ? to + gapCharsMax : -1;
    else if (from <= reach && (part.length >= 60 || /[\d+/]/.test(part))) {
      reach = to + gapCharsMax;
      const kind = part.length >= 40 ? "format" : "part";
      yield { name: "a private key", kind, isPlain: false, start: from, from, to };
    }
  }
}
