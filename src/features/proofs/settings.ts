// The `provers` setting.
import { z } from "zod";
import { parsePath } from "../../core/tree.ts";

const presetName = "coq";

const text = z
  .string()
  .trim()
  .min(1)
  .max(1000)
  .regex(/^[^\u0000-\u001f\u007f]*$/, "contains a control character");
const list = z.array(text).max(100).optional();
const path = text
  .overwrite((given) => given.replace(/^\.\//u, ""))
  .refine((given) => parsePath(given) !== null, "not a file inside the repository");

const prover = z.strictObject({
  command: text.optional(),
  files: list,
  support: list,
  report: path.optional(),
  canary: path.optional(),
  forbid: list,
  comments: list,
  axioms: list,
  seconds: z.int().min(1).max(3600).optional(),
});

/** One entry of `provers:`. Without `command`, it is the preset. */
export type ProverSettings = Readonly<z.output<typeof prover>>;

export const proversSchema = z
  .record(z.string().regex(/^[a-z][\w-]{0,39}$/, "not the name of a prover"), prover.nullable())
  .superRefine((table, context) => {
    for (const [name, given] of Object.entries(table)) {
      const isPreset = name === presetName && given?.command === undefined;
      const wrong = isPreset
        ? (["report", "canary", "comments"] as const).filter((key) => given?.[key] !== undefined)
        : (["command", "files", "report", "canary"] as const).filter(
            (key) => !given?.[key]?.length,
          );
      const message = isPreset
        ? "applies only together with `command`"
        : `is missing; only the preset ${presetName} works without it`;
      for (const key of wrong) context.addIssue({ code: "custom", path: [name, key], message });
    }
  });
