import { createContext, useContext, useSyncExternalStore } from "react";

/** An observable source of avatar URLs. */
export interface AvatarSource {
  /** Returns a user's avatar URL, if they have one. */
  of(userId: string): string | undefined;
  subscribe(listener: () => void): () => void;
}

const NONE: AvatarSource = { of: () => undefined, subscribe: () => () => undefined };

export const AvatarContext = createContext<AvatarSource>(NONE);

export function useAvatarUrl(userId: string): string | undefined {
  const images = useContext(AvatarContext);
  return useSyncExternalStore(images.subscribe, () => images.of(userId));
}
