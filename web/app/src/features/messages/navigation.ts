import { isInRoom, type Message } from "@kodama/client";
import { createContext, use } from "react";
import { navigate, type Route } from "../../browser/router";

/** Jumps to a message. */
export type GoToMessage = (roomId: string, seq: number) => void;

/** The implementation depends on what the page already shows. */
export const GoToMessageContext = createContext<GoToMessage>((roomId, seq) =>
  navigate({ page: "room", roomId, seq }),
);

export function useGoToMessage(): GoToMessage {
  return use(GoToMessageContext);
}

/** Returns the route that shows a message: in its thread if the room does not show it. */
export function routeOf(message: Message): Route {
  const { roomId, seq, threadSeq: root = seq } = message;
  return { page: "room", roomId, seq, ...(!isInRoom(message) && { panel: "thread", root }) };
}
