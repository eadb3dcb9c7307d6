// A price board with 500 symbols: node examples/live/prices/start.mjs
import { setTimeout as pause } from "node:timers/promises";
import { kodama, serve } from "../kodama.mjs";

const chat = await kodama();
const owner = await chat.person("exchange");
const room = await chat.room("Prices", owner);
await chat.call("PATCH", `/rooms/${room}`, { events_from: "backend" }, owner);
serve(new URL("./", import.meta.url), chat, { room, owner });

const prices = new Map(Array.from({ length: 500 }, (_, i) => [`s${String(i).padStart(3, "0")}`, 50 + Math.random() * 100]));

// About a hundred prices change five times per second. Each is a retained value, so a slow reader
// gets only the latest price of each symbol, and a new visitor gets the whole board immediately.
const all = [...prices.keys()];
for (let changed = all; ; changed = all.filter(() => Math.random() < 0.2)) {
  const events = changed.map((name) => {
    prices.set(name, prices.get(name) * (1 + (Math.random() - 0.5) / 100));
    return { room_id: room, name, data: Number(prices.get(name).toFixed(2)), keep: "last" };
  });
  await chat.call("POST", "/admin/events", { events }).catch((failure) => console.error(String(failure)));
  await pause(200);
}
