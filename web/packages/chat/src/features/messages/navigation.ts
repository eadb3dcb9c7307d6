import { isInRoom, type Message } from "@kodama/client";
import { type RoomRoute, useNavigation } from "@kodama/ui/browser";
import { createContext, useContext } from "react";

/** Jumps to a message. */
export type GoToMessage = (roomId: string, seq: number) => void;

/** The implementation depends on what the page already shows. */
export const GoToMessageContext = createContext<GoToMessage | undefined>(undefined);

export function useGoToMessage(): GoToMessage {
  const { navigate } = useNavigation();
  return (
    useContext(GoToMessageContext) ?? ((roomId, seq) => navigate({ page: "room", roomId, seq }))
  );
}

/** Returns the route that shows a message: in its thread if the room does not show it. */
export function routeOf(message: Message): RoomRoute {
  const { roomId, seq, threadSeq: root = seq } = message;
  return { page: "room", roomId, seq, ...(!isInRoom(message) && { panel: "thread", root }) };
}
