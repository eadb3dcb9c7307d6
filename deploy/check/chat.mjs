// Two users each send two messages per second during failures, and the script verifies the delivery
// guarantee: every message is stored and received by both, once and in the same order. Requires
// Node.js 26 or newer.
// The server needs open registration and, if it has no administrator, its key in KODAMA_API_KEY.
//   node chat.mjs http://localhost:8080 [ROOM COUNT]
// ROOM and COUNT, as printed by an earlier run, continue that run's room.
// Each line on stdin names a component that was just killed. Once latency is back to normal, the
// script prints the highest latency since its previous report. At end of input it prints the room
// and its message count.
import {createInterface} from 'node:readline';

const [server, earlierRoom, earlierCount = '0'] = process.argv.slice(2);
const api = `${server}/api/v1`;
const PACE = 500; // ms between two messages of one user
const QUICK = 1000; // normal delivery latency limit, in ms
const PATIENCE = 120_000; // ms after which an undelivered message counts as lost
const sent = new Map(); // content -> {at, seen: number of receivers, took: ms until both received it}

const pause = ms => new Promise(resolve => setTimeout(resolve, ms));

function fail(why) {
  console.error(`Delivery check failed: ${why}`);
  process.exit(1);
}

async function call(token, path, body) {
  for (let tries = 0; ; tries++) {
    const answer = await fetch(`${api}/${path}`, {
      method: body ? 'POST' : 'GET',
      headers: {'Content-Type': 'application/json', ...(token && {Authorization: `Bearer ${token}`})},
      body: body && JSON.stringify(body),
    }).catch(error => ({status: 503, text: () => error.message}));
    const text = await answer.text();
    if (answer.ok) return text && JSON.parse(text);
    if (answer.status !== 503 || tries === 30) fail(`${path}: ${answer.status} ${text}`);
    await pause(1000);
  }
}

class Person {
  waiting = new Map(); // client_id -> frame, until it is acknowledged
  acked = 0;
  heard = 0; // time of the last frame from the server

  constructor(name, token) {
    Object.assign(this, {name, token});
  }

  /**
   * Connects, syncs missed messages and resends unacknowledged ones. Repeats whenever the
   * connection is lost.
   */
  connect() {
    const socket = (this.socket = new WebSocket(`${server.replace('http', 'ws')}/ws`));
    this.heard = Date.now();
    socket.onopen = () => this.say({type: 'hello', token: this.token, device_id: this.name});
    socket.onmessage = ({data}) => socket === this.socket && this.hear(JSON.parse(data));
    socket.onerror = () => {};
    socket.onclose = () => setTimeout(() => socket === this.socket && this.connect(), 200 + 300 * Math.random());
  }

  say(frame) {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(frame));
  }

  hear(frame) {
    this.heard = Date.now();
    switch (frame.type) {
      case 'welcome':
        this.at ??= frame.rooms.find(each => each.room_id === room).last_seq;
        this.say({type: 'sync', room_id: room, after_seq: this.at});
        this.waiting.forEach(unacked => this.say(unacked));
        break;
      case 'ack':
        if (this.waiting.delete(frame.client_id)) this.acked++;
        break;
      case 'error':
        setTimeout(() => this.waiting.has(frame.client_id) && this.say(this.waiting.get(frame.client_id)), frame.retry_after_ms ?? 500);
        break;
      case 'sync':
        frame.messages.forEach(message => this.see(message));
        if (frame.has_more) this.say({type: 'sync', room_id: room, after_seq: this.at});
        break;
      case 'message':
        if (frame.seq > this.at + 1) this.say({type: 'sync', room_id: room, after_seq: this.at});
        else this.see(frame);
    }
  }

  see({seq, content}) {
    if (seq <= this.at) return;
    if (seq !== this.at + 1) fail(`${this.name} saw message ${seq} after ${this.at}`);
    this.at = seq;
    const message = sent.get(content) ?? fail(`${this.name} saw "${content}", which was never sent`);
    if (++message.seen > 2) fail(`${this.name} saw "${content}" twice`);
    if (message.seen === 2) message.took = Date.now() - message.at;
  }

  chat() {
    if (Date.now() - this.heard > 5000) {
      this.socket.close();
      this.connect();
    }
    const client_id = crypto.randomUUID();
    const content = `やまびこ ${client_id}`;
    sent.set(content, {at: Date.now(), seen: 0});
    this.waiting.set(client_id, {type: 'send', client_id, room_id: room, content});
    this.say(this.waiting.get(client_id));
  }
}

const took = ({at, took}) => took ?? Date.now() - at;

/**
 * Waits until recent messages are fast again, then returns the highest latency since the given
 * time.
 */
async function worst(since) {
  for (;;) {
    await pause(5 * QUICK);
    const all = [...sent.values()].filter(({at}) => at >= since);
    const slowest = Math.max(...all.map(took));
    if (slowest > PATIENCE) fail(`a message did not reach both users within ${PATIENCE / 1000} s`);
    if (all.filter(({at}) => at > Date.now() - 5 * QUICK).every(message => took(message) < QUICK)) return slowest;
  }
}

async function history(token) {
  const all = [];
  for (let page = {has_more: true}; page.has_more; all.push(...page.messages)) {
    page = await call(token, `rooms/${room}/messages?limit=200&after_seq=${all.length}`);
  }
  return all;
}

const people = [];
for (const name of ['mika', 'ren']) {
  const {access_token} = await call(process.env.KODAMA_API_KEY, 'auth/register', {username: `${name}-${Date.now()}`, password: crypto.randomUUID()});
  people.push(new Person(name, access_token));
}
const room = earlierRoom ?? (await call(people[0].token, 'rooms', {room_type: 'channel', name: 'check'})).room_id;
for (const {token} of earlierRoom ? people : people.slice(1)) await call(token, `rooms/${room}/join`, {});
people.forEach(person => person.connect());
const chatting = people.map(person => setInterval(() => person.chat(), PACE));

let since = 0;
for await (const broken of createInterface({input: process.stdin})) {
  console.log(`${broken}: ${((await worst(since)) / 1000).toFixed(1)} s`);
  since = Date.now();
}
chatting.forEach(clearInterval);
const stopped = Date.now();
while (people.some(({waiting}) => waiting.size) || [...sent.values()].some(({seen}) => seen < 2)) {
  if (Date.now() - stopped > PATIENCE) fail('the last messages were not acknowledged or not delivered');
  await pause(100);
}

const kept = await history(people[0].token);
const count = Number(earlierCount) + sent.size;
if (kept.length !== count) fail(`${kept.length} messages are in the history, ${count} were sent`);
kept.forEach(({seq}, i) => seq === i + 1 || fail(`the history has seq ${seq} at position ${i + 1}`));
const contents = new Set(kept.map(({content}) => content));
for (const content of sent.keys()) if (!contents.has(content)) fail(`"${content}" is not in the history`);
console.log(`${room} ${count}`);
process.exit(0);
