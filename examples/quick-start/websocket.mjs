// Sends one message over the WebSocket, prints each frame that it receives, and exits when the
// message has been acknowledged and delivered. See docs/develop/quick-start.md.
//   TOKEN=… node websocket.mjs SERVER_URL ROOM_ID TEXT
import { randomUUID } from "node:crypto";

const [server, roomId, content] = process.argv.slice(2);
if (!content || !process.env.TOKEN) {
  console.error("usage: TOKEN=… node websocket.mjs SERVER_URL ROOM_ID TEXT");
  process.exit(2);
}

const clientId = randomUUID();
const awaited = new Set(["ack", "message"]); // These two frames can arrive in either order.
const socket = new WebSocket(`${server.replace(/^http/, "ws")}/ws`, "kodama.v1");
const send = (frame) => socket.send(JSON.stringify(frame));

function fail(reason) {
  console.error(reason);
  process.exit(1);
}

socket.onopen = () => send({ type: "hello", token: process.env.TOKEN, device_id: "terminal" });

socket.onmessage = ({ data }) => {
  console.log(data);
  const frame = JSON.parse(data);
  if (frame.type === "welcome") {
    send({ type: "send", client_id: clientId, room_id: roomId, content });
  } else if (frame.type === "error") {
    fail(`The server returned the error ${frame.code}.`);
  } else if (frame.client_id === clientId) {
    awaited.delete(frame.type);
    if (awaited.size === 0) socket.close(1000);
  }
};

socket.onerror = () => awaited.size > 0 && fail(`The connection to ${server} failed. Is the server running?`);
socket.onclose = ({ code }) => awaited.size > 0 && fail(`The connection was closed with code ${code}.`);
