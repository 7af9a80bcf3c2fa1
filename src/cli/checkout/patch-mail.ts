// Takes the patches out of mails and logs, whose messages may quote a diff that is not meant.

const commitStart = /^(?=(?:From|commit) [\da-f]{40})/mu;
/** Git's summary of the files follows it, which tells it from a line of a message or a hunk. */
const messageEnd = /^---\r?\n(?= \S.* \| )/mu;

/** Each character of the text stands for a byte. */
export const withoutMessages = (text: string): string =>
  text
    .split(commitStart)
    .map((part) => {
      const first = /^(?:From:?|commit) .*\n/u.exec(part)?.[0];
      if (first === undefined) return part;
      const whole = decoded(part);
      // A log indents its messages.
      const start = whole.search(first.startsWith("commit") ? /^diff /mu : messageEnd);
      return start < 0 ? whole : first + whole.slice(start);
    })
    .join("");

function decoded(mail: string): string {
  const end = mail.search(/\n\r?\n/u) + 1;
  const [headers, body] = [mail.slice(0, end), mail.slice(end)];
  const encoding = /^Content-Transfer-Encoding: *(\S+)/imu.exec(headers)?.[1]?.toLowerCase();
  if (encoding === "base64") return headers + Buffer.from(body, "base64").toString("latin1");
  if (encoding !== "quoted-printable") return mail;
  const byteOf = (_: string, hex?: string) => Buffer.from(hex ?? "", "hex").toString("latin1");
  return headers + body.replace(/=(?:\r?\n|([\dA-F]{2}))/gu, byteOf);
}
