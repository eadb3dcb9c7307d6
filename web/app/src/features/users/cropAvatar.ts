/** Larger than the server keeps it, and small enough for a slow line. */
const SIDE = 768;

/**
 * The middle of a picture as a square that is quickly sent. What this browser cannot read goes as it is:
 * the server may.
 */
export async function squareOf(file: Blob): Promise<Blob> {
  try {
    const picture = await createImageBitmap(file);
    const from = Math.min(picture.width, picture.height);
    const side = Math.min(from, SIDE);
    const canvas = document.createElement("canvas");
    canvas.width = side;
    canvas.height = side;
    const [x, y] = [(picture.width - from) / 2, (picture.height - from) / 2];
    canvas.getContext("2d")?.drawImage(picture, x, y, from, from, 0, 0, side, side);
    picture.close();
    return await new Promise((resolve) =>
      canvas.toBlob((blob) => resolve(blob ?? file), "image/png"),
    );
  } catch {
    return file;
  }
}
