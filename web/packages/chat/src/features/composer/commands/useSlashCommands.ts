import type { Room } from "@kodama/client";
import { withTexts } from "@kodama/ui";
import { useLoad } from "@kodama/ui/requests";
import { useRef, useState } from "react";
import { useCommandContext } from "../../../commands/context";
import { commandNameIn } from "./commandName";
import type { Input, Outcome, SlashCommands } from "./slashCommands";

const loadModule = withTexts(() => import("./slashCommands"));

/** Loads a room's slash commands when the user starts typing one. */
export function useSlashCommands(
  room: Room,
  isEnabled: boolean,
  composer: Pick<Input, "isThread" | "hasFiles">,
) {
  const { roomId } = room;
  const context = useCommandContext(room);
  const input = useRef({ ...context, ...composer });
  input.current = { ...context, ...composer };
  const [isRunning, setRunning] = useState(false);
  const requested = useRef<Promise<SlashCommands | undefined>>(undefined);
  const load = (id: string) => {
    const before = requested.current;
    requested.current = Promise.all([loadModule(), before])
      .then(([{ SlashCommands }, previous]) =>
        SlashCommands.load(id, () => input.current, previous),
      )
      .catch(() => before);
    return requested.current;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: `load` only uses refs
  const { value: known } = useLoad(() => load(roomId), [roomId], {
    enabled: isEnabled,
    keepPrevious: true,
  });
  const run = async (content: string): Promise<Outcome> => {
    setRunning(true);
    const loaded = await requested.current;
    const commands = loaded?.isComplete ? loaded : await load(roomId);
    const outcome = await commands?.run(content);
    setRunning(false);
    return (
      outcome ?? (commandNameIn(content) ? { failure: context.t("error.unreachable") } : "message")
    );
  };
  /** Returns a status text if the content is a command. */
  const statusOf = (content: string) =>
    isEnabled ? known?.statusOf(content, isRunning) : undefined;
  return { known, isRunning, run, statusOf };
}
