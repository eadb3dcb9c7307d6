import type { KodamaApi, UserState } from "@kodama/client";

type StateApi = Pick<KodamaApi, "myState">;

interface Batch {
  readonly parts: Set<keyof UserState>;
  readonly response: Promise<UserState | undefined>;
}

/** The batch of the current tick. */
const batches = new WeakMap<StateApi, Batch>();

/**
 * Fetches a part of the user's private state, in one request with the other parts of the same tick.
 * `fetchAlone` is used if there are no others.
 */
export async function fetchState<Part extends keyof UserState>(
  api: StateApi,
  part: Part,
  fetchAlone: () => Promise<NonNullable<UserState[Part]>>,
): Promise<NonNullable<UserState[Part]>> {
  const batch = batches.get(api) ?? startBatch(api);
  batch.parts.add(part);
  return (await batch.response)?.[part] ?? fetchAlone();
}

function startBatch(api: StateApi): Batch {
  const parts = new Set<keyof UserState>();
  const response = Promise.resolve().then(() => {
    batches.delete(api);
    // Sorted, so that the URL equals the prefetched one.
    return parts.size > 1 ? api.myState([...parts].sort()) : undefined;
  });
  const batch = { parts, response };
  batches.set(api, batch);
  return batch;
}
