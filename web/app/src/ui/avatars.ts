import { createContext, use, useSyncExternalStore } from "react";

/** Where the pictures of people are; changes while the page is open. */
export interface Pictures {
  /** The address of somebody's picture, if they have one. */
  of(userId: string): string | undefined;
  subscribe(listener: () => void): () => void;
}

const NONE: Pictures = { of: () => undefined, subscribe: () => () => undefined };

export const PicturesContext = createContext<Pictures>(NONE);

export function usePicture(userId: string): string | undefined {
  const pictures = use(PicturesContext);
  return useSyncExternalStore(pictures.subscribe, () => pictures.of(userId));
}
