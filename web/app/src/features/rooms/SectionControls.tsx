import type { SidebarSection } from "@kodama/client";
import { ChevronDown, ChevronRight, Ellipsis } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Menu, MenuItem } from "../../ui/Menu";
import { SectionNameDialog } from "./SectionNameDialog";
import {
  changeLayout,
  deleteSection,
  type LayoutChange,
  moveSection,
  updateSection,
} from "./sidebarChanges";
import { useSidebarLayout } from "./sidebarLayout";

const BUTTON =
  "flex size-9 shrink-0 items-center justify-center rounded-md hover:bg-press hover:text-ink md:size-7";

/** The new name of a section that the user has just renamed. Renaming remounts its controls. */
let renamedTo: string | undefined;

/** The buttons in the heading of a user's own sidebar section. */
export default function SectionControls({
  section: { name, collapsed },
}: {
  readonly section: SidebarSection;
}) {
  const t = useT();
  const chat = useChat();
  const [isRenaming, setRenaming] = useState(false);
  const apply = (change: LayoutChange) => () => void chat.attempt(() => changeLayout(chat, change));
  const { sections } = useSidebarLayout();
  const toggle = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (renamedTo === name) {
      renamedTo = undefined;
      toggle.current?.focus();
    }
  }, [name]);
  const rename = (next: string) => {
    renamedTo = next === name ? undefined : next;
    return updateSection(name, { name: next });
  };
  const remove = () => {
    // The focused button disappears with its section.
    toggle.current?.closest("nav")?.querySelector<HTMLElement>("a, button")?.focus();
    apply(deleteSection(name))();
  };
  const Chevron = collapsed ? ChevronRight : ChevronDown;
  return (
    <>
      <Menu
        trigger={
          <button type="button" aria-label={t("section.actions", { name })} className={BUTTON}>
            <Ellipsis size={16} aria-hidden="true" />
          </button>
        }
      >
        <MenuItem onSelect={() => setRenaming(true)}>{t("section.rename")}</MenuItem>
        {sections[0]?.name !== name && (
          <MenuItem onSelect={apply(moveSection(name, -1))}>{t("section.up")}</MenuItem>
        )}
        {sections.at(-1)?.name !== name && (
          <MenuItem onSelect={apply(moveSection(name, 1))}>{t("section.down")}</MenuItem>
        )}
        <MenuItem danger onSelect={remove}>
          {t("section.delete")}
        </MenuItem>
      </Menu>
      <button
        type="button"
        ref={toggle}
        aria-label={name}
        aria-expanded={!collapsed}
        onClick={apply(updateSection(name, { collapsed: !collapsed }))}
        className={BUTTON}
      >
        <Chevron size={16} aria-hidden="true" />
      </button>
      {isRenaming && (
        <SectionNameDialog current={name} change={rename} onClose={() => setRenaming(false)} />
      )}
    </>
  );
}
