// Keeps the pictures of a local run as files, so that none enters a repository.
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { lastingError, type Repository } from "../../engine/ports.ts";
import { pictureFiles } from "../picture-files.ts";

/** @param folder where the run leaves its description, to which the addresses are relative. */
export function keepPicturesIn(folder: string): Required<Repository>["keepPictures"] {
  return async (name, pictures) => {
    const [files, own] = [pictureFiles(name, pictures), join(folder, "pictures", name)];
    try {
      await rm(own, { recursive: true, force: true });
      await mkdir(own, { recursive: true });
      for (const [file, bytes] of files) await writeFile(join(own, file), bytes);
    } catch (cause) {
      throw lastingError(`${own} cannot be written (${String(cause)}).`, cause);
    }
    const paths = pictures.map((one) => `pictures/${name}/${one.name}`);
    return paths.map((path) => ({ image: path, page: path }));
  };
}
