import type { RoomRoute } from "@kodama/ui/browser";
import { create } from "zustand";

/** The room of the row after the selected one, which `MainPane` mounts in advance. */
export const useNextRoom = create<{ readonly next?: RoomRoute | undefined }>(() => ({}));
