import { useEffect, useRef, useState } from "react";
import { useChat } from "../../../chat/context";
import { withTexts } from "../../../ui/lazy";
import type { Outcome, RoomCommands } from "./slashCommands";

const load = withTexts(() => import("./slashCommands"));

/** What programs can be told to do in a room, read when somebody begins a command there. */
export function useCommands(roomId: string, isWanted: boolean) {
  const chat = useChat();
  const [known, setKnown] = useState<RoomCommands>();
  const [isRunning, setRunning] = useState(false);
  const asked = useRef<Promise<RoomCommands | undefined>>(undefined);
  useEffect(() => {
    if (isWanted) {
      // Where they cannot be read, they are those of before; without any, all that is written is a message.
      const before = asked.current;
      asked.current = load()
        .then(({ readCommands }) => readCommands(chat, roomId))
        .catch(() => before);
      void asked.current.then(setKnown);
    }
  }, [chat, roomId, isWanted]);
  const run = async (content: string): Promise<Outcome> => {
    setRunning(true);
    const outcome = await (await asked.current)?.run(content);
    setRunning(false);
    return outcome ?? "message";
  };
  /** What becomes of what is written, where that is no message. */
  const told = (content: string) => (isWanted ? known?.told(content, isRunning) : undefined);
  return { known, isRunning, run, told };
}
