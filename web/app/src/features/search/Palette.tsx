import type { Room as RoomValue } from "@kodama/client";
import {
  isComposing,
  keyComboOf,
  LIST_ITEM,
  Loading,
  lazyComponent,
  useListNavigation,
} from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Search } from "lucide-react";
import {
  type KeyboardEvent,
  type ReactNode,
  Suspense,
  useCallback,
  useLayoutEffect,
  useState,
} from "react";
import { openLayer } from "../../browser/history";
import { navigate } from "../../browser/router";
import type { RoomSlot } from "./RoomResults";
import { searchRoute } from "./view";

const PaletteResults = lazyComponent(() => import("./PaletteResults"));

/**
 * The command palette: recent rooms, matches by name, commands, and a link to the message search. It is a native
 * dialog in the main bundle, so that nothing typed right after the shortcut is lost.
 */
export function Palette({
  room,
  Room,
  recentSlot,
  onClose,
}: {
  /** The open room. */
  readonly room: RoomValue | undefined;
  readonly Room: RoomSlot;
  readonly recentSlot: ReactNode;
  /** Must be stable. */
  readonly onClose: () => void;
}) {
  const t = useT();
  const [text, setText] = useState("");
  const query = text.trim();
  const dialog = useListNavigation<HTMLDialogElement>();
  const close = useCallback(() => {
    dialog.current?.close(); // Restores the focus, and lets the next page take it.
    // Chromium does not restore the caret, so a text field would ignore typing.
    const focused = document.activeElement as HTMLElement | null;
    focused?.blur();
    focused?.focus({ preventScroll: true });
    onClose();
  }, [dialog, onClose]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    return openLayer(close);
  }, [dialog, close]);

  const searchMessages = () => navigate(searchRoute({ text }));
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation(); // The page's shortcuts are off.
    const combo = isComposing(event.nativeEvent) ? "" : keyComboOf(event.nativeEvent);
    const action = { Escape: close, "Mod+K": searchMessages, "Mod+Enter": searchMessages }[combo];
    if (action) {
      event.preventDefault();
      if (!event.repeat) {
        action();
      }
    } else if (/^((Shift\+)?\S|Backspace)$/.test(combo)) {
      dialog.current?.querySelector("input")?.focus();
    }
  };

  return (
    <dialog
      ref={dialog}
      aria-label={t("palette.title")}
      onCancel={close}
      onKeyDown={onKeyDown}
      onClick={({ target }) => target === dialog.current && close()}
      className="mx-auto mt-2 max-h-[76dvh] md:mt-[12dvh] w-xl max-w-[calc(100vw-1rem)] flex-col rounded-2xl bg-surface text-ink shadow-raised [--around:var(--paper)] backdrop:bg-black/45 open:flex"
    >
      <input
        type="search"
        data-suggests
        value={text}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        aria-label={t("palette.field")}
        placeholder={t("palette.field")}
        onChange={({ target }) => setText(target.value)}
        className="h-13 shrink-0 border-b border-line px-4 text-base outline-none placeholder:text-ink-faint"
      />
      <div className="quiet-scroll min-h-0 overflow-y-auto px-4 pb-2 [input:focus+&_ul:first-of-type>:first-child>*]:bg-wash">
        {query === "" && (
          <>
            <h2 className="pt-2 pb-1 text-sm font-semibold">{t("switcher.recent")}</h2>
            {recentSlot}
          </>
        )}
        <Suspense fallback={query !== "" && <Loading />}>
          <PaletteResults query={query} room={room} Room={Room} onClose={close} />
        </Suspense>
      </div>
      <button
        {...LIST_ITEM}
        type="button"
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onClick={searchMessages}
        className="flex min-h-12 shrink-0 items-center gap-2.5 rounded-b-2xl border-t border-line px-4 text-ink-soft outline-offset-[-2px] hover:bg-wash"
      >
        <Search size={17} aria-hidden="true" className="shrink-0" />
        <span className="truncate">
          {query ? t("switcher.searchFor", { query }) : t("switcher.search")}
        </span>
      </button>
    </dialog>
  );
}
