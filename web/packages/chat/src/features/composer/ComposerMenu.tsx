import { IconButton, Menu, MenuItem } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import {
  ChartNoAxesColumn,
  Check,
  Clock,
  ListTodo,
  NotebookText,
  Paperclip,
  Plus,
  Stamp,
  Type,
} from "lucide-react";
import { useToolbar } from "../input/mode";
import { canSchedule } from "../scheduled/canSchedule";
import type { DraftDialog } from "./options/types";

/** The composer's `+` menu. */
export function ComposerMenu({
  onAttach,
  onOpen,
  onNote,
  onConfirm,
}: {
  readonly onAttach: () => void;
  readonly onOpen: (dialog: DraftDialog) => void;
  /** Absent in a thread. */
  readonly onNote: (() => void) | undefined;
  readonly onConfirm: () => void;
}) {
  const t = useT();
  const [, toggleToolbar] = useToolbar();
  const items = [
    ["composer.attach", Paperclip, onAttach],
    ["composer.poll", ChartNoAxesColumn, () => onOpen("poll")],
    ["composer.task", ListTodo, () => onOpen("task")],
    ["composer.approval", Stamp, () => onOpen("approval")],
    ...(onNote ? ([["note.new", NotebookText, onNote]] as const) : []),
    ["composer.confirm", Check, onConfirm],
    ...(canSchedule() ? ([["composer.later", Clock, () => onOpen("schedule")]] as const) : []),
    ["composer.format", Type, toggleToolbar],
  ] as const;
  return (
    <Menu
      align="start"
      trigger={
        <IconButton label={t("composer.options")} className="size-10 rounded-xl md:size-10">
          <Plus size={20} aria-hidden="true" />
        </IconButton>
      }
    >
      {items.map(([label, Icon, onSelect]) => (
        <MenuItem key={label} icon={<Icon size={17} aria-hidden="true" />} onSelect={onSelect}>
          {t(label)}
        </MenuItem>
      ))}
    </Menu>
  );
}
