import type { Person, PersonChange, Provider, ResetLink } from "@kodama/client";
import {
  Building2,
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
import { saveFile } from "../../../browser/download";
import { useChat, useChatState } from "../../../chat/context";
import { useDates } from "../../../i18n/dates";
import { useLanguage, useT } from "../../../i18n/i18n";
import { named, Sentence } from "../../../i18n/Sentence";
import { useToday } from "../../../i18n/today";
import { ConfirmDialog } from "../../../requests/ConfirmDialog";
import { useAction } from "../../../requests/useAction";
import { Avatar } from "../../../ui/Avatar";
import { IconButton } from "../../../ui/Button";
import { cx } from "../../../ui/classes";
import { Menu, MenuItem, MenuSeparator } from "../../../ui/Menu";
import { ErrorNotice } from "../../../ui/Notice";
import { HoldDialog } from "../../compliance/LegalHoldDialog";
import { CompanyDialog } from "./ExternalIdentitiesDialog";
import { ResetDialog } from "./PasswordResetDialog";
import { RemoveDialog } from "./RemoveUserDialog";
import { DevicesDialog } from "./SessionsDialog";

/** Somebody, and what an administrator may do for them. */
export function PersonRow({
  person,
  providers,
  onChanged,
  onRemoved,
}: {
  readonly person: Person;
  /** Companies whose accounts can open one here. */
  readonly providers: readonly Provider[];
  readonly onChanged: (person: Person) => void;
  readonly onRemoved: () => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const { language } = useLanguage();
  const isSelf = useChatState((state) => state.self.userId === person.userId);
  const [asks, setAsks] = useState<"deactivate" | "remove" | "devices" | "hold" | "company">();
  const [link, setLink] = useState<ResetLink>();
  const doing = useAction();
  const change = async (wanted: PersonChange) =>
    onChanged(await api.admin.changePerson(person.userId, wanted));
  const close = () => setAsks(undefined);
  return (
    <>
      <div className="flex min-h-15 items-center gap-3 py-2">
        <Avatar
          id={person.userId}
          name={person.displayName}
          className={cx(person.deactivated && "opacity-50 grayscale")}
        />
        <Facts person={person} isSelf={isSelf} />
        {!isSelf && (
          <Menu
            trigger={
              <IconButton label={t("members.actions", { name: person.displayName })}>
                <Ellipsis size={18} aria-hidden="true" />
              </IconButton>
            }
          >
            {!person.bot && (
              <>
                <MenuItem
                  icon={<KeyRound size={16} aria-hidden="true" />}
                  onSelect={() =>
                    void doing.run(async () =>
                      setLink(await api.admin.resetPassword(person.userId, { language })),
                    )
                  }
                >
                  {t("manage.reset")}
                </MenuItem>
                <MenuItem
                  icon={
                    person.admin ? (
                      <ShieldOff size={16} aria-hidden="true" />
                    ) : (
                      <Shield size={16} aria-hidden="true" />
                    )
                  }
                  onSelect={() => void doing.run(() => change({ admin: !person.admin }))}
                >
                  {t(person.admin ? "manage.admin.end" : "manage.admin.name")}
                </MenuItem>
                <MenuItem
                  icon={<MonitorSmartphone size={16} aria-hidden="true" />}
                  onSelect={() => setAsks("devices")}
                >
                  {t("devices.open")}
                </MenuItem>
              </>
            )}
            <MenuItem
              icon={<Download size={16} aria-hidden="true" />}
              onSelect={() =>
                void doing.run(async () =>
                  saveFile(`kodama-${person.username}.zip`, await api.admin.archive(person.userId)),
                )
              }
            >
              {t("data.save.person")}
            </MenuItem>
            <MenuItem
              icon={<Scale size={16} aria-hidden="true" />}
              onSelect={() => setAsks("hold")}
            >
              {t("hold.make")}
            </MenuItem>
            {providers.length > 0 && !person.bot && (
              <MenuItem
                icon={<Building2 size={16} aria-hidden="true" />}
                onSelect={() => setAsks("company")}
              >
                {t("companies.open")}
              </MenuItem>
            )}
            <MenuSeparator />
            {person.deactivated ? (
              <MenuItem
                icon={<UserCheck size={16} aria-hidden="true" />}
                onSelect={() => void doing.run(() => change({ deactivated: false }))}
              >
                {t("manage.return")}
              </MenuItem>
            ) : (
              <MenuItem
                icon={<UserX size={16} aria-hidden="true" />}
                onSelect={() => setAsks("deactivate")}
              >
                {t("manage.deactivate")}
              </MenuItem>
            )}
            <MenuItem
              danger
              icon={<Trash2 size={16} aria-hidden="true" />}
              onSelect={() => setAsks("remove")}
            >
              {t("manage.erase")}
            </MenuItem>
          </Menu>
        )}
      </div>
      {doing.error !== null && <ErrorNotice>{doing.error}</ErrorNotice>}
      {link && <ResetDialog person={person} link={link} onClose={() => setLink(undefined)} />}
      {asks === "devices" && <DevicesDialog person={person} onClose={close} />}
      {asks === "hold" && (
        <HoldDialog of={{ userId: person.userId }} name={person.displayName} onClose={close} />
      )}
      {asks === "company" && (
        <CompanyDialog person={person} providers={providers} onClose={close} />
      )}
      {asks === "deactivate" && (
        <ConfirmDialog
          title={t("manage.deactivate.title", { name: person.displayName })}
          hint={t("manage.deactivate.hint")}
          action={t("manage.deactivate")}
          onClose={close}
          onConfirm={() => change({ deactivated: true })}
        />
      )}
      {asks === "remove" && (
        <RemoveDialog
          name={person.displayName}
          onClose={close}
          onRemove={async (messages) => {
            await api.admin.removePerson(person.userId, messages);
            onRemoved();
          }}
        />
      )}
    </>
  );
}

function Facts({ person, isSelf }: { readonly person: Person; readonly isSelf: boolean }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const name = named(person.displayName);
  const standing = person.deactivated
    ? t("manage.deactivated")
    : person.admin
      ? t("manage.admin")
      : person.bot
        ? t("bot")
        : undefined;
  return (
    <div className="min-w-0 flex-1">
      <p className="flex flex-wrap items-center gap-x-2 font-semibold">
        <span className="min-w-0 truncate">
          <Sentence text={isSelf ? t("members.you", { name }) : name} />
        </span>
        {standing !== undefined && (
          <span className="rounded-md bg-wash px-1.5 text-xs leading-5 text-ink-soft">
            {standing}
          </span>
        )}
      </p>
      <p className="flex flex-wrap gap-x-3 text-fine text-ink-faint">
        <span translate="no" className="min-w-0 truncate">{`@${person.username}`}</span>
        {person.email !== undefined && (
          <span translate="no" className="min-w-0 truncate">
            {person.email}
          </span>
        )}
        {person.lastSeen !== undefined && (
          <span>{t("presence.seen", { when: dates.brief(new Date(person.lastSeen), today) })}</span>
        )}
      </p>
    </div>
  );
}
