import { onShortcuts, useLongPress } from "@kodama/ui";
import { useLayoutEffect } from "react";
import { create } from "zustand";

export interface MenuTarget {
  readonly roomId: string;
  /** The sidebar row or the room title. */
  readonly anchor: HTMLElement;
}

/** The open room menu. All rows and the room title share one. */
export const useRoomMenu = create<MenuTarget | null>(() => null);

export const closeRoomMenu = () => useRoomMenu.setState(null, true);

/** Opens the menu of the room that the element's `data-room` attribute names. */
export function openRoomMenu(anchor: HTMLElement): void {
  useRoomMenu.setState({ anchor, roomId: anchor.dataset["room"] ?? "" }, true);
}

function rowAt(target: EventTarget | null): HTMLElement | null {
  return target instanceof Element ? target.closest("[data-part=list] [data-room]") : null;
}

function openForRow(event: Pick<Event, "target" | "preventDefault">): boolean {
  const row = rowAt(event.target);
  if (row) {
    event.preventDefault();
    openRoomMenu(row);
  }
  return row !== null;
}

/** Opens a row's menu on a right click, a long press or a key. Returns props for the rows' container. */
export function useRowMenu() {
  useLongPress(rowAt, openRoomMenu);
  // macOS does not turn the key into a `contextmenu` event.
  useLayoutEffect(() => onShortcuts({ roomMenu: openForRow }), []);
  return { onContextMenu: openForRow };
}
