// Settings about agents: which model does which work, and in which language they write.
import { z } from "zod";

const model = z.string().min(1).max(100).optional();

export const roles = z.strictObject({ brief: model, code: model, tests: model, review: model });

export const language = z
  .string()
  .max(40)
  .regex(/^[^\s<>`"][^\n<>`"]*$/u, "not the name of a language, such as German");
