// Loaded into a command, which then kills itself once it has printed the text in KILLED_AFTER.
// A signal from the test's process can come too late, when the command has ended.
const text = process.env["KILLED_AFTER"] ?? "";
const write = process.stdout.write.bind(process.stdout);

process.stdout.write = (chunk: string | Uint8Array, ...rest: never[]): boolean => {
  const isFlushed = write(chunk, ...rest);
  if (String(chunk).includes(text)) process.kill(process.pid, "SIGKILL");
  return isFlushed;
};
