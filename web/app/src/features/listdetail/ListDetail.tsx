import { undoLast, useChat } from "@kodama/chat";
import { cx, isShortcut, keyComboOf, onShortcuts } from "@kodama/ui";
import { isNavigating, type RoomRoute, type Route, useWidth } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import {
  type ComponentType,
  type KeyboardEvent,
  type ReactNode,
  type Ref,
  useEffectEvent,
  useLayoutEffect,
  useRef,
} from "react";
import { interceptNavigation, navigate } from "../../browser/router";
import { continueDraft, isStrayText } from "../composer/redirectTyping";
import { type KeyHint, KeyHints } from "./KeyHints";
import { useListKeys } from "./keys";
import { CONVERSATION, closeContext, rowElement, type Selection, withContext } from "./selection";

export interface DetailProps {
  readonly context: RoomRoute | undefined;
  /** The conversations to load in advance, the most likely first. */
  readonly upcoming: readonly RoomRoute[];
  readonly onClose: () => void;
}

interface Props {
  /** Identifies the list, whose scroll position Back restores. */
  readonly name: string;
  readonly title: string;
  readonly selection: Selection;
  /** The page's own keys, for the footer. */
  readonly hints: readonly KeyHint[];
  /** Shows the selected conversation. */
  readonly Detail: ComponentType<DetailProps>;
  /** The column with the title, the filters and the list. */
  readonly columnRef?: Ref<HTMLDivElement>;
  /** Takes the place of the title, which screen readers still get. */
  readonly titleSlot?: ReactNode;
  /** Beside the title. */
  readonly actionsSlot?: ReactNode;
  /** Between the title and the list. */
  readonly filterSlot?: ReactNode;
  /** Takes the place of the conversation while none is open, if the page is wide enough. */
  readonly placeholderSlot?: ReactNode;
  readonly children: ReactNode;
}

const scrollTops = new Map<string, number>();

/** A page with a list, and beside it the conversation of the selected row. On phones that covers the list. */
export function ListDetail({
  name,
  title,
  selection,
  Detail,
  columnRef,
  titleSlot,
  actionsSlot,
  filterSlot,
  ...props
}: Props) {
  const t = useT();
  const chat = useChat();
  const { context, selected } = selection;
  const isCovered = useWidth() === "narrow" && context !== undefined;
  const scroller = useRef<HTMLDivElement>(null);
  const close = useConversationExits(selection, isCovered);

  // biome-ignore lint/correctness/useExhaustiveDependencies: only a list that opens with a selection is resumed
  useLayoutEffect(() => {
    (scroller.current as HTMLElement).scrollTop = (context && scrollTops.get(name)) ?? 0;
  }, [name]);

  useListKeys({
    nextRow: () => selection.move(1),
    previousRow: () => selection.move(-1),
    reply: focusReply,
    undo: () => undoLast(chat),
  });
  const onListKey = (event: KeyboardEvent) => {
    const { nativeEvent, target } = event;
    const key = keyComboOf(nativeEvent);
    const step = key === "ArrowDown" ? 1 : key === "ArrowUp" && -1;
    if (event.defaultPrevented || !(target as Element).matches("[data-row]")) {
      return;
    }
    if (step) {
      event.preventDefault();
      if (!event.repeat) {
        selection.move(step);
      }
    } else if (key === "Enter" && target === rowElement(selected?.key)) {
      event.preventDefault();
      focusReply();
    } else if (isStrayText(nativeEvent) && !(isNavigating() && isShortcut(nativeEvent, "inList"))) {
      focusReply();
    }
  };

  // A room is in the stack of panes that follows this page, and is then the main region.
  const isRoom = context !== undefined && context.root === undefined;
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the rows */}
      {/* biome-ignore lint/a11y/useAriaPropsSupportedByRole: both roles support a name */}
      <div
        id={isRoom ? undefined : "main"}
        role={isRoom ? "region" : "main"}
        aria-label={title}
        data-part="rows"
        tabIndex={-1}
        inert={isCovered}
        onKeyDown={onListKey}
        className={cx(
          "flex min-w-0 border-line outline-none [--around:var(--paper)]",
          context
            ? "shrink-0 max-md:invisible max-md:absolute max-md:inset-0 md:border-e print:hidden"
            : "flex-1",
        )}
      >
        <div
          ref={columnRef}
          className={cx(
            "group/list flex w-full min-w-0 shrink-0 flex-col border-line split:w-82 wide:w-92",
            context ? "md:max-split:w-68" : "split:box-content split:border-e",
          )}
        >
          <div className="flex min-h-12 shrink-0 items-center gap-1 pe-2 ps-4">
            <h1 className={titleSlot ? "sr-only" : "flex-1 truncate text-base font-bold"}>
              {title}
            </h1>
            {titleSlot}
            {actionsSlot}
          </div>
          {filterSlot}
          <div
            ref={scroller}
            data-scroller
            onScroll={({ currentTarget }) => scrollTops.set(name, currentTarget.scrollTop)}
            className="quiet-scroll relative min-h-0 flex-1 scroll-pt-8 overflow-x-hidden overflow-y-auto"
          >
            {props.children}
          </div>
          <KeyHints
            hasConversation={context !== undefined}
            hints={[{ names: ["nextRow", "previousRow"], label: t("list.move") }, ...props.hints]}
          />
        </div>
        {!context && (
          <div className="quiet-scroll flex min-w-0 flex-1 flex-col overflow-y-auto max-split:hidden">
            {props.placeholderSlot}
          </div>
        )}
      </div>
      <Detail context={context} upcoming={selection.upcoming.map(({ to }) => to)} onClose={close} />
    </>
  );
}

function focusReply(): void {
  continueDraft(document.querySelector(CONVERSATION));
}

/** Keeps threads, Escape and the conversation's back button within the page. Returns the function that closes. */
function useConversationExits({ context, selected }: Selection, isCovered: boolean): () => void {
  const close = () =>
    selected && selected.to.root === undefined && context?.root !== undefined
      ? navigate(withContext({ page: "room", roomId: context.roomId }), "up")
      : closeContext();
  const onEscape = useEffectEvent(() => {
    const row = rowElement(selected?.key);
    const isInThread = selected?.to.root !== context?.root;
    if (row && !isCovered && !isInThread && document.activeElement !== row) {
      row.focus();
    } else {
      close();
    }
  });
  const intercept = useEffectEvent((to: Route) => {
    if (to.page === "home" && isCovered) {
      close();
      return true;
    }
    const isThread = to.page === "room" && to.panel === "thread" && to.roomId === context?.roomId;
    if (isThread) {
      navigate(
        withContext(to),
        context.root || (to.seq && context.seq === to.seq) ? "replace" : "push",
      );
    }
    return isThread;
  });
  const isOpen = context !== undefined;
  useLayoutEffect(() => (isOpen ? onShortcuts({ close: () => onEscape() }) : undefined), [isOpen]);
  useLayoutEffect(() => interceptNavigation((to) => intercept(to)), []);
  return close;
}
