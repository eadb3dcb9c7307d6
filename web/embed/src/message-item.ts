import type { Message, OutboxEntry, User } from "@kodama/client";
import { element } from "./dom";
import { LANGUAGE, texts } from "./texts";

const LINK = /https?:\/\/[^\s<>"'、。）」]+[^\s<>"'、。）」.,;:!?)\]]/g;
const TIME = new Intl.DateTimeFormat(LANGUAGE, { hour: "2-digit", minute: "2-digit" });

/** The state and the actions of the room that its list items use. */
export interface ItemContext {
  readonly selfId: string;
  readonly users: ReadonlyMap<string, User>;
  isCollapsed(message: Message): boolean;
  onShow(message: Message): void;
  onModerate(message: Message, author: string): void;
  /** Moves the text of a rejected message back to the input. */
  onEdit(entry: OutboxEntry): void;
}

/** Renders a message as a list item. The content is never interpreted as HTML. */
export function messageItem(message: Message | OutboxEntry, context: ItemContext): HTMLElement {
  const isPending = "createdAtMs" in message;
  const userId = isPending ? context.selfId : message.userId;
  const user = context.users.get(userId);
  const author = user?.displayName ?? texts.unknownUser;
  const time = TIME.format(isPending ? message.createdAtMs : new Date(message.timestamp));
  const header = element(
    "header",
    {},
    element("bdi", {}, author),
    " ",
    ...(user?.guest ? [element("span", { className: "badge" }, texts.guest), " "] : []),
    element("time", {}, time),
  );
  const text = element("p", { dir: "auto" }, ...linkify(message.content));
  const item = element("li", {}, header, text);
  item.classList.toggle("own", userId === context.selfId);
  if (isPending) {
    item.classList.toggle("pending", message.state !== "refused");
    if (message.state === "refused") {
      item.append(
        element("small", {}, describeRejection(message)),
        element(
          "button",
          { id: `edit-${message.clientId}`, onclick: () => context.onEdit(message) },
          texts.edit,
        ),
      );
    }
  } else if (userId !== context.selfId) {
    header.append(
      element(
        "button",
        {
          id: actionsId(message),
          title: texts.actions,
          ariaLabel: `${texts.actions}: ${author}, ${time}`,
          onclick: () => context.onModerate(message, author),
        },
        "⋯",
      ),
    );
    if (context.isCollapsed(message)) {
      text.replaceChildren(
        element("small", {}, texts.blocked),
        element(
          "button",
          { id: `show-${message.seq}`, onclick: () => context.onShow(message) },
          texts.show,
        ),
      );
    }
  }
  return item;
}

/** Returns the element ID of a message's actions button. */
export function actionsId({ seq }: Message): string {
  return `actions-${seq}`;
}

/** Some reasons share their error code. Only the server's text distinguishes them. */
export function describeRejection({ refusal, createdAtMs }: OutboxEntry): string {
  if (refusal?.code === "not_allowed" && refusal.retryAfterMs) {
    return texts.slowMode.replace(
      "{time}",
      new Date(createdAtMs + refusal.retryAfterMs + 1_000).toLocaleTimeString(LANGUAGE),
    );
  }
  if (refusal?.message.includes("blocked")) {
    return refusal.code === "not_allowed" ? texts.blockedRoom : texts.blockedWord;
  }
  return texts.refused;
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
