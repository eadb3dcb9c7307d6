import { afterEach, expect, test, vi } from "vitest";
import { fetchAhead, fetchOrTake, forgetAhead } from "./prefetch";

const ROOMS = "https://chat.example/rooms";
const get = { method: "GET" };

/** The network, and how often it was asked. */
function network(...answers: (() => Response)[]) {
  const asked = vi.fn(async () => (answers.shift() ?? (() => new Response("fresh")))());
  vi.stubGlobal("fetch", asked);
  return asked;
}

afterEach(forgetAhead);

test("an answer that was asked for ahead is given to both, and once", async () => {
  const asked = network(() => new Response("early"));
  const early = await fetchAhead(ROOMS, get);
  expect(await early.text()).toBe("early");
  expect(await (await fetchOrTake(ROOMS, get)).text()).toBe("early");
  expect(asked).toHaveBeenCalledOnce();
  expect(await (await fetchOrTake(ROOMS, get)).text()).toBe("fresh");
});

test("what is no answer, or old, or asked for in another way is asked for anew", async () => {
  network(() => new Response("busy", { status: 503 }));
  await fetchAhead(ROOMS, get);
  expect(await (await fetchOrTake(ROOMS, get)).text()).toBe("fresh");

  network(() => {
    throw new TypeError("no network");
  });
  await expect(fetchAhead(ROOMS, get)).rejects.toThrow();
  expect(await (await fetchOrTake(ROOMS, get)).text()).toBe("fresh");

  network(() => new Response("early"));
  await fetchAhead(ROOMS, get);
  expect(await (await fetchOrTake(ROOMS, { method: "POST" })).text()).toBe("fresh");
  forgetAhead();
  expect(await (await fetchOrTake(ROOMS, get)).text()).toBe("fresh");
});
