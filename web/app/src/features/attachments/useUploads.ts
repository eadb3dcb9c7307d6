import { useStore } from "zustand";
import { useChat } from "../../chat/context";
import type { Upload } from "./uploadBatch";

const NOTHING: readonly Upload[] = [];

/** The files beside what is written in a place, and whether that waits for them. */
export function useUploads(place: string) {
  const { uploads: all } = useChat();
  const parcel = useStore(all.parcels, (parcels) => parcels.get(place));
  return {
    all,
    uploads: parcel?.uploads ?? NOTHING,
    isWaiting: parcel?.letter !== undefined,
  };
}
