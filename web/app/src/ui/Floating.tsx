import {
  type ComponentProps,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
} from "react";
import { createPortal } from "react-dom";
import { cx } from "./classes";

const GAP = 6;
const MARGIN = 8;

/**
 * Something small beside the control that opens it, over all else. It goes away when the person does
 * something else: presses elsewhere, goes on with the keyboard, or scrolls the control away.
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
  /** Where it goes if there is room. */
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
    // A phone's keyboard comes and goes, also with the focus of what is in here.
    addEventListener("resize", stand);
    return () => removeEventListener("resize", stand);
  }, [control, side, align]);
  useEffect(() => {
    const isWithin = (target: EventTarget | null) =>
      [layer, control].some(({ current }) => current?.contains(target as Node | null));
    const onElsewhere = ({ target }: Event) => !isWithin(target) && leave.current();
    const onScroll = ({ target }: Event) =>
      (target as Node).contains(control.current) && leave.current();
    addEventListener("pointerdown", onElsewhere, true);
    addEventListener("focusin", onElsewhere, true);
    addEventListener("scroll", onScroll, true);
    return () => {
      removeEventListener("pointerdown", onElsewhere, true);
      removeEventListener("focusin", onElsewhere, true);
      removeEventListener("scroll", onScroll, true);
    };
  }, [control]);
  return createPortal(
    <div
      {...rest}
      ref={layer}
      tabIndex={-1}
      className={cx(
        "rise fixed z-50 max-w-[calc(100vw-1rem)] bg-raise shadow-lift outline-none",
        className,
      )}
    />,
    document.body,
  );
}

/** On the side that is wanted, or where there is more room, and within the window; it may still grow. */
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
  const x = align === "end" ? right - width : left;
  what.style.left = `${Math.max(MARGIN, Math.min(x, innerWidth - MARGIN - width))}px`;
  const above = (fits ? side : other) === "above";
  what.style.bottom = above ? `${innerHeight - top + GAP}px` : "";
  what.style.top = above ? "" : `${bottom + GAP}px`;
}
