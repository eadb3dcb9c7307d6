import { type Command, isAvailable, runCommand, useCommandContext } from "@kodama/chat/commands";
import type { Room } from "@kodama/client";
import { MenuItem } from "@kodama/ui";

/** A menu item that runs a command. It is absent while the command is unavailable. */
export function CommandItem({
  command,
  room,
  onDone,
}: {
  readonly command: Command;
  readonly room?: Room;
  readonly onDone?: () => void;
}) {
  const context = useCommandContext(room);
  return (
    isAvailable(command, context) && (
      <MenuItem
        icon={<command.Icon size={16} />}
        danger={command.danger ?? false}
        onSelect={() => void runCommand(command, context).then(onDone)}
      >
        {command.title(context.t)}
      </MenuItem>
    )
  );
}
