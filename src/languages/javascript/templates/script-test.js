// The test inside which a script runs. The header declares `names`.
// @ts-nocheck
// {{header}}
// {{mocks}}
test("probe", () => {
  const file = process.env.QUORUM_AS_TEST;
  const run = process.$quorumScript || process.getBuiltinModule("module").createRequire(file)(file);
  return run({ names, toRoot: "{{toRoot}}", globals: globalThis, load: (name) => import(name) });
}, 2e9);
