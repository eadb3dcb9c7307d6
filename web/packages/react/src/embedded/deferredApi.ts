/**
 * Stands in for a group of API methods, and loads it on the first call. Each method of the group and
 * of its nested groups must return a promise. If the download fails, the call rejects.
 */
export function deferredApi<T extends object>(load: () => Promise<T>): T {
  const at = (path: readonly PropertyKey[]): object =>
    new Proxy(() => undefined, {
      // With `then`, a group would be mistaken for a promise.
      get: (_, key) => (key === "then" ? undefined : at([...path, key])),
      async apply(_, __, args) {
        let owner: object = await load();
        let member = owner;
        for (const key of path) {
          [owner, member] = [member, Reflect.get(member, key)];
        }
        return Reflect.apply(member as () => unknown, owner, args);
      },
    });
  return at([]) as T;
}
