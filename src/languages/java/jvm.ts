// What the commands for Maven and Gradle share.

/** A build is too short to gain from the optimizing compiler. */
export const quickStart = "-XX:TieredStopAtLevel=1";

/** Java reads neither HTTPS_PROXY nor SSL_CERT_FILE, so `$jvm` gets options for both. */
const proxyOptions = [
  "t=$(mktemp -d); proxy=${HTTPS_PROXY#*//}; host=${proxy%:*}; port=${proxy#*:}",
  'keytool -importcert -noprompt -file "$SSL_CERT_FILE" -keystore $t/trust -storepass changeit' +
    " 2>/dev/null",
  `jvm="${quickStart} -Dhttps.proxyHost=$host -Dhttps.proxyPort=$port"`,
  'jvm="$jvm -Dhttp.proxyHost=$host -Dhttp.proxyPort=$port -Dhttp.nonProxyHosts="',
  'jvm="$jvm -Djavax.net.ssl.trustStore=$t/trust -Djavax.net.ssl.trustStorePassword=changeit"',
];

/** The same for any command. Maven reads Java's proxy options only if it is told to. */
export const proxyForAll = [
  "if command -v keytool >/dev/null; then",
  ...proxyOptions,
  'jvm="$jvm -Daether.connector.http.useSystemProperties=true"',
  'export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS $jvm"',
  "fi",
].join("\n");

/** The rest of an install runs in a copy of the tree, so that no compiled class is cached. */
export const installPrelude = ["set -e", ...proxyOptions, "cp -R . $t/tree; cd $t/tree"];

/** Prints every module's reports after a command, in a fixed order, without fixtures. */
export const withReports = (command: string, folder: string): string =>
  `${command}; r=$?; echo; find . -path '*/${folder}/TEST-*.xml' ! -path '*/resources/*' ` +
  "! -path '*/test-classes/*' -print0 | sort -z | " +
  "xargs -0r grep -ahv '^ *<property .*/>$'; exit $r";
