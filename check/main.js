// An action gets no arguments, so this file tells the shared entry which of the two was used.
process.argv[2] = "check";
await import("../bin/action.js");
