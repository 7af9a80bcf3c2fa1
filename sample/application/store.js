// Keeps all data in one JSON file, which is migrated when it is read.
import { existsSync, readFileSync, writeFileSync } from "node:fs";

const file = process.env.DATA_FILE ?? "data.json";

/** Each takes the data of one version to the next. */
const migrations = [
  () => ({ users: [], errands: [] }),
  (data) => ({ ...data, errands: data.errands.map((one) => ({ note: "", ...one })) }),
];

export function migrate({ version = 0, ...data }) {
  const newest = migrations.slice(version).reduce((old, step) => step(old), data);
  return { ...newest, version: migrations.length };
}

export const load = () => migrate(existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {});

export const save = (data) => writeFileSync(file, JSON.stringify(data));

export function addErrand(data, { title, note = "" }) {
  const errand = { id: data.errands.length + 1, title: title.trim(), note, isDone: false };
  return { ...data, errands: [...data.errands, errand] };
}

export function toggleErrand(data, id) {
  const toggle = (one) => (one.id === id ? { ...one, isDone: !one.isDone } : one);
  return { ...data, errands: data.errands.map(toggle) };
}
