import { createContext, useContext } from "react";

/** The element that contains dialogs and menus, if it is not the page's body. */
export const PortalContext = createContext<HTMLElement | null>(null);

export function usePortal(): HTMLElement {
  return useContext(PortalContext) ?? document.body;
}
