// A live room with a score, hearts, a chat and a viewer count.
//   node examples/live/show/start.mjs          then open the address in two windows
//   node examples/live/show/start.mjs 10000    the same, with this many simulated viewers
import { kodama, run, serve } from "../kodama.mjs";

const chat = await kodama();
const owner = await chat.person("referee");
// Any user except a guest can watch a channel without joining. Here its members may also send hearts.
const room = await chat.room("Final", owner, "channel");
await chat.call("PATCH", `/rooms/${room}`, { events_from: "members" }, owner);
serve(new URL("./", import.meta.url), chat, { room, owner });

const score = [0, 0];
setInterval(async () => {
  score[Math.round(Math.random())]++;
  // The score is retained for viewers who join later.
  await chat.call("POST", "/admin/events", { events: [{ room_id: room, name: "score", data: score, keep: "last" }] });
}, Number(process.env.GOAL_MS ?? 15_000));

const viewers = process.argv[2];
if (viewers) {
  const tool = new URL("../../../kodama", import.meta.url).pathname;
  const flags = ["bench", "viewers", "--url", chat.url, "--api-key", chat.key, "--room", room, "--users", viewers];
  run(tool, flags);
}
