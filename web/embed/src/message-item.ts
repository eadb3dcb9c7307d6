import type { Message, OutboxEntry } from "@kodama/client";
import { LANGUAGE, texts } from "./texts";

const LINK = /https?:\/\/[^\s<>"'、。）」]+[^\s<>"'、。）」.,;:!?)\]]/g;
const TIME = new Intl.DateTimeFormat(LANGUAGE, { hour: "2-digit", minute: "2-digit" });

/** Renders a message as a list item. The content is never interpreted as HTML. */
export function messageItem(
  message: Message | OutboxEntry,
  author: string,
  isOwn: boolean,
): HTMLElement {
  const item = document.createElement("li");
  item.classList.toggle("own", isOwn);
  const isPending = "createdAtMs" in message;
  item.classList.toggle("pending", isPending);
  const header = document.createElement("header");
  const name = document.createElement("bdi");
  name.textContent = author;
  const time = document.createElement("time");
  time.textContent = TIME.format(
    isPending ? message.createdAtMs : new Date(message.timestamp).getTime(),
  );
  header.append(name, " ", time);
  const text = document.createElement("p");
  text.dir = "auto";
  text.append(...linkify(message.content));
  item.append(header, text);
  if (isPending && message.state === "refused") {
    const error = document.createElement("small");
    error.textContent = texts.refused;
    item.append(error);
  }
  return item;
}

function* linkify(content: string): Generator<string | Node> {
  let end = 0;
  for (const { 0: url, index } of content.matchAll(LINK)) {
    yield content.slice(end, index);
    const link = document.createElement("a");
    link.href = url;
    link.target = "_blank";
    link.rel = "noopener noreferrer";
    link.textContent = url;
    yield link;
    end = index + url.length;
  }
  yield content.slice(end);
}
