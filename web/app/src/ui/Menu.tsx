import {
  type ComponentProps,
  cloneElement,
  createContext,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
  use,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { cx } from "./classes";
import { Floating } from "./Floating";

const Close = createContext<() => void>(() => undefined);

/**
 * A dropdown menu. Arrow keys, Home, End and initial letters move through it, and Escape and Tab
 * close it. It is implemented here because it is needed at startup, and a menu library is larger
 * than all of the app's lists.
 */
export function Menu({
  trigger,
  align = "end",
  children,
}: {
  readonly trigger: ReactElement<ComponentProps<"button">>;
  readonly align?: "start" | "end";
  readonly children: ReactNode;
}) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  /**
   * How the menu was opened, or null if it is closed. Opening by keyboard focuses the first item.
   */
  const [open, setOpen] = useState<"byPointer" | "byKey" | null>(null);
  const close = () => {
    setOpen(null);
    button.current?.focus();
  };
  const buttonSlot = cloneElement(trigger, {
    id,
    ref: button,
    "aria-haspopup": "menu",
    "aria-expanded": open !== null,
    onClick: (event) => setOpen(open ? null : event.detail === 0 ? "byKey" : "byPointer"),
    onKeyDown: (event) => {
      if (event.key === "ArrowDown") {
        event.preventDefault();
        setOpen("byKey");
      }
    },
  });
  const menuSlot = open !== null && (
    <Close value={close}>
      <Items
        button={button}
        align={align}
        labelledBy={id}
        focusesFirst={open === "byKey"}
        onLeave={() => setOpen(null)}
      >
        {children}
      </Items>
    </Close>
  );
  return (
    <>
      {buttonSlot}
      {menuSlot}
    </>
  );
}

function Items({
  button,
  align,
  labelledBy,
  focusesFirst,
  onLeave,
  children,
}: {
  readonly button: { readonly current: HTMLElement | null };
  readonly align: "start" | "end";
  readonly labelledBy: string;
  readonly focusesFirst: boolean;
  /** Called when the user interacts outside the menu. */
  readonly onLeave: () => void;
  readonly children: ReactNode;
}) {
  const close = use(Close);
  const menu = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const list = menu.current;
    if (list) {
      (focusesFirst ? items(list)[0] : list)?.focus({ preventScroll: true });
    }
  }, [focusesFirst]);
  return (
    <Floating
      ref={menu}
      control={button}
      align={align}
      onLeave={onLeave}
      role="menu"
      aria-labelledby={labelledBy}
      onKeyDown={(event) => {
        if (event.key === "Escape") {
          event.preventDefault();
          close();
        } else if (event.key === "Tab") {
          close(); // The browser continues tabbing from the button.
        } else {
          moveFocus(event);
        }
      }}
      className="quiet-scroll max-h-(--available-height) min-w-56 overflow-y-auto rounded-xl p-1.5"
    >
      {children}
    </Floating>
  );
}

function items(menu: Element): readonly HTMLElement[] {
  return [...menu.querySelectorAll<HTMLElement>("[role=menuitem]")];
}

/** Focuses the item that a key selects, if any. */
function moveFocus(event: KeyboardEvent): void {
  const all = items(event.currentTarget);
  const at = all.indexOf(document.activeElement as HTMLElement);
  const target = {
    ArrowDown: all[(at + 1) % all.length],
    ArrowUp: all.at(at < 0 ? -1 : at - 1),
    Home: all[0],
    End: all.at(-1),
  }[event.key];
  const char = event.key.toLowerCase();
  const next =
    target ??
    [...all.slice(at + 1), ...all.slice(0, at + 1)].find((item) =>
      item.textContent.trim().toLowerCase().startsWith(char),
    );
  if (next && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    next.focus();
  }
}

export function MenuItem({
  icon,
  danger = false,
  press,
  onSelect,
  children,
}: {
  readonly icon?: ReactNode;
  readonly danger?: boolean;
  /** The keyboard shortcut of this action. */
  readonly press?: string | undefined;
  readonly onSelect: () => void;
  readonly children: ReactNode;
}) {
  const close = use(Close);
  return (
    <button
      type="button"
      role="menuitem"
      aria-keyshortcuts={press}
      tabIndex={-1}
      onClick={() => {
        close();
        onSelect();
      }}
      className={cx(
        "flex min-h-11 w-full items-center gap-3 rounded-lg px-3 text-left outline-offset-[-2px] hover:bg-wash focus:bg-wash md:min-h-8.5 md:px-2.5",
        danger && "text-danger",
      )}
    >
      <span className={cx("flex w-4.5 justify-center", !danger && "text-ink-soft")}>{icon}</span>
      <span className="flex-1">{children}</span>
      {press && (
        <span aria-hidden="true" translate="no" className="text-xs text-ink-faint">
          {press}
        </span>
      )}
    </button>
  );
}

export function MenuSeparator() {
  return <hr className="mx-2 my-1.5 border-line" />;
}
