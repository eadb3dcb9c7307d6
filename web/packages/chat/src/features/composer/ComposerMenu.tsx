import { IconButton, Menu, MenuItem } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ChartNoAxesColumn, Check, Clock, Paperclip, Plus, Type } from "lucide-react";
import { useToolbar } from "../input/mode";
import { canSchedule } from "../scheduled/canSchedule";

/** The composer's `+` menu. */
export function ComposerMenu({
  onAttach,
  onPoll,
  onConfirm,
  onSchedule,
}: {
  readonly onAttach: () => void;
  readonly onPoll: () => void;
  readonly onConfirm: () => void;
  readonly onSchedule: () => void;
}) {
  const t = useT();
  const [, toggleToolbar] = useToolbar();
  const items = [
    ["composer.attach", Paperclip, onAttach],
    ["composer.poll", ChartNoAxesColumn, onPoll],
    ["composer.confirm", Check, onConfirm],
    ...(canSchedule() ? ([["composer.later", Clock, onSchedule]] as const) : []),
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
