import { direction } from "@kodama/ui";
import { type ComponentProps, useRef } from "react";

/** In pixels: the movement that starts a swipe, and the one that completes it. */
const START_DISTANCE = 12;
const SWIPE_DISTANCE = 96;

/**
 * Returns the handlers that let an element follow a horizontal swipe. It needs `touch-action: pan-y`.
 * A forward swipe goes in the reading direction.
 */
export function useSwipe(
  onForward: (() => void) | undefined,
  onBackward: (() => void) | undefined,
): ComponentProps<"div"> {
  const touch = useRef<{ readonly x: number; readonly y: number; distance: number }>(undefined);
  const actionOf = (distance: number) =>
    distance > 0 === (direction() === "ltr") ? onForward : onBackward;
  const reset = (element: HTMLElement) => {
    touch.current = undefined;
    element.style.translate = "";
  };
  return {
    onPointerDown: ({ pointerType, isPrimary, currentTarget, clientX: x, clientY: y }) => {
      reset(currentTarget);
      if (pointerType === "touch" && isPrimary) {
        touch.current = { x, y, distance: 0 };
      }
    },
    onPointerMove: ({ currentTarget, clientX, clientY }) => {
      const from = touch.current;
      if (
        from &&
        (from.distance ||
          Math.abs(clientX - from.x) > Math.max(START_DISTANCE, Math.abs(clientY - from.y)))
      ) {
        from.distance = actionOf(clientX - from.x) ? clientX - from.x : 0;
        currentTarget.style.translate = `${from.distance}px`;
      }
    },
    onPointerUp: ({ currentTarget }) => {
      const { distance = 0 } = touch.current ?? {};
      reset(currentTarget);
      if (Math.abs(distance) >= SWIPE_DISTANCE) {
        actionOf(distance)?.();
      }
    },
    onPointerCancel: ({ currentTarget }) => reset(currentTarget),
  };
}
