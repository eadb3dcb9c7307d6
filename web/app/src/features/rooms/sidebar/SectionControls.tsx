import { offerUndo, useChat } from "@kodama/chat";
import { Menu, MenuItem } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Ellipsis } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { SectionNameDialog } from "../SectionNameDialog";
import {
  changeLayout,
  deleteSection,
  type LayoutChange,
  moveSection,
  restoreSection,
  updateSection,
} from "../sidebarChanges";
import { useSidebarLayout } from "../sidebarLayout";

const BUTTON =
  "flex size-9 shrink-0 items-center justify-center rounded-md hover:bg-press hover:text-ink md:size-7";

/** The new name of a section that the user has just renamed. Renaming remounts its controls. */
let renamedTo: string | undefined;

/** The menu in the heading of a user's own sidebar section. */
export default function SectionControls({ name }: { readonly name: string }) {
  const t = useT();
  const chat = useChat();
  const [isRenaming, setRenaming] = useState(false);
  const apply = (change: LayoutChange) => () => void chat.attempt(() => changeLayout(chat, change));
  const { sections } = useSidebarLayout();
  const holder = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (renamedTo === name) {
      renamedTo = undefined;
      holder.current?.querySelector("button")?.focus();
    }
  }, [name]);
  const rename = (next: string) => {
    renamedTo = next === name ? undefined : next;
    return updateSection(name, { name: next });
  };
  const remove = () => {
    // The focused button disappears with its section.
    holder.current?.closest("nav")?.querySelector<HTMLElement>("a, button")?.focus();
    const index = sections.findIndex((section) => section.name === name);
    const section = sections[index];
    void chat.attempt(async () => {
      await changeLayout(chat, deleteSection(name));
      if (section) {
        offerUndo(chat, t("section.deleted"), () =>
          chat.attempt(() => changeLayout(chat, restoreSection(section, index))),
        );
      }
    });
  };

  return (
    <div ref={holder}>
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

      {isRenaming && (
        <SectionNameDialog current={name} change={rename} onClose={() => setRenaming(false)} />
      )}
    </div>
  );
}
