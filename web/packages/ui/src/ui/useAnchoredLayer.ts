import { type RefObject, useEffect, useRef } from "react";
import { useStableCallback } from "../browser/useStableCallback";
import { cx } from "./classes";
import { isComposing } from "./composing";
import { usePortal } from "./portal";

export interface AnchoredLayer {
  /** The element that opens and closes the layer. */
  readonly control: RefObject<HTMLElement | null>;
  /** Called when the user presses or focuses something else, or scrolls the control out of view. */
  readonly onLeave: () => void;
  readonly onEscape: () => void;
  readonly className?: string | undefined;
}

/** Returns the props that menus and popovers pass to Radix's `Portal` and `Content`. */
export function useAnchoredLayer({ control, onLeave, onEscape, className }: AnchoredLayer) {
  const ref = useRef<HTMLDivElement>(null);
  const portal = usePortal();
  const isInside = ({ target }: Event) =>
    [ref, control].some(({ current }) => current?.contains(target as Node));
  // Radix's popover waits for the click, but a select must commit before the clicked button acts.
  const onPointerDown = useStableCallback((event: Event) => isInside(event) || onLeave());
  const onScroll = useStableCallback(({ target }: Event) => {
    if (control.current && target instanceof Element && target.contains(control.current)) {
      const view = target.getBoundingClientRect();
      const { top, bottom } = control.current.getBoundingClientRect();
      if (bottom <= view.top || top >= view.bottom) {
        onLeave();
      }
    }
  });
  useEffect(() => {
    addEventListener("pointerdown", onPointerDown, true);
    addEventListener("scroll", onScroll, true);
    return () => {
      removeEventListener("pointerdown", onPointerDown, true);
      removeEventListener("scroll", onScroll, true);
    };
  }, []);
  return {
    // A modal dialog takes the focus back from an `autoFocus` field outside of itself.
    container: control.current?.closest("[role=dialog][data-state]") ?? portal,
    content: {
      ref,
      sideOffset: 6,
      collisionPadding: 8,
      sticky: "always",
      onInteractOutside: (event: Event) => isInside(event) && event.preventDefault(),
      onEscapeKeyDown: (event: KeyboardEvent) => {
        event.preventDefault();
        if (!isComposing(event)) {
          onEscape();
        }
      },
      // Radix restores the focus from a timer, which would take it from what an action has opened.
      onCloseAutoFocus: (event: Event) => event.preventDefault(),
      className: cx(
        "rise z-50 max-w-[calc(100vw-1rem)] bg-raise shadow-lift outline-none [--available-height:var(--radix-popper-available-height)]",
        className,
      ),
    },
  } as const;
}
