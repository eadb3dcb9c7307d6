import type { Confirmations, Forwarded, LinkPreview, Message, Poll, User } from "@kodama/client";
import { fileNames, forwardedText, hostOf } from "../../app/src/content/parts";
import { element, externalLink } from "./dom";
import { textView } from "./text";
import { LANGUAGE, t } from "./texts";

const DATE = new Intl.DateTimeFormat(LANGUAGE, { dateStyle: "medium", timeStyle: "short" });

export interface ExtrasContext {
  readonly selfId: string;
  readonly users: ReadonlyMap<string, User>;
  /** Selects or deselects one option of the message's poll. */
  onVote(message: Message, option: number): void;
  onConfirm(message: Message, isConfirmed: boolean): void;
}

/** Renders the forward, file names, poll, link previews and confirmations below a message's text. */
export function messageExtras(message: Message, context: ExtrasContext): HTMLElement[] {
  const { forwarded, poll, links = [], confirmations } = message;
  return [
    forwarded && forwardedView(forwarded, context),
    ...fileViews(message),
    poll && pollView(message, poll, context),
    ...links
      .filter(({ url }) => /^https?:/i.test(url))
      .map((link, i) => linkView(link, `link-${message.seq}-${i}`)),
    confirmations && confirmationsView(message, confirmations, context),
  ].filter((view) => view !== undefined);
}

function forwardedView(forwarded: Forwarded, context: ExtrasContext) {
  const { userId, timestamp } = forwarded;
  const source = [
    t("widget.forwarded"),
    userId && context.users.get(userId)?.displayName,
    DATE.format(new Date(timestamp)),
  ];
  return element(
    "blockquote",
    { className: "card" },
    caption(source),
    textView(forwardedText({ forwarded }), context.users),
    ...fileViews(forwarded),
  );
}

function fileViews(owner: Message | Forwarded): HTMLElement[] {
  return fileNames(owner).map((name) => element("p", { dir: "auto" }, name));
}

function pollView(message: Message, poll: Poll, context: ExtrasContext) {
  const options = poll.options.flatMap(({ text: source, count, mine = false }, index) => {
    const view = textView(source, context.users);
    const text = view.textContent;
    const button = element(
      "button",
      {
        id: `vote-${message.seq}-${index}`,
        ariaLabel: `${text}, ${t("widget.votes", { count })}`,
        ariaPressed: `${mine}`,
        disabled: poll.closed === true,
        onclick: () => context.onVote(message, index),
      },
      element("bdi", {}, text),
      element("span", {}, `${count}`),
    );
    // A button cannot contain links, so they follow it.
    return [button, ...view.querySelectorAll("a")];
  });
  const rules = caption([
    poll.closed
      ? t("widget.pollClosed")
      : poll.multiple
        ? t("widget.chooseSeveral")
        : t("widget.chooseOne"),
    poll.anonymous ? t("widget.anonymous") : t("widget.votersVisible"),
  ]);
  return element(
    "div",
    {
      className: "poll",
      role: "group",
      ariaLabel: textView(message.content, context.users).textContent,
    },
    ...options,
    rules,
  );
}

/** Shows the real host name, because the page chooses its own title and site name. */
function linkView({ url, title, description, site, imageUrl }: LinkPreview, id: string) {
  const host = hostOf(url);
  const view = element(
    "div",
    { className: "card", dir: "auto" },
    caption([site !== host && site, host]),
    Object.assign(externalLink(url, title ?? url), { id }),
  );
  if (description) {
    view.append(element("p", {}, description));
  }
  if (imageUrl) {
    // The path is relative to the server's root, which can be a subpath.
    view.prepend(element("img", { loading: "lazy", alt: "", src: imageUrl.replace(/^\//, "../") }));
  }
  return view;
}

function confirmationsView(
  message: Message,
  { count, mine = false }: Confirmations,
  context: ExtrasContext,
) {
  const view = element(
    "div",
    { className: "confirmations" },
    caption([t("widget.confirmations", { count })]),
  );
  if (message.userId !== context.selfId) {
    view.prepend(
      element(
        "button",
        {
          id: `confirm-${message.seq}`,
          ariaLabel: t("widget.confirm"),
          ariaPressed: `${mine}`,
          onclick: () => context.onConfirm(message, !mine),
        },
        t("widget.confirm"),
      ),
    );
  }
  return view;
}

function caption(parts: readonly (string | false | undefined)[]): HTMLElement {
  return element("small", {}, parts.filter(Boolean).join(" · "));
}
