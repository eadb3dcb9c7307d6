// Starts a call as a new user, and prints the username and password that the server issues for the
// TURN relay. Requires Node.js 26 or newer.
//   node turn-credentials.mjs http://localhost:8080
import assert from 'node:assert';
import {once} from 'node:events';

const [server] = process.argv.slice(2);

async function post(path, body, token) {
  const response = await fetch(`${server}/api/v1/${path}`, {
    method: 'POST',
    headers: {'Content-Type': 'application/json', ...(token && {Authorization: `Bearer ${token}`})},
    body: JSON.stringify(body),
  });
  const text = await response.text();
  assert(response.ok, `${path}: ${response.status} ${text}`);
  return JSON.parse(text);
}

const {access_token: token} = await post('auth/register', {username: `caller-${Date.now()}`, password: crypto.randomUUID()}, process.env.KODAMA_API_KEY);
const {room_id} = await post('rooms', {room_type: 'channel', name: 'call'}, token);
const socket = new WebSocket(`${server.replace('http', 'ws')}/ws`);
await once(socket, 'open');
socket.send(JSON.stringify({type: 'hello', token, device_id: 'check', features: ['calls']}));
const [welcome] = await once(socket, 'message');
const {ice_servers} = await post(`rooms/${room_id}/call`, {session_id: JSON.parse(welcome.data).session_id}, token);
const relay = ice_servers.find(({credential}) => credential);
assert(relay, 'The server offers no relay.');
console.log(relay.username, relay.credential);
socket.close();
