/** What takes the browser a while to make, and is made when it is first asked for. */
export function once<T extends object>(make: () => T): () => T {
  let created: T | undefined;
  return () => {
    created ??= make();
    return created;
  };
}
