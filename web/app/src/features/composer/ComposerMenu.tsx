import { ChartNoAxesColumn, Check, Clock, Paperclip, Plus, Type } from "lucide-react";
import { useRef } from "react";
import { useT } from "../../i18n/i18n";
import { IconButton } from "../../ui/Button";
import { Menu, MenuItem } from "../../ui/Menu";
import { toggleToolbar } from "./format/controls";

/** The composer's `+` menu. */
export function ComposerMenu({
  onAttach,
  onPoll,
  onConfirm,
  onSchedule,
}: {
  readonly onAttach: (files: readonly File[]) => void;
  readonly onPoll: () => void;
  readonly onConfirm: () => void;
  readonly onSchedule: () => void;
}) {
  const t = useT();
  const chooser = useRef<HTMLInputElement>(null);
  const items = [
    ["composer.attach", Paperclip, () => chooser.current?.click()],
    ["composer.poll", ChartNoAxesColumn, onPoll],
    ["composer.confirm", Check, onConfirm],
    ["composer.later", Clock, onSchedule],
    ["composer.format", Type, toggleToolbar],
  ] as const;
  return (
    <>
      <input
        ref={chooser}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          onAttach([...(target.files ?? [])]);
          target.value = ""; // allows selecting the same file again
        }}
      />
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
    </>
  );
}
