/** Answers that were asked for before the page was there that wants them; by address, each given once. */
const prefetched = new Map<string, Promise<Response | undefined>>();

/** As `fetch`, for who begins before that page. */
export const prefetch: typeof fetch = (input, init) => {
  const answer = fetch(input, init);
  prefetched.set(
    String(input),
    answer.then(
      (response) => (response.ok ? response.clone() : undefined),
      () => undefined, // The page asks for itself.
    ),
  );
  return answer;
};

/** As `fetch`, for the page: with an answer that is here already, or on its way. */
export const fetchOrUsePrefetched: typeof fetch = async (input, init) => {
  const address = String(input);
  const answer = init?.method === "GET" ? prefetched.get(address) : undefined;
  prefetched.delete(address);
  return (await answer) ?? fetch(input, init);
};

/** From now on the page hears of changes, and what was answered before may be old. */
export function clearPrefetched(): void {
  prefetched.clear();
}
