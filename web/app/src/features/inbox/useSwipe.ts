import { type ComponentProps, useRef } from "react";

/** In pixels: the movement that starts a swipe, and the one that completes it. */
const START_DISTANCE = 12;
const SWIPE_DISTANCE = 96;

/** Returns the handlers that let an element follow a horizontal swipe. It needs `touch-action: pan-y`. */
export function useSwipe(onSwipe: (() => void) | undefined): ComponentProps<"div"> {
  const touch = useRef<{ readonly x: number; readonly y: number; distance: number }>(undefined);
  const reset = (element: HTMLElement) => {
    touch.current = undefined;
    element.style.translate = "";
  };
  return {
    onPointerDown: ({ pointerType, isPrimary, target, currentTarget, clientX: x, clientY: y }) => {
      reset(currentTarget);
      const element = target as Element;
      // React also bubbles the events of dialogs to here.
      const isOnCard = currentTarget.contains(element) && !element.closest("form, audio, video");
      if (onSwipe && pointerType === "touch" && isPrimary && isOnCard) {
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
        from.distance = clientX - from.x;
        currentTarget.style.translate = `${from.distance}px`;
      }
    },
    onPointerUp: ({ currentTarget }) => {
      if (Math.abs(touch.current?.distance ?? 0) >= SWIPE_DISTANCE) {
        onSwipe?.();
      }
      reset(currentTarget);
    },
    onPointerCancel: ({ currentTarget }) => reset(currentTarget),
  };
}
