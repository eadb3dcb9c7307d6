import type { Message, Room } from "@kodama/client";
import { cx, IconButton, lazyComponent, Menu, onShortcuts, Popover } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Ellipsis, SmilePlus } from "lucide-react";
import {
  type Ref,
  Suspense,
  useCallback,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
} from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { useChat, useIsBlocked } from "../../chat/context";
import { ExtensionsContext, offers, useOffers } from "../../chat/extensions";
import { useServerList } from "../../chat/store/serverList";
import { useEditing } from "../drafts/editing";
import { EmojiGlyph } from "../emoji/EmojiGlyph";
import { translationsOf } from "../translations/translations";
import { avoidControls } from "./avoidControls";
import { toolbarReactions, useFrequentReactions } from "./frequentReactions";
import { MessageMenuItems } from "./MessageMenuItems";
import type { EmojiSlot, MessageAction } from "./messageActions";
import { messageAt } from "./messageAt";
import { toggleReaction } from "./messageChanges";
import { isWritable } from "./permissions";
import { reactionName } from "./Reactions";
import { useActiveMessage } from "./useActiveMessage";
import { useOfferedActions } from "./useOfferedActions";

const MessageSheet = lazyComponent(() => import("./MessageSheet"));

interface Props extends MessageScope {
  readonly messages: readonly Message[];
  /** The sequence number of the message that the user has long-pressed. */
  readonly pressedSeq: number | undefined;
  readonly onSheetClose: () => void;
  readonly emojiSlot: EmojiSlot;
}

/**
 * Message actions: a toolbar on the hovered message, a sheet on phones, and keyboard shortcuts.
 */
export default function MessageTools({
  room,
  messages,
  rootSeq,
  part,
  pressedSeq,
  onSheetClose,
  emojiSlot,
}: Props) {
  const bar = useRef<HTMLDivElement>(null);
  const active = useActiveMessage(bar, part);
  const extensions = useContext(ExtensionsContext);
  const actionsOf = useOfferedActions(room, rootSeq);
  const hasTools = (message: Message) =>
    ["react", "botShortcuts"].some((name) => offers(extensions, message, name)) ||
    actionsOf(message).length > 0;
  const find = useCallback(
    (seq: number | undefined | null) =>
      messages.find((message) => message.seq === seq && message.messageType !== "deleted"),
    [messages],
  );
  useMessageShortcuts({ room, rootSeq, part }, find, bar);
  // Browser tests wait for this before they press a key on a message or touch it.
  useEffect(() => {
    const area = document.querySelector(part);
    area?.setAttribute("data-message-tools", "");
    return () => area?.removeAttribute("data-message-tools");
  }, [part]);
  const message = find(active?.seq);
  const held = find(pressedSeq);
  const isEdited = useEditing(message?.messageId ?? "") !== null;
  useLayoutEffect(() => {
    if (bar.current) {
      avoidControls(bar.current);
    }
  });
  const barSlot =
    active &&
    message &&
    !isEdited &&
    hasTools(message) &&
    createPortal(
      <Toolbar
        barRef={bar}
        key={message.messageId}
        room={room}
        rootSeq={rootSeq}
        message={message}
        isHigh={active.isHigh}
        emojiSlot={emojiSlot}
      />,
      active.element,
    );
  return (
    <>
      {barSlot}
      <Suspense>
        {held && hasTools(held) && (
          <MessageSheet
            room={room}
            rootSeq={rootSeq}
            message={held}
            emojiSlot={emojiSlot}
            onClose={onSheetClose}
          />
        )}
      </Suspense>
    </>
  );
}

function Toolbar({
  barRef,
  room,
  rootSeq,
  message,
  isHigh,
  emojiSlot,
}: {
  readonly barRef: Ref<HTMLDivElement>;
  readonly isHigh: boolean;
  readonly room: Room;
  readonly rootSeq: number | undefined;
  readonly message: Message;
  readonly emojiSlot: EmojiSlot;
}) {
  const t = useT();
  const chat = useChat();
  const frequent = toolbarReactions(useFrequentReactions());
  useServerList(chat.saved.list, (messages) => messages); // The available actions depend on the saved list.
  useIsBlocked(message.userId); // They also depend on the blocked users.
  useStore(translationsOf(chat)); // And on the translations.
  const actions = useOfferedActions(room, rootSeq)(message);
  const menuActions = actions.filter(({ isInToolbar }) => !isInToolbar);
  const canReact = useOffers(message, "react") && isWritable(chat, room);
  const hasMenu = useOffers(message, "botShortcuts") || menuActions.length > 0;
  return (
    <div
      ref={barRef}
      role="toolbar"
      aria-label={t("message.actions")}
      className={cx(
        "absolute inset-e-2 z-10 flex items-center rounded-lg bg-raise p-0.5 shadow-lift print:hidden",
        isHigh ? "top-0" : "bottom-full -mb-3",
      )}
    >
      {canReact && (
        <>
          {frequent.map((reaction) => (
            <button
              key={reaction}
              type="button"
              onClick={() => toggleReaction(chat, message, reaction)}
              className="h-7.5 max-w-24 min-w-7.5 truncate rounded-md px-1.5 text-fine font-semibold hover:bg-press"
            >
              <EmojiGlyph glyph={reaction} name={reactionName(reaction, t)} />
            </button>
          ))}
          <Popover
            trigger={
              <IconButton label={t("message.react")} data-react className="md:size-7.5">
                <SmilePlus size={17} aria-hidden="true" />
              </IconButton>
            }
            label={t("message.react")}
            className="flex h-96 max-h-(--available-height) w-84 flex-col rounded-2xl p-2.5"
          >
            {(close) =>
              emojiSlot((emoji) => {
                close();
                toggleReaction(chat, message, emoji);
              })
            }
          </Popover>
          <span className="mx-0.5 h-4 border-s border-line last:hidden" />
        </>
      )}
      {actions
        .filter(({ isInToolbar }) => isInToolbar)
        .map(({ name, label, icon, run }) => (
          <IconButton key={name} label={label} onClick={run} className="md:size-7.5">
            {icon}
          </IconButton>
        ))}
      {hasMenu && (
        <Menu
          trigger={
            <IconButton label={t("message.more")} className="md:size-7.5">
              <Ellipsis size={17} aria-hidden="true" />
            </IconButton>
          }
        >
          <MessageMenuItems message={message} room={room} actions={menuActions} />
        </Menu>
      )}
    </div>
  );
}

interface MessageScope {
  readonly room: Room;
  readonly rootSeq: number | undefined;
  /** The CSS selector of the pane. */
  readonly part: string;
}

/** Single-letter shortcuts apply while a message has focus. */
function useMessageShortcuts(
  { room, rootSeq, part }: MessageScope,
  find: (seq: number | undefined) => Message | undefined,
  bar: { readonly current: HTMLElement | null },
): void {
  const chat = useChat();
  const extensions = useContext(ExtensionsContext);
  const actionsOf = useOfferedActions(room, rootSeq);
  useLayoutEffect(() => {
    const focused = () => {
      const { activeElement } = document;
      return activeElement?.matches("article")
        ? find(messageAt(activeElement, part)?.seq)
        : undefined;
    };
    /** Runs an action on the focused message. Returns false if it is not available to the user. */
    const act = (name: MessageAction["name"]) => {
      const message = focused();
      const action = message && actionsOf(message).find((candidate) => candidate.name === name);
      return action === undefined ? false : action.run();
    };
    const reactWith = ({ key }: KeyboardEvent) => {
      const message = focused();
      const reaction = useFrequentReactions.getState().signs[Number(key) - 1];
      return message === undefined ||
        reaction === undefined ||
        !offers(extensions, message, "react")
        ? false
        : toggleReaction(chat, message, reaction);
    };
    return onShortcuts(
      {
        reactOften: reactWith,
        react: () =>
          focused() !== undefined &&
          bar.current?.querySelector<HTMLElement>("[data-react]")?.click(),
        edit: () => act("edit"),
        quote: () => act("quote"),
        thread: () => act("thread"),
        save: () => act("save"),
        markUnread: () => act("markUnread"),
        copyLink: () => act("copyLink"),
        pin: () => act("pin"),
        delete: () => act("delete"),
      },
      "onMessage",
    );
  }, [chat, extensions, actionsOf, part, find, bar]);
}
