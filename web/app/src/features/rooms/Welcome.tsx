import type { ReactNode } from "react";
import { useChatState } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { lazyPage, withTexts } from "../../ui/lazy";
import { Greeting } from "./Greeting";

const FirstSteps = lazyPage(withTexts(() => import("./FirstSteps")));

/**
 * The empty state when no conversation is open, with next steps. `onlyUserSlot` is for the first
 * user on a new server.
 */
export function Welcome({ onlyUserSlot }: { readonly onlyUserSlot: ReactNode }) {
  const t = useT();
  const hasRooms = useChatState((state) => state.rooms.size > 0);
  const ready = useChatState((state) => state.roomsStatus === "ready");
  if (hasRooms) {
    return <Greeting title={t("room.select")} hint={t("room.select.hint")} />;
  }
  return ready && <FirstSteps onlyUserSlot={onlyUserSlot} />;
}
