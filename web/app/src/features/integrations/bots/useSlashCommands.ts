import { useEffect, useRef, useState } from "react";
import { useChat } from "../../../chat/context";
import { withTexts } from "../../../ui/lazy";
import type { Outcome, SlashCommands } from "./slashCommands";

const load = withTexts(() => import("./slashCommands"));

/** What programs can be told to do in a room, read when somebody begins a command there. */
export function useSlashCommands(roomId: string, isEnabled: boolean) {
  const chat = useChat();
  const [known, setKnown] = useState<SlashCommands>();
  const [isRunning, setRunning] = useState(false);
  const requested = useRef<Promise<SlashCommands | undefined>>(undefined);
  useEffect(() => {
    if (isEnabled) {
      // Where they cannot be read, they are those of before; without any, all that is written is a message.
      const before = requested.current;
      requested.current = load()
        .then(({ loadSlashCommands }) => loadSlashCommands(chat, roomId))
        .catch(() => before);
      void requested.current.then(setKnown);
    }
  }, [chat, roomId, isEnabled]);
  const run = async (content: string): Promise<Outcome> => {
    setRunning(true);
    const outcome = await (await requested.current)?.run(content);
    setRunning(false);
    return outcome ?? "message";
  };
  /** What becomes of what is written, where that is no message. */
  const statusOf = (content: string) =>
    isEnabled ? known?.response(content, isRunning) : undefined;
  return { known, isRunning, run, statusOf };
}
