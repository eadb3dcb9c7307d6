import type { Message, Room } from "@kodama/client";
import {
  cx,
  hasText,
  IconButton,
  lazyComponent,
  MESSAGE_INPUT,
  Menu,
  onShortcuts,
  Popover,
  useLongPress,
} from "@kodama/ui";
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
  useState,
} from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { useChat, useIsBlocked } from "../../chat/context";
import { ExtensionsContext, offers, useOffers } from "../../chat/extensions";
import { useServerList } from "../../chat/store/serverList";
import { startEdit, useEditing } from "../drafts/editing";
import { EmojiGlyph } from "../emoji/EmojiGlyph";
import { translationsOf } from "../translations/translations";
import { avoidControls } from "./avoidControls";
import { MessageDialogs } from "./dialogs/MessageDialogs";
import { toolbarReactions, useFrequentReactions } from "./frequentReactions";
import { MessageMenuItems } from "./MessageMenuItems";
import type { EmojiSlot, MessageAction } from "./messageActions";
import { toggleReaction } from "./messageChanges";
import { isWritable } from "./permissions";
import { reactionName } from "./Reactions";
import { type ActiveMessage, messageAt, useActiveMessage } from "./useActiveMessage";
import { useOfferedActions } from "./useOfferedActions";

const MessageSheet = lazyComponent(() => import("./MessageSheet"));

interface ToolsProps {
  readonly room: Room;
  readonly messages: readonly Message[];
  /** The root message, if the messages belong to a thread. */
  readonly rootSeq?: number | undefined;
  /** The CSS selector of the messages' container, outside a room's page. That page renders the dialogs. */
  readonly pane?: string | undefined;
  readonly emojiSlot: EmojiSlot;
}

/**
 * Message actions: a toolbar on the hovered message, a sheet on phones, and keyboard shortcuts.
 */
export default function MessageTools({ room, messages, rootSeq, pane, emojiSlot }: ToolsProps) {
  const part = pane ?? (rootSeq === undefined ? "#main" : "[data-part=panel]");
  const bar = useRef<HTMLDivElement>(null);
  const active = useActiveMessage(bar, part);
  const [pressed, setPressed] = useState<ActiveMessage | null>(null);
  useLongPress(
    useCallback(
      // A finger rests on a player's slider before it drags.
      (target: EventTarget | null) =>
        target instanceof HTMLInputElement && target.type === "range"
          ? null
          : messageAt(target, part),
      [part],
    ),
    setPressed,
  );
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
  useMessageShortcuts({ room, rootSeq, part }, messages, find, bar);
  // Browser tests wait for this before they press a key on a message or touch it.
  useEffect(() => {
    const area = document.querySelector(part);
    area?.setAttribute("data-message-tools", "");
    return () => area?.removeAttribute("data-message-tools");
  }, [part]);
  const message = find(active?.seq);
  const held = find(pressed?.seq);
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
            onClose={() => setPressed(null)}
          />
        )}
      </Suspense>
      {/* A thread is always open together with its room, which renders the dialogs of both. */}
      {rootSeq === undefined && !pane && <MessageDialogs />}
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

/** Single-letter shortcuts apply while a message has focus, and ↑ while the composer is empty. */
function useMessageShortcuts(
  { room, rootSeq, part }: MessageScope,
  messages: readonly Message[],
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
    const ends = [
      onShortcuts(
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
      ),
      onShortcuts(
        {
          editLast: ({ target }) => {
            const isEmpty =
              target instanceof Element &&
              target.matches(`${part} ${MESSAGE_INPUT}`) &&
              !hasText(target);
            const last = isEmpty
              ? messages.findLast(
                  ({ userId, seq, call }) =>
                    userId === chat.client.userId && !call && find(seq) !== undefined,
                )
              : undefined;
            return last !== undefined && offers(extensions, last, "edit") && startEdit(last);
          },
        },
        "whileEmpty",
      ),
    ];
    return () => ends.forEach((end) => void end());
  }, [chat, extensions, actionsOf, part, messages, find, bar]);
}
