// Preloaded: makes the command believe that it is on the system that FAKE_PLATFORM names.
const real = process.platform;
Object.defineProperty(process, "platform", {
  // npm installs oxc-parser's native part for this machine alone.
  get: () =>
    new Error("where").stack?.includes("oxc-parser") ? real : process.env["FAKE_PLATFORM"],
});
