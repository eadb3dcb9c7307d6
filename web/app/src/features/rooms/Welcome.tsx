import { useChatState } from "@kodama/chat";
import { lazyPage, withTexts } from "@kodama/ui";
import type { ReactNode } from "react";

const FirstSteps = lazyPage(withTexts(() => import("./FirstSteps")));

/**
 * The first steps for a user without rooms. `onlyUserSlot` is for the first
 * user on a new server.
 */
export function Welcome({ onlyUserSlot }: { readonly onlyUserSlot: ReactNode }) {
  const ready = useChatState((state) => state.roomsStatus === "ready");

  return ready && <FirstSteps onlyUserSlot={onlyUserSlot} />;
}
