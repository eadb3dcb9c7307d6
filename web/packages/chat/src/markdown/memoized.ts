/** Caches the results of a pure function. The editor parses after each key press, which changes little. */
export function memoized<T>(capacity: number, compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    if (!results.has(text)) {
      if (results.size >= capacity) {
        results.clear();
      }
      results.set(text, compute(text));
    }
    return results.get(text) as T;
  };
}
