import {
  type ComponentProps,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
} from "react";
import { createPortal } from "react-dom";
import { cx } from "./classes";
import { direction } from "./direction";

const GAP = 6;
const MARGIN = 8;

/**
 * A floating layer anchored to the control that opens it. It closes when the user clicks elsewhere,
 * moves focus away, or scrolls the control out of view.
 */
export function Floating({
  control,
  side = "below",
  align = "end",
  onLeave,
  ref,
  className,
  ...rest
}: ComponentProps<"div"> & {
  readonly control: { readonly current: HTMLElement | null };
  /** The preferred side, used if there is enough space. */
  readonly side?: "above" | "below";
  readonly align?: "start" | "end";
  readonly onLeave: () => void;
}) {
  const layer = useRef<HTMLDivElement>(null);
  useImperativeHandle(ref, () => layer.current as HTMLDivElement);
  const leave = useRef(onLeave);
  leave.current = onLeave;
  useLayoutEffect(() => {
    const stand = () => {
      if (layer.current && control.current) {
        position(layer.current, control.current, side, align);
      }
    };
    stand();
    // A phone's keyboard resizes the window, also when focus moves inside the layer.
    addEventListener("resize", stand);
    // A list also scrolls by itself, when a message arrives or grows.
    const onScroll = ({ target }: Event) => {
      if (control.current && (target as Node).contains(control.current)) {
        const view = (target instanceof Element ? target : document.body).getBoundingClientRect();
        const { top, bottom } = control.current.getBoundingClientRect();
        (bottom > view.top && top < view.bottom ? stand : leave.current)();
      }
    };
    addEventListener("scroll", onScroll, true);
    return () => {
      removeEventListener("resize", stand);
      removeEventListener("scroll", onScroll, true);
    };
  }, [control, side, align]);
  useEffect(() => {
    const isWithin = (target: EventTarget | null) =>
      [layer, control].some(({ current }) => current?.contains(target as Node | null));
    const onElsewhere = ({ target }: Event) => !isWithin(target) && leave.current();
    addEventListener("pointerdown", onElsewhere, true);
    addEventListener("focusin", onElsewhere, true);
    return () => {
      removeEventListener("pointerdown", onElsewhere, true);
      removeEventListener("focusin", onElsewhere, true);
    };
  }, [control]);
  return createPortal(
    <div
      {...rest}
      ref={layer}
      data-floating
      tabIndex={-1}
      className={cx(
        "rise fixed z-50 max-w-[calc(100vw-1rem)] bg-raise shadow-lift outline-none",
        className,
      )}
    />,
    // A modal dialog blocks the pointer and the focus outside of itself.
    control.current?.closest("[role=dialog][data-state]") ?? document.body,
  );
}

/**
 * Positions the layer within the window, on the preferred side or else the one with more space. The
 * layer can still grow afterwards.
 */
function position(
  what: HTMLElement,
  control: HTMLElement,
  side: "above" | "below",
  align: "start" | "end",
): void {
  const { left, right, top, bottom } = control.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = what;
  const room = { above: top, below: innerHeight - bottom };
  const other = side === "above" ? "below" : "above";
  const fits = height + GAP + MARGIN <= room[side] || room[side] >= room[other];
  const x = (align === "end") !== (direction() === "rtl") ? right - width : left;
  what.style.left = `${Math.max(MARGIN, Math.min(x, innerWidth - MARGIN - width))}px`;
  const above = (fits ? side : other) === "above";
  what.style.setProperty("--available-height", `${room[fits ? side : other] - GAP - MARGIN}px`);
  what.style.bottom = above ? `${innerHeight - top + GAP}px` : "";
  what.style.top = above ? "" : `${bottom + GAP}px`;
}
