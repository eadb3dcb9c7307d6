import { MenuItem, MenuSeparator, messageShortcutKey, Submenu } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Ellipsis, Zap } from "lucide-react";
import { Fragment } from "react";
import { useOffers } from "../../chat/extensions";
import { type ActionGroups, groupActions, MENU } from "./actionGroups";
import { type MessageInRoom, useMessageShortcuts } from "./useMessageShortcuts";
import type { OfferedAction } from "./useOfferedActions";

/** The content of a message's menu. */
export function MessageMenuItems({
  actions,
  ...target
}: MessageInRoom & { readonly actions: readonly OfferedAction[] }) {
  const t = useT();
  const { common, more, last } = groupActions(actions, MENU);
  const hasShortcuts = useOffers(target.message, "botShortcuts");
  return (
    <>
      <Groups groups={common} />
      {common.length > 0 && (more.length > 0 || hasShortcuts || last.length > 0) && (
        <MenuSeparator />
      )}
      {(more.length > 0 || hasShortcuts) && (
        <Submenu label={t("message.moreActions")} icon={<Ellipsis size={17} aria-hidden="true" />}>
          <Groups groups={more} />
          {hasShortcuts && <BotShortcuts {...target} />}
        </Submenu>
      )}
      <Groups groups={last} />
    </>
  );
}

function BotShortcuts(target: MessageInRoom) {
  return useMessageShortcuts(target).map(({ key, labelSlot, run }, index) => (
    <Fragment key={key}>
      {index === 0 && <MenuSeparator />}
      <MenuItem icon={<Zap size={17} aria-hidden="true" />} onSelect={run}>
        {labelSlot}
      </MenuItem>
    </Fragment>
  ));
}

function Groups({ groups }: { readonly groups: ActionGroups }) {
  return groups.map((group, index) => (
    <Fragment key={group[0]?.name}>
      {index > 0 && <MenuSeparator />}
      {group.map(({ name, label, icon, danger, run }) => (
        <MenuItem
          key={label}
          icon={icon}
          danger={danger === true}
          press={messageShortcutKey(name)}
          onSelect={run}
        >
          {label}
        </MenuItem>
      ))}
    </Fragment>
  ));
}
