import { addErrand, migrate, save, toggleErrand } from "./store.js";

const errands = [
  { title: "Pick up the bicycle", note: "The shop closes at six" },
  { title: "Return the library books" },
  { title: "Book the chimney sweep before the heating season", note: "Ask about the attic flue" },
  { title: "Water the tomatoes" },
];
const empty = { ...migrate({}), users: [{ name: "ann", password: "garden" }] };
save(toggleErrand(errands.reduce(addErrand, empty), 2));
