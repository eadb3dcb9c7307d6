/** Responses prefetched before the app loaded, by URL. Each is used once. */
const prefetched = new Map<string, Promise<Response | undefined>>();

/** Like `fetch`, but also keeps the response for the app. */
export const prefetch: typeof fetch = (input, init) => {
  const answer = fetch(input, init);
  prefetched.set(
    String(input),
    answer.then(
      (response) => (response.ok ? response.clone() : undefined),
      () => undefined, // The app repeats the request.
    ),
  );
  return answer;
};

/** Like `fetch`, but uses a prefetched or in-flight response if there is one. */
export const fetchOrUsePrefetched: typeof fetch = async (input, init) => {
  const url = String(input);
  // A history page with a room's members and pins also serves a request without them.
  const address = [...prefetched.keys()].find((key) => key.startsWith(`${url}&include=`)) ?? url;
  const answer = init?.method === "GET" ? prefetched.get(address) : undefined;
  prefetched.delete(address);
  return (await answer) ?? fetch(input, init);
};

/** Discards prefetched responses, which may be stale once the app receives live updates. */
export function clearPrefetched(): void {
  prefetched.clear();
}
