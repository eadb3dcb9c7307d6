import type { Message } from "@kodama/client";
import { create } from "zustand";

/** The message whose reactions dialog is open, or null if it is closed. */
export const useReactorsOf = create<{ readonly message: Message | null }>(() => ({
  message: null,
}));

export function showReactors(message: Message | null): void {
  useReactorsOf.setState({ message });
}
