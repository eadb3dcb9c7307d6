import { KodamaClient, type Timeline, TokenSession, UnauthenticatedError } from "@kodama/client";
import { line } from "./message-item";
import type { Answer, Look, Question } from "./protocol";
import { LANGUAGE, words } from "./texts";

const get = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const talk = get("talk");
const list = get("messages");
const earlier = get<HTMLButtonElement>("earlier");
const notice = get("notice");
const form = get<HTMLFormElement>("form");
const text = get<HTMLTextAreaElement>("text");
const send = get<HTMLButtonElement>("send");

/** So near the end that whoever reads there wants to see what comes. */
const NEAR_END = 40;

const names = new Map<string, string>();

/** The page around this one has the token, the room, and how all of it is to look. */
function ask(): Promise<Answer> {
  return new Promise((resolve) => {
    const hear = ({ source, data }: MessageEvent<Answer>) => {
      if (source === parent && data?.kodama === "token") {
        removeEventListener("message", hear);
        resolve(data);
      }
    };
    addEventListener("message", hear);
    // Whoever is around it may know that it is there; nothing else is told.
    parent.postMessage({ kodama: "token" } satisfies Question, "*");
  });
}

function wear({ color, background, font, accent }: Look): void {
  const { style } = document.documentElement;
  style.setProperty("--color", color);
  style.setProperty("--background", background);
  style.setProperty("--font", font);
  if (accent) {
    style.setProperty("--accent", accent);
  }
}

function say(words: string): void {
  notice.textContent = words;
  notice.hidden = words === "";
}

async function learnNames(client: KodamaClient, roomId: string): Promise<void> {
  let cursor: string | undefined;
  do {
    const page = await client.api.members(roomId, { cursor, limit: 200 });
    for (const member of page.members) {
      names.set(member.userId, member.displayName);
    }
    cursor = page.nextCursor;
  } while (cursor && names.size < 1_000);
}

function show(client: KodamaClient, timeline: Timeline): void {
  const { messages, pending, hasBefore, hasAfter } = timeline.get();
  const wasAtEnd = talk.scrollHeight - talk.scrollTop - talk.clientHeight < NEAR_END;
  const fromEnd = talk.scrollHeight - talk.scrollTop;
  earlier.hidden = !hasBefore;
  const lines = messages.map((message) =>
    line(message, names.get(message.userId) ?? "", message.userId === client.userId),
  );
  const waiting = hasAfter
    ? []
    : pending.map((entry) => line(entry, names.get(client.userId) ?? "", true));
  list.replaceChildren(...lines, ...waiting);
  talk.scrollTop = wasAtEnd ? talk.scrollHeight : talk.scrollHeight - fromEnd;
  const last = messages.at(-1);
  if (last && wasAtEnd && !document.hidden) {
    client.read(last.roomId, last.seq);
  }
}

async function open(): Promise<void> {
  say(words.connecting);
  const first = await ask();
  wear(first.look);
  let given: string | undefined = first.token;
  const session = await TokenSession.open({
    baseUrl: new URL("..", location.href).href.replace(/\/$/, ""),
    token: async () => {
      const token = given ?? (await ask()).token;
      given = undefined;
      if (!token) {
        throw new UnauthenticatedError("nobody is signed in around this");
      }
      return token;
    },
  });
  const client = new KodamaClient({ session });
  const { roomId } = first;
  await learnNames(client, roomId);
  const timeline = client.timeline(roomId);
  const update = () => show(client, timeline);
  timeline.subscribe(update);
  client.on("message", ({ roomId: where, userId }) => {
    if (where === roomId && !names.has(userId)) {
      void learnNames(client, roomId).then(update);
    }
  });
  client.connection.subscribe(() => {
    const { status } = client.connection.get();
    say(status === "online" || status === "connecting" ? "" : words.offline);
  });
  earlier.onclick = () => void timeline.loadBefore();
  form.onsubmit = (event) => {
    event.preventDefault();
    if (text.value.trim() !== "") {
      client.send(roomId, text.value);
      text.value = "";
      talk.scrollTop = talk.scrollHeight;
    }
  };
  text.onkeydown = (event) => {
    // Enter that ends the writing of Japanese sends nothing.
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229) {
      event.preventDefault();
      form.requestSubmit();
    }
  };
  client.start();
  say("");
  text.disabled = false;
  send.disabled = false;
  update();
}

document.documentElement.lang = LANGUAGE;
earlier.textContent = words.earlier;
text.placeholder = words.write;
text.setAttribute("aria-label", words.write);
send.textContent = words.send;
open().catch((error: unknown) => {
  say(error instanceof UnauthenticatedError ? words.signedOut : words.missing);
});
