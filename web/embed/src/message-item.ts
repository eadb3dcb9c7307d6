import type { Message, OutboxEntry } from "@kodama/client";
import { LANGUAGE, words } from "./texts";

const LINK = /https?:\/\/[^\s<>"'、。）」]+[^\s<>"'、。）」.,;:!?)\]]/g;
const TIME = new Intl.DateTimeFormat(LANGUAGE, { hour: "2-digit", minute: "2-digit" });

/** A message as it is shown: text stays text, whatever it holds. */
export function line(message: Message | OutboxEntry, author: string, isOwn: boolean): HTMLElement {
  const item = document.createElement("li");
  item.classList.toggle("own", isOwn);
  const isPending = "createdAtMs" in message;
  item.classList.toggle("pending", isPending);
  const head = document.createElement("header");
  const name = document.createElement("bdi");
  name.textContent = author;
  const time = document.createElement("time");
  time.textContent = TIME.format(
    isPending ? message.createdAtMs : new Date(message.timestamp).getTime(),
  );
  head.append(name, " ", time);
  const text = document.createElement("p");
  text.dir = "auto";
  text.append(...parts(message.content));
  item.append(head, text);
  if (isPending && message.state === "refused") {
    const refusal = document.createElement("small");
    refusal.textContent = words.refused;
    item.append(refusal);
  }
  return item;
}

function* parts(content: string): Generator<string | Node> {
  let end = 0;
  for (const { 0: address, index } of content.matchAll(LINK)) {
    yield content.slice(end, index);
    const link = document.createElement("a");
    link.href = address;
    link.target = "_blank";
    link.rel = "noopener noreferrer";
    link.textContent = address;
    yield link;
    end = index + address.length;
  }
  yield content.slice(end);
}
