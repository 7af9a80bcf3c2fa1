// What a saved conversation remembers, in today's shape.

interface SavedMemory extends Readonly<Record<string, object | undefined>> {
  readonly probes?: { readonly probes?: readonly object[] };
}

/** The first examiners did not keep the results of their probes. */
export function todaysMemory(saved: SavedMemory): SavedMemory {
  const probes = saved.probes?.probes?.map((one) => Object.assign({ results: [] }, one));
  return probes ? { ...saved, probes: { ...saved.probes, probes } } : saved;
}
