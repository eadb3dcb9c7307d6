import { createContext, use, useSyncExternalStore } from "react";

/** Where the pictures of people are; changes while the page is open. */
export interface AvatarSource {
  /** The address of somebody's picture, if they have one. */
  of(userId: string): string | undefined;
  subscribe(listener: () => void): () => void;
}

const NONE: AvatarSource = { of: () => undefined, subscribe: () => () => undefined };

export const AvatarContext = createContext<AvatarSource>(NONE);

export function useAvatarUrl(userId: string): string | undefined {
  const images = use(AvatarContext);
  return useSyncExternalStore(images.subscribe, () => images.of(userId));
}
