import { ChevronLeft, ChevronRight } from "lucide-react";
import {
  type ComponentProps,
  cloneElement,
  type ReactElement,
  type ReactNode,
  useContext,
  useId,
  useRef,
  useState,
} from "react";
import { cx } from "./classes";
import { logicalKey } from "./direction";
import { lazyLayer } from "./lazyLayer";
import { MenuContext } from "./menuContext";

const [MenuPopup, loadMenus] = lazyLayer(() => import("./MenuPopup"));

export { loadMenus };

const ITEM =
  "flex min-h-11 cursor-pointer items-center gap-3 rounded-lg px-3 outline-offset-[-2px] select-none focus:bg-wash md:min-h-8.5 md:px-2.5";

/** A dropdown menu. It opens on a click, so that a touch on its trigger can still scroll. */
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
  // Opening by keyboard focuses the first item.
  const [open, setOpen] = useState<"byPointer" | "byKey" | null>(null);

  const buttonSlot = cloneElement(trigger, {
    id,
    "aria-haspopup": "menu",
    "aria-expanded": open !== null,
    onPointerEnter: loadMenus,
    onFocus: loadMenus,
    onClick: ({ currentTarget, detail }) => {
      button.current = currentTarget;
      setOpen(open ? null : detail === 0 ? "byKey" : "byPointer");
    },
    onKeyDown: (event) => {
      if (event.key === "ArrowDown") {
        event.preventDefault();
        button.current = event.currentTarget;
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
  const { Item, submenu, close } = useContext(MenuContext);
  return submenu ? null : (
    <Item
      aria-keyshortcuts={press}
      onSelect={() => {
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
    </Item>
  );
}

export function MenuSeparator() {
  return useContext(MenuContext).submenu ? null : <hr className="mx-2 my-1.5 border-line" />;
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
  const menu = useContext(MenuContext);
  const isOpen = menu.submenu === label;
  return menu.submenu && !isOpen ? null : (
    <>
      <menu.Item
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onSelect={(event) => {
          event.preventDefault(); // keeps the menu open
          menu.show(isOpen ? null : label);
        }}
        onKeyDown={(event) => logicalKey(event) === "ArrowRight" && menu.show(label)}
        className={cx(ITEM, isOpen && "font-semibold")}
      >
        <span className="flex w-4.5 justify-center text-ink-soft">
          {isOpen ? <ChevronLeft size={17} aria-hidden="true" /> : icon}
        </span>
        <span className="flex-1">{label}</span>
        {!isOpen && <ChevronRight size={15} aria-hidden="true" />}
      </menu.Item>
      {isOpen && (
        <MenuContext.Provider value={{ ...menu, submenu: null }}>
          <MenuSeparator />
          {children}
        </MenuContext.Provider>
      )}
    </>
  );
}
