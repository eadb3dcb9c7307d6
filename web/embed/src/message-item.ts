import type { CallSummary, Message, OutboxEntry } from "@kodama/client";
import { ownText } from "../../app/src/content/parts";
import { element } from "./dom";
import { type ExtrasContext, messageExtras } from "./message-extras";
import { textView } from "./text";
import { LANGUAGE, t } from "./texts";

const TIME = new Intl.DateTimeFormat(LANGUAGE, { hour: "2-digit", minute: "2-digit" });

/** The state and the actions of the room that its list items use. */
export interface ItemContext extends ExtrasContext {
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
  const author = user?.displayName ?? t("widget.unknownUser");
  const time = TIME.format(isPending ? message.createdAtMs : new Date(message.timestamp));
  const header = element(
    "header",
    {},
    element("bdi", {}, author),
    " ",
    ...(user?.guest ? [element("span", { className: "badge" }, t("widget.guest")), " "] : []),
    element("time", {}, time),
  );
  const content = isPending ? message.content : displayedText(message);
  const text = textView(content, context.users, isPending ? undefined : (message.mentions ?? []));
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
          t("widget.edit"),
        ),
      );
    }
  } else if (userId !== context.selfId) {
    header.append(
      element(
        "button",
        {
          id: actionsId(message),
          title: t("widget.actions"),
          ariaLabel: `${t("widget.actions")}: ${author}, ${time}`,
          onclick: () => context.onModerate(message, author),
        },
        "⋯",
      ),
    );
    if (context.isCollapsed(message)) {
      text.replaceChildren(
        element("small", {}, t("widget.blocked")),
        element(
          "button",
          { id: `show-${message.seq}`, onclick: () => context.onShow(message) },
          t("widget.show"),
        ),
      );
    }
  }
  if (!isPending && !context.isCollapsed(message)) {
    if (content === "") {
      text.remove();
    }
    item.append(...messageExtras(message, context));
  }
  return item;
}

/** Replaces the content of a call message, which the server writes in English. */
function describeCall({ missed, durationS }: CallSummary): string {
  return missed
    ? t("widget.missedCall")
    : t("widget.callEnded", { minutes: Math.floor(durationS / 60), seconds: durationS % 60 });
}

/** Returns the element ID of a message's actions button. */
export function actionsId({ seq }: Message): string {
  return `actions-${seq}`;
}

export function describeRejection({ refusal, createdAtMs }: OutboxEntry): string {
  if (refusal?.code === "not_allowed" && refusal.retryAfterMs) {
    return t("widget.slowMode", {
      time: new Date(createdAtMs + refusal.retryAfterMs + 1_000).toLocaleTimeString(LANGUAGE),
    });
  }
  if (refusal?.reason === "blocked") {
    return t("widget.blockedRoom");
  }
  return t(refusal?.reason === "blocked_word" ? "widget.blockedWord" : "widget.refused");
}

/** Translates the texts that the server writes, and marks an incomplete answer. */
function displayedText(message: Message): string {
  const { call, streaming, interrupted, poll } = message;
  const content = poll ? message.content : ownText(message);
  if (call) {
    return describeCall(call);
  }
  if (streaming) {
    return t("widget.writing");
  }
  return interrupted ? `${content}\n\n${t("widget.interrupted")}` : content;
}
