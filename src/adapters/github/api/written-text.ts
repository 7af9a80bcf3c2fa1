// What people write on GitHub loses its secrets as it is read, so no journal or prompt gets one.
import { z } from "zod";
import { redactWritten } from "../../../engine/secrets.ts";

/** For every title and body. All readers use it, so that two readings of one text are equal. */
export const writtenText = z.string().overwrite(redactWritten);
