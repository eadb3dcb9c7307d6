/** Defers creating an expensive object until its first use. */
export function once<T extends object>(make: () => T): () => T {
  let created: T | undefined;
  return () => {
    created ??= make();
    return created;
  };
}
