import { useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { Setting, Switch } from "../../ui/Setting";
import { SectionNameDialog } from "./SectionNameDialog";
import { changeLayout, type LayoutChange, moveRoom, setFavorite } from "./sidebarChanges";
import { useSidebarLayout } from "./sidebarLayout";

const MAX_SECTIONS = 50;

/** Sets where the user's sidebar lists a room. */
export function SidebarPlacement({ roomId }: { readonly roomId: string }) {
  const t = useT();
  const chat = useChat();
  const { favorites, sections } = useSidebarLayout();
  const [isCreating, setCreating] = useState(false);
  const apply = (change: LayoutChange) => void chat.attempt(() => changeLayout(chat, change));
  return (
    <div className="px-5">
      <Setting label={t("section.favorite")}>
        <Switch
          label={t("section.favorite")}
          isOn={favorites.includes(roomId)}
          onChange={(isOn) => apply(setFavorite(roomId, isOn))}
        />
      </Setting>
      <Setting label={t("section.label")}>
        {sections.length > 0 && (
          <select
            aria-label={t("section.label")}
            value={sections.find(({ roomIds }) => roomIds.includes(roomId))?.name ?? ""}
            onChange={(event) => apply(moveRoom(roomId, event.target.value))}
            className="h-10 max-w-40 rounded-lg border border-edge bg-raise px-2 md:h-9"
          >
            <option value="">{t("section.none")}</option>
            {sections.map(({ name }) => (
              <option key={name} value={name} translate="no">
                {name}
              </option>
            ))}
          </select>
        )}
        {sections.length < MAX_SECTIONS && (
          <Button size="small" onClick={() => setCreating(true)}>
            {t("section.new")}
          </Button>
        )}
      </Setting>
      {isCreating && (
        <SectionNameDialog
          change={(name) => moveRoom(roomId, name)}
          onClose={() => setCreating(false)}
        />
      )}
    </div>
  );
}
