import type { Item } from "@radix-ui/react-menu";
import { createContext } from "react";

interface OpenMenu {
  /** Items get Radix from here, so that it loads only with the popup. */
  readonly Item: typeof Item;
  /** The label of the submenu that replaces the items at this level. */
  readonly submenu: string | null;
  readonly show: (submenu: string | null) => void;
  readonly close: () => void;
}

export const MenuContext = createContext({} as OpenMenu);
