import { useChatState } from "@kodama/chat";
import type { UserAccount, UserAction } from "@kodama/client";
import { Button, Menu, MenuItem } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { ChevronDown, LogOut, Shield, Trash2, UserCheck, UserX } from "lucide-react";
import { useState } from "react";
import { BulkActionDialog } from "./BulkActionDialog";

const ACTIONS = [
  { action: "deactivate", Icon: UserX, managers: true },
  { action: "reactivate", Icon: UserCheck, managers: true },
  { action: "sign_out", Icon: LogOut, managers: true },
  { action: "set_role", Icon: Shield, managers: false },
  { action: "delete", Icon: Trash2, managers: false },
] as const;

/** The menu of actions for the selected users. */
export function BulkActions({
  users,
  onApplied,
}: {
  readonly users: readonly UserAccount[];
  readonly onApplied: () => void;
}) {
  const t = useT();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [chosen, setChosen] = useState<{
    readonly action: UserAction["action"];
    readonly users: readonly UserAccount[];
  }>();
  return (
    <>
      <Menu
        trigger={
          <Button size="small" disabled={users.length === 0} className="ms-auto">
            <span>{t("bulk.open")}</span>
            <ChevronDown size={15} aria-hidden="true" />
          </Button>
        }
      >
        {ACTIONS.filter(({ managers }) => isAdmin || managers).map(({ action, Icon }) => (
          <MenuItem
            key={action}
            danger={action === "delete"}
            icon={<Icon size={16} aria-hidden="true" />}
            onSelect={() => setChosen({ action, users })}
          >
            {t(`bulk.${action}`)}
          </MenuItem>
        ))}
      </Menu>
      {chosen && (
        <BulkActionDialog {...chosen} onApplied={onApplied} onClose={() => setChosen(undefined)} />
      )}
    </>
  );
}
