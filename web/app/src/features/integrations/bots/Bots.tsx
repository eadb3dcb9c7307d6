import { useChat } from "@kodama/chat";
import type { Bot, UnsupportedSlackMethod } from "@kodama/client";
import { Button, ErrorNotice, IconButton, Menu, MenuItem, MenuSeparator } from "@kodama/ui";
import { useDates, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, LoadStatus } from "@kodama/ui/requests";
import { Ellipsis, FileCode, KeyRound, Pencil, Trash2 } from "lucide-react";
import { useCallback, useState } from "react";

import { IntegrationDialog } from "../IntegrationDialog";
import { IntegrationItem, LastUsed, useIntegrations } from "../IntegrationList";
import { BotDialog } from "./BotDialog";
import { useBotSecrets } from "./botSecrets";
import { ManifestDialog } from "./ManifestDialog";

/** The administration section for bot accounts. */
export default function Bots() {
  const t = useT();
  const { bots: api } = useChat().client.api.admin;
  const bots = useIntegrations<Bot>(useCallback(() => api.list(), [api]));
  const { items: unsupported = [] } = useIntegrations(
    useCallback(() => api.unsupportedMethods(), [api]),
  );
  const [dialog, setDialog] = useState<{ readonly bot?: Bot; readonly to: BotAction }>();
  const close = () => setDialog(undefined);
  return (
    (bots.items || bots.failure != null) && (
      <>
        <div className="py-2">
          <p className="phrases mb-3 text-ink-soft">{t("bots.hint")}</p>
          <LoadStatus of={bots} quiet />
          {bots.error !== null && <ErrorNotice>{bots.error}</ErrorNotice>}
          <ul>
            {bots.items?.map((bot) => (
              <IntegrationItem
                key={bot.userId}
                name={bot.displayName}
                actionsSlot={<Actions bot={bot} onChoose={(to) => setDialog({ bot, to })} />}
              >
                <p translate="no" className="text-fine wrap-anywhere text-ink-faint">
                  {[`@${bot.username}`, ...bot.commands.map(({ name }) => `/${name}`)].join(" ")}
                </p>
                <LastUsed at={bot.usedAt} />
                <UnsupportedMethods
                  methods={unsupported.filter(({ userId }) => userId === bot.userId)}
                />
              </IntegrationItem>
            ))}
          </ul>
          <div className="mt-1 flex flex-wrap gap-2">
            <Button onClick={() => setDialog({ to: "change" })}>{t("bots.add")}</Button>
            <Button onClick={() => setDialog({ to: "manifest" })}>{t("bots.manifest.add")}</Button>
          </div>
        </div>
        {dialog?.to === "change" && (
          <BotDialog bot={dialog.bot} onChanged={bots.reload} onClose={close} />
        )}
        {dialog?.to === "manifest" && (
          <ManifestDialog bot={dialog.bot} onChanged={bots.reload} onClose={close} />
        )}
        {dialog?.to === "renew" && dialog.bot && <RenewDialog bot={dialog.bot} onClose={close} />}
        {dialog?.to === "remove" && dialog.bot && (
          <RemoveDialog bot={dialog.bot} onRemoved={bots.reload} onClose={close} />
        )}
      </>
    )
  );
}

function UnsupportedMethods({ methods }: { readonly methods: readonly UnsupportedSlackMethod[] }) {
  const t = useT();
  const dates = useDates();
  return (
    methods.length > 0 && (
      <details className="pb-2 text-fine">
        <summary className="cursor-pointer py-1 text-danger">{t("bots.slack.unsupported")}</summary>
        <ul>
          {methods.map(({ method, calls, lastCalledAt }) => (
            <li key={method} className="flex flex-wrap gap-x-2">
              <code translate="no" className="wrap-anywhere">
                {method}
              </code>
              <span className="text-ink-faint">
                {t("bots.slack.calls", { calls, day: dates.date(new Date(lastCalledAt)) })}
              </span>
            </li>
          ))}
        </ul>
      </details>
    )
  );
}

type BotAction = "change" | "manifest" | "renew" | "remove";

function Actions({
  bot,
  onChoose,
}: {
  readonly bot: Bot;
  readonly onChoose: (action: BotAction) => void;
}) {
  const t = useT();
  return (
    <Menu
      trigger={
        <IconButton label={t("members.actions", { name: bot.displayName })}>
          <Ellipsis size={18} aria-hidden="true" />
        </IconButton>
      }
    >
      <MenuItem icon={<Pencil size={16} aria-hidden="true" />} onSelect={() => onChoose("change")}>
        {t("bots.change")}
      </MenuItem>
      <MenuItem
        icon={<FileCode size={16} aria-hidden="true" />}
        onSelect={() => onChoose("manifest")}
      >
        {t("bots.manifest.update")}
      </MenuItem>
      <MenuItem icon={<KeyRound size={16} aria-hidden="true" />} onSelect={() => onChoose("renew")}>
        {t("bots.renew")}
      </MenuItem>
      <MenuSeparator />
      <MenuItem
        danger
        icon={<Trash2 size={16} aria-hidden="true" />}
        onSelect={() => onChoose("remove")}
      >
        {t("mcp.remove")}
      </MenuItem>
    </Menu>
  );
}

interface BotDialogProps {
  readonly bot: Bot;
  readonly onClose: () => void;
}

function RenewDialog({ bot, onClose }: BotDialogProps) {
  const t = useT();
  const { api } = useChat().client;
  const secrets = useBotSecrets();
  return (
    <IntegrationDialog
      title={bot.displayName}
      hint={t("bots.renew.hint")}
      add={t("bots.renew")}
      isValid
      onAdd={async () => secrets({ ...bot, ...(await api.admin.bots.renew(bot.userId)) })}
      onClose={onClose}
    />
  );
}

function RemoveDialog({
  bot,
  onRemoved,
  onClose,
}: BotDialogProps & { readonly onRemoved: () => void }) {
  const t = useT();
  const { api } = useChat().client;
  return (
    <ConfirmDialog
      title={t("admin.erase.title", { name: bot.displayName })}
      hint={t("bots.remove.hint")}
      action={t("mcp.remove")}
      onClose={onClose}
      onConfirm={() => api.admin.bots.remove(bot.userId).then(onRemoved)}
    />
  );
}
