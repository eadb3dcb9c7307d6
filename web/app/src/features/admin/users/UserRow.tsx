import type { IdentityProvider, ResetLink, UserAccount, UserAccountChange } from "@kodama/client";
import {
  Bell,
  Building2,
  CalendarClock,
  Download,
  Ellipsis,
  KeyRound,
  MonitorSmartphone,
  Scale,
  Shield,
  ShieldOff,
  Trash2,
  UserCheck,
  UserX,
} from "lucide-react";
import { useState } from "react";
import { downloadFile } from "../../../browser/download";
import { useChat, useChatState } from "../../../chat/context";
import { useDates } from "../../../i18n/dates";
import { useLanguage, useT } from "../../../i18n/i18n";
import { isolateName, Sentence } from "../../../i18n/Sentence";
import { useToday } from "../../../i18n/today";
import { ConfirmDialog } from "../../../requests/ConfirmDialog";
import { useAction } from "../../../requests/useAction";
import { Avatar } from "../../../ui/Avatar";
import { IconButton } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { Menu, MenuItem, MenuSeparator } from "../../../ui/Menu";
import { ErrorNotice } from "../../../ui/Notice";
import { LegalHoldDialog } from "../../compliance/LegalHoldDialog";
import { AccessDialog } from "./AccessDialog";
import { DeliveriesDialog } from "./DeliveriesDialog";
import { ExternalIdentitiesDialog } from "./ExternalIdentitiesDialog";
import { PasswordResetDialog } from "./PasswordResetDialog";
import { RemoveUserDialog } from "./RemoveUserDialog";
import { SessionsDialog } from "./SessionsDialog";

/** A user with the administrative actions for their account. */
export function UserRow({
  user,
  providers,
  onChanged,
  onRemoved,
}: {
  readonly user: UserAccount;
  /** The identity providers available for single sign-on. */
  readonly providers: readonly IdentityProvider[];
  readonly onChanged: (user: UserAccount) => void;
  readonly onRemoved: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { language } = useLanguage();
  const isSelf = useChatState((state) => state.self.userId === user.userId);
  const [dialog, setDialog] = useState<
    "deactivate" | "remove" | "devices" | "deliveries" | "hold" | "company" | "access"
  >();
  const [link, setLink] = useState<ResetLink>();
  const action = useAction();
  const change = async (requested: UserAccountChange) =>
    onChanged(await api.admin.changePerson(user.userId, requested));
  const close = () => setDialog(undefined);
  return (
    <>
      <div className="flex min-h-15 items-center gap-3 py-2">
        <Avatar
          id={user.userId}
          name={user.displayName}
          className={cx(user.deactivated && "opacity-50 grayscale")}
        />
        <UserDetails user={user} isSelf={isSelf} />
        {!isSelf && (
          <Menu
            trigger={
              <IconButton label={t("members.actions", { name: user.displayName })}>
                <Ellipsis size={18} aria-hidden="true" />
              </IconButton>
            }
          >
            {!user.bot && (
              <>
                <MenuItem
                  icon={<KeyRound size={16} aria-hidden="true" />}
                  onSelect={() =>
                    void action.run(async () =>
                      setLink(await api.admin.resetPassword(user.userId, { language })),
                    )
                  }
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
                    onSelect={() => void action.run(() => change({ admin: !user.admin }))}
                  >
                    {t(user.admin ? "admin.role.revoke" : "admin.role.grant")}
                  </MenuItem>
                )}
                <MenuItem
                  icon={<CalendarClock size={16} aria-hidden="true" />}
                  onSelect={() => setDialog("access")}
                >
                  {t("access.open")}
                </MenuItem>
                <MenuItem
                  icon={<MonitorSmartphone size={16} aria-hidden="true" />}
                  onSelect={() => setDialog("devices")}
                >
                  {t("devices.open")}
                </MenuItem>
                <MenuItem
                  icon={<Bell size={16} aria-hidden="true" />}
                  onSelect={() => setDialog("deliveries")}
                >
                  {t("deliveries.open")}
                </MenuItem>
              </>
            )}
            <MenuItem
              icon={<Download size={16} aria-hidden="true" />}
              onSelect={() =>
                void action.run(async () =>
                  downloadFile(`kodama-${user.username}.zip`, await api.admin.archive(user.userId)),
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
            {providers.length > 0 && !user.bot && (
              <MenuItem
                icon={<Building2 size={16} aria-hidden="true" />}
                onSelect={() => setDialog("company")}
              >
                {t("identities.open")}
              </MenuItem>
            )}
            <MenuSeparator />
            {user.deactivated ? (
              <MenuItem
                icon={<UserCheck size={16} aria-hidden="true" />}
                onSelect={() => void action.run(() => change({ deactivated: false }))}
              >
                {t("admin.return")}
              </MenuItem>
            ) : (
              <MenuItem
                icon={<UserX size={16} aria-hidden="true" />}
                onSelect={() => setDialog("deactivate")}
              >
                {t("admin.deactivate")}
              </MenuItem>
            )}
            <MenuItem
              danger
              icon={<Trash2 size={16} aria-hidden="true" />}
              onSelect={() => setDialog("remove")}
            >
              {t("admin.erase")}
            </MenuItem>
          </Menu>
        )}
      </div>
      {action.error !== null && <ErrorNotice>{action.error}</ErrorNotice>}
      {link && <PasswordResetDialog user={user} link={link} onClose={() => setLink(undefined)} />}
      {dialog === "access" && <AccessDialog user={user} onSave={change} onClose={close} />}
      {dialog === "devices" && <SessionsDialog user={user} onClose={close} />}
      {dialog === "deliveries" && <DeliveriesDialog user={user} onClose={close} />}
      {dialog === "hold" && (
        <LegalHoldDialog of={{ userId: user.userId }} name={user.displayName} onClose={close} />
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
        />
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

function UserDetails({ user, isSelf }: { readonly user: UserAccount; readonly isSelf: boolean }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const name = isolateName(user.displayName);
  const status = user.deactivated
    ? t("admin.deactivated")
    : user.admin
      ? t("admin.admin")
      : user.bot
        ? t("bot")
        : undefined;
  return (
    <div className="min-w-0 flex-1">
      <p className="flex flex-wrap items-center gap-x-2 font-semibold">
        <span className="min-w-0 truncate">
          <Sentence text={isSelf ? t("members.you", { name }) : name} />
        </span>
        {user.guest && (
          <span className="rounded-md bg-wash px-1.5 text-xs leading-5 text-ink-soft">
            {t("guest")}
          </span>
        )}
        {status !== undefined && (
          <span className="rounded-md bg-wash px-1.5 text-xs leading-5 text-ink-soft">
            {status}
          </span>
        )}
      </p>
      <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
        <span translate="no" className="min-w-0 truncate">{`@${user.username}`}</span>
        {user.email !== undefined && (
          <span translate="no" className="min-w-0 truncate">
            {user.email}
          </span>
        )}
        {user.expiresAt !== undefined && (
          <span>{t("access.until", { when: dates.dateTime(new Date(user.expiresAt)) })}</span>
        )}
        {user.lastSeen !== undefined && (
          <span>{t("presence.seen", { when: dates.brief(new Date(user.lastSeen), today) })}</span>
        )}
      </p>
    </div>
  );
}
