import type { Confirmations, Forwarded, LinkPreview, Message, Poll } from "@kodama/client";
import { element, externalLink, linkify } from "./dom";
import { LANGUAGE, texts } from "./texts";

const DATE = new Intl.DateTimeFormat(LANGUAGE, { dateStyle: "medium", timeStyle: "short" });

export interface ExtrasContext {
  readonly selfId: string;
  nameOf(userId: string): string | undefined;
  /** Selects or deselects one option of the message's poll. */
  onVote(message: Message, option: number): void;
  onConfirm(message: Message, isConfirmed: boolean): void;
}

/** Renders the forward, poll, link previews and confirmations below a message's text. */
export function messageExtras(message: Message, context: ExtrasContext): HTMLElement[] {
  const { forwarded, poll, links = [], confirmations } = message;
  return [
    forwarded && forwardedView(forwarded, context),
    poll && pollView(message, poll, context),
    ...links
      .filter(({ url }) => /^https?:/i.test(url))
      .map((link, i) => linkView(link, `link-${message.seq}-${i}`)),
    confirmations && confirmationsView(message, confirmations, context),
  ].filter((view) => view !== undefined);
}

function forwardedView({ userId, timestamp, content }: Forwarded, context: ExtrasContext) {
  const source = [
    texts.forwarded,
    userId && context.nameOf(userId),
    DATE.format(new Date(timestamp)),
  ];
  return element(
    "blockquote",
    { className: "card" },
    caption(source),
    element("p", { dir: "auto" }, ...linkify(content)),
  );
}

function pollView(message: Message, poll: Poll, context: ExtrasContext) {
  const options = poll.options.map(({ text, count, mine = false }, index) =>
    element(
      "button",
      {
        id: `vote-${message.seq}-${index}`,
        ariaLabel: `${text}, ${texts.votes.replace("{count}", `${count}`)}`,
        ariaPressed: `${mine}`,
        disabled: poll.closed === true,
        onclick: () => context.onVote(message, index),
      },
      element("bdi", {}, text),
      `${count}`,
    ),
  );
  const rules = caption([
    poll.closed ? texts.pollClosed : poll.multiple ? texts.chooseSeveral : texts.chooseOne,
    poll.anonymous ? texts.anonymous : texts.votersVisible,
  ]);
  return element(
    "div",
    { className: "poll", role: "group", ariaLabel: message.content },
    ...options,
    rules,
  );
}

/** Shows the real host name, because the page chooses its own title and site name. */
function linkView({ url, title, description, site, imageUrl }: LinkPreview, id: string) {
  const host = URL.canParse(url) ? new URL(url).host : undefined;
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
    caption([texts.confirmations.replace("{count}", `${count}`)]),
  );
  if (message.userId !== context.selfId) {
    view.prepend(
      element(
        "button",
        {
          id: `confirm-${message.seq}`,
          ariaLabel: texts.confirm,
          ariaPressed: `${mine}`,
          onclick: () => context.onConfirm(message, !mine),
        },
        texts.confirm,
      ),
    );
  }
  return view;
}

function caption(parts: readonly (string | false | undefined)[]): HTMLElement {
  return element("small", {}, parts.filter(Boolean).join(" · "));
}
