import { ChevronLeft, ChevronRight } from "lucide-react";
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
import { logicalKey } from "./direction";
import { Floating } from "./Floating";

const MenuContext = createContext({
  /** The label of the submenu that replaces the items at this level. */
  submenu: null as string | null,
  show: (_submenu: string | null): void => undefined,
  close: (): void => undefined,
});

const ITEM =
  "flex min-h-11 w-full items-center gap-3 rounded-lg px-3 text-start outline-offset-[-2px] hover:bg-wash focus:bg-wash md:min-h-8.5 md:px-2.5";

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
    <MenuPopup
      control={button}
      align={align}
      aria-labelledby={id}
      focusesFirst={open === "byKey"}
      onClose={() => setOpen(null)}
    >
      {children}
    </MenuPopup>
  );
  return (
    <>
      {buttonSlot}
      {menuSlot}
    </>
  );
}

/** An open menu. Use it directly for a context menu. */
export function MenuPopup({
  control,
  align = "start",
  focusesFirst = false,
  onClose,
  children,
  ...name
}: Pick<ComponentProps<"div">, "aria-label" | "aria-labelledby"> & {
  /** The anchor. It regains the focus, unless the user interacts outside the menu. */
  readonly control: { readonly current: HTMLElement | null };
  readonly align?: "start" | "end";
  readonly focusesFirst?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const [{ submenu, previous }, setLevel] = useState<Record<"submenu" | "previous", string | null>>(
    { submenu: null, previous: null },
  );
  const show = (next: string | null) => setLevel({ submenu: next, previous: submenu });
  const close = () => {
    onClose();
    control.current?.focus();
  };
  const menu = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const all = menu.current ? items(menu.current) : [];
    // The first item of a submenu leads back.
    const target = submenu ? all[1] : all.find((item) => item.textContent === previous);
    (target ?? (focusesFirst ? all[0] : menu.current))?.focus({ preventScroll: true });
  }, [focusesFirst, submenu, previous]);
  return (
    <Floating
      key={submenu} // Each level has its own size and position.
      ref={menu}
      control={control}
      align={align}
      onLeave={onClose}
      role="menu"
      {...(submenu ? { "aria-label": submenu } : name)}
      onKeyDown={(event) => {
        if (submenu && ["Escape", "ArrowLeft"].includes(logicalKey(event))) {
          event.preventDefault();
          show(null);
        } else if (event.key === "Escape") {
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
      <MenuContext value={{ submenu, show, close }}>{children}</MenuContext>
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
  const { submenu, close } = use(MenuContext);
  return submenu ? null : (
    <button
      type="button"
      role="menuitem"
      aria-keyshortcuts={press}
      tabIndex={-1}
      onClick={() => {
        close();
        onSelect();
      }}
      className={cx(ITEM, danger && "text-danger")}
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
  return use(MenuContext).submenu ? null : <hr className="mx-2 my-1.5 border-line" />;
}

/**
 * An item that replaces the menu's items with its children, which also fits on a phone. → opens it,
 * and ← or Escape returns. Submenus cannot be nested.
 */
export function Submenu({
  label,
  icon,
  children,
}: {
  readonly label: string;
  readonly icon?: ReactNode;
  readonly children: ReactNode;
}) {
  const menu = use(MenuContext);
  const isOpen = menu.submenu === label;
  return menu.submenu && !isOpen ? null : (
    <>
      <button
        type="button"
        role="menuitem"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        tabIndex={-1}
        onClick={() => menu.show(isOpen ? null : label)}
        onKeyDown={(event) => logicalKey(event) === "ArrowRight" && menu.show(label)}
        className={cx(ITEM, isOpen && "font-semibold")}
      >
        <span className="flex w-4.5 justify-center text-ink-soft">
          {isOpen ? <ChevronLeft size={17} aria-hidden="true" /> : icon}
        </span>
        <span className="flex-1">{label}</span>
        {!isOpen && <ChevronRight size={15} aria-hidden="true" />}
      </button>
      {isOpen && (
        <MenuContext value={{ ...menu, submenu: null }}>
          <MenuSeparator />
          {children}
        </MenuContext>
      )}
    </>
  );
}
