import { useChat, useChatState } from "@kodama/chat";
import { useCommandContext } from "@kodama/chat/commands";
import type { IdentityProvider, UserAccount, UserAccountChange } from "@kodama/client";
import {
  Button,
  Dialog,
  DialogActions,
  DialogBody,
  ErrorNotice,
  IconButton,
  Menu,
  MenuItem,
  MenuSeparator,
} from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, useAction } from "@kodama/ui/requests";
import {
  Bell,
  Building2,
  CalendarClock,
  Download,
  Ellipsis,
  Fingerprint,
  KeyRound,
  MonitorSmartphone,
  Pencil,
  Scale,
  Shield,
  ShieldOff,
  Trash2,
  UserCheck,
  UserCog,
  UserX,
} from "lucide-react";
import { useState } from "react";
import { downloadFile } from "../../../browser/download";
import { LegalHoldDialog } from "../../compliance/LegalHoldDialog";
import { describeSignInError } from "../../signin/policy";
import { AccessDialog } from "./AccessDialog";
import { canUserManagerReactivate } from "./accounts";
import { DeliveriesDialog } from "./DeliveriesDialog";
import { EditAccountDialog } from "./EditAccountDialog";
import { ExternalIdentitiesDialog } from "./ExternalIdentitiesDialog";
import { OwnedRooms } from "./OwnedRooms";
import { PasskeysDialog } from "./PasskeysDialog";
import { PasswordResetDialog } from "./PasswordResetDialog";
import { RemoveUserDialog } from "./RemoveUserDialog";
import { RoleDialog } from "./RoleDialog";
import { SessionsDialog } from "./SessionsDialog";

/** The actions for one account. A user manager gets only those that the role allows. */
export function UserMenu({
  user,
  providers,
  onChanged,
  onHeld,
  onRemoved,
}: {
  readonly user: UserAccount;
  /** The identity providers available for single sign-on. */
  readonly providers: readonly IdentityProvider[];
  readonly onChanged: (user: UserAccount) => void;
  readonly onHeld: () => void;
  readonly onRemoved: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { language } = useLanguage();
  const isAdmin = useChatState((state) => state.self.admin === true);
  const [dialog, setDialog] = useState<
    | "edit"
    | "deactivate"
    | "remove"
    | "devices"
    | "passkeys"
    | "deliveries"
    | "hold"
    | "company"
    | "access"
    | "admin"
    | "userManager"
  >();
  const { showDialog } = useCommandContext();
  const action = useAction(describeSignInError);
  const change = async (requested: UserAccountChange) =>
    onChanged(await api.admin.changePerson(user.userId, requested));
  const close = () => setDialog(undefined);
  const resetPassword = async () => {
    const link = await api.admin.resetPassword(user.userId, { language });
    // A reload of the list can remove this row.
    void showDialog((onClose) => (
      <PasswordResetDialog user={user} link={link} onChanged={onChanged} onClose={onClose} />
    ));
  };
  return (
    <>
      <Menu
        trigger={
          <IconButton label={t("members.actions", { name: user.displayName })}>
            <Ellipsis size={18} aria-hidden="true" />
          </IconButton>
        }
      >
        {!user.bot && (
          <MenuItem
            icon={<Pencil size={16} aria-hidden="true" />}
            onSelect={() => setDialog("edit")}
          >
            {t(isAdmin ? "editAccount.title" : "editAccount.name")}
          </MenuItem>
        )}
        {isAdmin && !user.bot && (
          <>
            <MenuItem
              icon={<KeyRound size={16} aria-hidden="true" />}
              onSelect={() => void action.run(resetPassword, "reset")}
            >
              {t("admin.reset")}
            </MenuItem>
            {!user.guest && (
              <MenuItem
                icon={
                  user.admin ? (
                    <ShieldOff size={16} aria-hidden="true" />
                  ) : (
                    <Shield size={16} aria-hidden="true" />
                  )
                }
                onSelect={() => setDialog("admin")}
              >
                {t(user.admin ? "admin.role.revoke" : "admin.role.grant")}
              </MenuItem>
            )}
            {!user.guest && (!user.admin || user.userManager) && (
              <MenuItem
                icon={<UserCog size={16} aria-hidden="true" />}
                onSelect={() => setDialog("userManager")}
              >
                {t(user.userManager ? "userTable.manager.revoke" : "userTable.manager.grant")}
              </MenuItem>
            )}
          </>
        )}
        {!user.bot && (
          <>
            <MenuItem
              icon={<CalendarClock size={16} aria-hidden="true" />}
              onSelect={() => setDialog("access")}
            >
              {t(isAdmin ? "access.open" : "access.day")}
            </MenuItem>
            <MenuItem
              icon={<MonitorSmartphone size={16} aria-hidden="true" />}
              onSelect={() => setDialog("devices")}
            >
              {t("devices.open")}
            </MenuItem>
            <MenuItem
              icon={<Fingerprint size={16} aria-hidden="true" />}
              onSelect={() => setDialog("passkeys")}
            >
              {t("passkey.title")}
            </MenuItem>
            {isAdmin && (
              <MenuItem
                icon={<Bell size={16} aria-hidden="true" />}
                onSelect={() => setDialog("deliveries")}
              >
                {t("deliveries.open")}
              </MenuItem>
            )}
          </>
        )}
        {isAdmin && (
          <>
            <MenuItem
              icon={<Download size={16} aria-hidden="true" />}
              onSelect={() =>
                void action.run(
                  async () =>
                    downloadFile(
                      `kodama-${user.username}.zip`,
                      await api.admin.archive(user.userId),
                    ),
                  "archive",
                )
              }
            >
              {t("data.save.person")}
            </MenuItem>
            <MenuItem
              icon={<Scale size={16} aria-hidden="true" />}
              onSelect={() => setDialog("hold")}
            >
              {t("hold.make")}
            </MenuItem>
          </>
        )}
        {isAdmin && providers.length > 0 && !user.bot && (
          <MenuItem
            icon={<Building2 size={16} aria-hidden="true" />}
            onSelect={() => setDialog("company")}
          >
            {t("identities.open")}
          </MenuItem>
        )}
        <MenuSeparator />
        {user.deactivated ? (
          (isAdmin || canUserManagerReactivate(user)) && (
            <MenuItem
              icon={<UserCheck size={16} aria-hidden="true" />}
              onSelect={() => void action.run(() => change({ deactivated: false }))}
            >
              {t("admin.return")}
            </MenuItem>
          )
        ) : (
          <MenuItem
            icon={<UserX size={16} aria-hidden="true" />}
            onSelect={() => setDialog("deactivate")}
          >
            {t("admin.deactivate")}
          </MenuItem>
        )}
        {isAdmin && (
          <MenuItem
            danger
            icon={<Trash2 size={16} aria-hidden="true" />}
            onSelect={() => setDialog("remove")}
          >
            {t("admin.erase")}
          </MenuItem>
        )}
      </Menu>
      {action.error !== null && (
        <Dialog open title={user.displayName} onClose={action.clear}>
          <DialogBody>
            <ErrorNotice>{action.error}</ErrorNotice>
          </DialogBody>
          <DialogActions>
            <Button onClick={action.clear}>{t("app.close")}</Button>
          </DialogActions>
        </Dialog>
      )}
      {(dialog === "admin" || dialog === "userManager") && (
        <RoleDialog user={user} kind={dialog} onChange={change} onClose={close} />
      )}
      {dialog === "access" && (
        <AccessDialog canChangeRole={isAdmin} user={user} onSave={change} onClose={close} />
      )}
      {dialog === "edit" && (
        <EditAccountDialog nameOnly={!isAdmin} user={user} onChanged={onChanged} onClose={close} />
      )}
      {dialog === "devices" && <SessionsDialog user={user} onClose={close} />}
      {dialog === "passkeys" && (
        <PasskeysDialog user={user} onChanged={onChanged} onClose={close} />
      )}
      {dialog === "deliveries" && <DeliveriesDialog user={user} onClose={close} />}
      {dialog === "hold" && (
        <LegalHoldDialog
          of={{ userId: user.userId }}
          name={user.displayName}
          onPlaced={onHeld}
          onClose={close}
        />
      )}
      {dialog === "company" && (
        <ExternalIdentitiesDialog user={user} providers={providers} onClose={close} />
      )}
      {dialog === "deactivate" && (
        <ConfirmDialog
          title={t("admin.deactivate.title", { name: user.displayName })}
          hint={t("admin.deactivate.hint")}
          action={t("admin.deactivate")}
          onClose={close}
          onConfirm={() => change({ deactivated: true })}
        >
          <OwnedRooms users={[user]} />
        </ConfirmDialog>
      )}
      {dialog === "remove" && (
        <RemoveUserDialog
          name={user.displayName}
          onClose={close}
          onRemove={async (messages) => {
            await api.admin.removePerson(user.userId, messages);
            onRemoved();
          }}
        />
      )}
    </>
  );
}
