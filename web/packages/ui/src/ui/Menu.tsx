// `DropdownMenu` wraps this primitive, but cannot attach to an existing element.
import * as Radix from "@radix-ui/react-menu";
import { ChevronLeft, ChevronRight } from "lucide-react";
import {
  type ComponentProps,
  cloneElement,
  createContext,
  type ReactElement,
  type ReactNode,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { cx } from "./classes";
import { direction, logicalKey } from "./direction";
import { useAnchoredLayer } from "./useAnchoredLayer";

const MenuContext = createContext({
  /** The label of the submenu that replaces the items at this level. */
  submenu: null as string | null,
  show: (_submenu: string | null): void => undefined,
  close: (): void => undefined,
});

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
  const { container, content } = useAnchoredLayer({
    control,
    onLeave: onClose,
    onEscape: submenu ? () => show(null) : close,
    className: "quiet-scroll max-h-(--available-height) min-w-56 overflow-y-auto rounded-xl p-1.5",
  });
  const menu = content.ref;
  useEffect(() => {
    const all = [...(menu.current?.querySelectorAll<HTMLElement>("[role=menuitem]") ?? [])];
    // The first item of a submenu leads back.
    const target = submenu ? all[1] : all.find((item) => item.textContent === previous);
    (target ?? (focusesFirst ? all[0] : menu.current))?.focus({ preventScroll: true });
  }, [menu, focusesFirst, submenu, previous]);
  return (
    // Each level has its own size, position and typeahead.
    <Radix.Root key={submenu} open modal={false} dir={direction()} onOpenChange={onClose}>
      <Radix.Anchor virtualRef={control} />
      <Radix.Portal container={container}>
        <Radix.Content
          {...content}
          {...(submenu ? { "aria-label": submenu } : name)}
          align={align}
          loop
          onKeyDownCapture={(event) => {
            if (event.key === "Tab") {
              event.stopPropagation(); // Radix would cancel the key.
              close(); // The browser continues tabbing from the button.
            } else if (submenu && logicalKey(event) === "ArrowLeft") {
              event.preventDefault();
              show(null);
            }
          }}
        >
          <MenuContext.Provider value={{ submenu, show, close }}>{children}</MenuContext.Provider>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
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
  const { submenu, close } = useContext(MenuContext);
  return submenu ? null : (
    <Radix.Item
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
    </Radix.Item>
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
      <Radix.Item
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
      </Radix.Item>
      {isOpen && (
        <MenuContext.Provider value={{ ...menu, submenu: null }}>
          <MenuSeparator />
          {children}
        </MenuContext.Provider>
      )}
    </>
  );
}
