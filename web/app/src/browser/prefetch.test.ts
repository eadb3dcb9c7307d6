import { afterEach, expect, test, vi } from "vitest";
import { clearPrefetched, fetchOrUsePrefetched, prefetch } from "./prefetch";

const ROOMS = "https://chat.example/rooms";
const get = { method: "GET" };

/** Stubs `fetch` with these responses and returns the mock. */
function network(...answers: (() => Response)[]) {
  const requested = vi.fn(async () => (answers.shift() ?? (() => new Response("fresh")))());
  vi.stubGlobal("fetch", requested);
  return requested;
}

afterEach(clearPrefetched);

test("a prefetched response goes to both callers and is reused only once", async () => {
  const requested = network(() => new Response("early"));
  const early = await prefetch(ROOMS, get);
  expect(await early.text()).toBe("early");
  expect(await (await fetchOrUsePrefetched(ROOMS, get)).text()).toBe("early");
  expect(requested).toHaveBeenCalledOnce();
  expect(await (await fetchOrUsePrefetched(ROOMS, get)).text()).toBe("fresh");
});

test("fetches again after an error, after invalidation or for another method", async () => {
  network(() => new Response("busy", { status: 503 }));
  await prefetch(ROOMS, get);
  expect(await (await fetchOrUsePrefetched(ROOMS, get)).text()).toBe("fresh");

  network(() => {
    throw new TypeError("no network");
  });
  await expect(prefetch(ROOMS, get)).rejects.toThrow();
  expect(await (await fetchOrUsePrefetched(ROOMS, get)).text()).toBe("fresh");

  network(() => new Response("early"));
  await prefetch(ROOMS, get);
  expect(await (await fetchOrUsePrefetched(ROOMS, { method: "POST" })).text()).toBe("fresh");
  clearPrefetched();
  expect(await (await fetchOrUsePrefetched(ROOMS, get)).text()).toBe("fresh");
});

test("a prefetched page with included parts serves the same page without them, but no other", async () => {
  const page = `${ROOMS}/1/messages?after_seq=0&limit=10`;
  network(() => new Response("early"));
  await prefetch(`${page}0&include=pins`, get);

  expect(await (await fetchOrUsePrefetched(page, get)).text()).toBe("fresh");
  expect(await (await fetchOrUsePrefetched(`${page}0`, get)).text()).toBe("early");
});
