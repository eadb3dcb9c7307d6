// `DropdownMenu` wraps this primitive, but cannot attach to an existing element.
import * as Radix from "@radix-ui/react-menu";
import { type ComponentProps, type ReactNode, useEffect, useState } from "react";
import { direction, logicalKey } from "./direction";
import { MenuContext } from "./menuContext";
import { useAnchoredLayer } from "./useAnchoredLayer";

/** An open menu. Use it directly for a context menu. */
export default function MenuPopup({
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
          <MenuContext.Provider value={{ Item: Radix.Item, submenu, show, close }}>
            {children}
          </MenuContext.Provider>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
