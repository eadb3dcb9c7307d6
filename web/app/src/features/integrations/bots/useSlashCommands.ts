import { useRef, useState } from "react";
import { useChat } from "../../../chat/context";
import { useLoad } from "../../../requests/useLoad";
import { withTexts } from "../../../ui/lazy";
import type { Outcome, SlashCommands } from "./slashCommands";

const load = withTexts(() => import("./slashCommands"));

/** Loads a room's slash commands when the user starts typing one. */
export function useSlashCommands(roomId: string, isEnabled: boolean) {
  const chat = useChat();
  const [isRunning, setRunning] = useState(false);
  const requested = useRef<Promise<SlashCommands | undefined>>(undefined);
  const { value: known } = useLoad(
    () => {
      // On failure, keep the previous commands. Without any, all input is sent as a message.
      const before = requested.current;
      requested.current = load()
        .then(({ loadSlashCommands }) => loadSlashCommands(chat, roomId))
        .catch(() => before);
      return requested.current;
    },
    [chat, roomId],
    { enabled: isEnabled, keepPrevious: true },
  );
  const run = async (content: string): Promise<Outcome> => {
    setRunning(true);
    const outcome = await (await requested.current)?.run(content);
    setRunning(false);
    return outcome ?? "message";
  };
  /** Returns a status text if the content is a command. */
  const statusOf = (content: string) =>
    isEnabled ? known?.response(content, isRunning) : undefined;
  return { known, isRunning, run, statusOf };
}
