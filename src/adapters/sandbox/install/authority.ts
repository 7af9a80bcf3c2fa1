// A certificate authority that only one install trusts. Its keys never leave memory.
import "reflect-metadata";
import { KeyObject, webcrypto } from "node:crypto";
import { isIP } from "node:net";
import { createSecureContext, type SecureContext } from "node:tls";
import * as x509 from "@peculiar/x509";

interface Authority {
  /** The authority's certificate in PEM format. */
  readonly certificate: string;
  /** @param hostname as in a URL: an IPv6 address has brackets. */
  issue(hostname: string): Promise<SecureContext>;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const dayMs = 86_400_000;
const newKeys = () => webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);

/** Certificates carry the extensions that strict RFC 5280 validation requires. */
export async function newAuthority(): Promise<Authority> {
  const [own, server] = await Promise.all([newKeys(), newKeys()]);
  const key = KeyObject.from(server.privateKey).export({ type: "pkcs8", format: "pem" });
  const issuer = "CN=Quorum registry proxy CA";
  async function sign(subject: string, { publicKey }: typeof own, extensions: x509.Extension[]) {
    const certificate = await x509.X509CertificateGenerator.create({
      subject,
      issuer,
      publicKey,
      signingKey: own.privateKey,
      signingAlgorithm: algorithm,
      notBefore: new Date(Date.now() - dayMs),
      notAfter: new Date(Date.now() + 30 * dayMs),
      extensions: [
        ...extensions,
        await x509.SubjectKeyIdentifierExtension.create(publicKey),
        await x509.AuthorityKeyIdentifierExtension.create(own.publicKey),
      ],
    });
    return `${certificate.toString("pem")}\n`;
  }
  return {
    certificate: await sign(issuer, own, [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
    ]),
    async issue(hostname) {
      const value = hostname.replace(/^\[|\]$/gu, "");
      const cert = await sign("CN=Quorum registry proxy", server, [
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
        new x509.SubjectAlternativeNameExtension([{ type: isIP(value) ? "ip" : "dns", value }]),
      ]);
      return createSecureContext({ key, cert });
    },
  };
}
