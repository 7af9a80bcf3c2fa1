// Old syntax only: tells an old Node what to do before anything newer is loaded.
if (parseInt(process.versions.node, 10) < 26) {
  console.error(
    "Quorum needs Node 26 or newer; this is Node " +
      process.versions.node +
      ". " +
      "In a checkout, run it through npm (npm run quorum -- ...) after a plain `npm ci`, which brings Node 26 along. Otherwise install a newer Node.",
  );
  process.exit(1);
}
