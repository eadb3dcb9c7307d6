import { Ellipsis } from "lucide-react";
import { Fragment } from "react";
import { useT } from "../../i18n/i18n";
import { MenuItem, MenuSeparator, Submenu } from "../../ui/Menu";
import { messageShortcutKey } from "../../ui/shortcuts";
import { type ActionGroups, groupActions, MENU } from "./actionGroups";
import type { MessageAction } from "./messageActions";

/** The content of a message's menu. */
export function MessageMenuItems({ actions }: { readonly actions: readonly MessageAction[] }) {
  const t = useT();
  const { common, more, last } = groupActions(actions, MENU);
  return (
    <>
      <Groups groups={common} />
      <MenuSeparator />
      <Submenu label={t("message.moreActions")} icon={<Ellipsis size={17} aria-hidden="true" />}>
        <Groups groups={more} />
      </Submenu>
      <Groups groups={last} />
    </>
  );
}

function Groups({ groups }: { readonly groups: ActionGroups }) {
  const t = useT();
  return groups.map((group, index) => (
    <Fragment key={group[0]?.name}>
      {index > 0 && <MenuSeparator />}
      {group.map(({ name, label, icon, danger, run }) => (
        <MenuItem
          key={name}
          icon={icon}
          danger={danger === true}
          press={messageShortcutKey(name)}
          onSelect={run}
        >
          {t(label)}
        </MenuItem>
      ))}
    </Fragment>
  ));
}
