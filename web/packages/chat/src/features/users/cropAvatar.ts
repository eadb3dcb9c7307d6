/** Larger than the size the server stores, but small enough for a slow connection. */
const SIDE = 768;

/**
 * Crops an image to its centre square and scales it down for upload. An image that the browser
 * cannot decode is sent unchanged, because the server may support it.
 */
export async function cropToSquare(file: Blob): Promise<Blob> {
  try {
    const image = await createImageBitmap(file);
    const from = Math.min(image.width, image.height);
    const side = Math.min(from, SIDE);
    const canvas = document.createElement("canvas");
    canvas.width = side;
    canvas.height = side;
    const [x, y] = [(image.width - from) / 2, (image.height - from) / 2];
    canvas.getContext("2d")?.drawImage(image, x, y, from, from, 0, 0, side, side);
    image.close();
    return await new Promise((resolve) =>
      canvas.toBlob((blob) => resolve(blob ?? file), "image/png"),
    );
  } catch {
    return file;
  }
}
