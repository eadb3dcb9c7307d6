import { useCanAdminister, useChat, useChatState } from "@kodama/chat";
import { usePlainText } from "@kodama/chat/content";
import { ProfileDialog, UserBadge } from "@kodama/chat/users";
import {
  Avatar,
  Button,
  hasKeyboard,
  Link,
  SegmentedControl,
  Setting,
  SettingGroup,
} from "@kodama/ui";
import { setPreferences, usePreferences, usePrefersRichText, useWidth } from "@kodama/ui/browser";
import { chooseLanguage, useLanguage, useT } from "@kodama/ui/i18n";
import { ConfirmDialog } from "@kodama/ui/requests";
import { ChevronRight, ExternalLink } from "lucide-react";
import { type ReactNode, useState } from "react";
import { BASE } from "../../browser/base";
import { type Theme, useTheme } from "../../theme/theme";
import { LanguageSelect } from "../../ui/LanguageSelect";
import { Page } from "../../ui/Page";
import { StorageUsage } from "../attachments/StorageUsage";
import { AccountArchiveButton } from "../compliance/AccountArchiveButton";
import { CustomEmojiSetting } from "../emoji/CustomEmojiSetting";
import { McpClientsDialog } from "../mcp/McpClientsDialog";
import { BlockedUsersDialog } from "../moderation/BlockedUsersDialog";
import { QrCodeDialog } from "../signin/qr/QrCodeDialog";
import { SecurityDialog } from "../signin/security/SecurityDialog";
import { StatusDialog } from "../users/StatusDialog";
import { AccountDialog } from "./AccountDialog";
import { EmailVerification } from "./EmailVerification";
import ShortcutsDialog from "./ShortcutsDialog";

const ROW =
  "flex min-h-13 w-full items-center justify-between gap-4 text-start hover:text-ink-soft";

/** The user's profile and preferences. Each change applies immediately. */
export default function SettingsPage({
  notificationsSlot,
  emojiSlot,
}: {
  readonly notificationsSlot: ReactNode;
  readonly emojiSlot: (onChoose: (emoji: string) => void) => ReactNode;
}) {
  const t = useT();
  const self = useChatState((state) => state.self);
  const [dialog, setDialog] = useState<
    "profile" | "account" | "status" | "security" | "qr" | "assistants" | "keys" | "blocked" | null
  >(null);
  const canAdminister = useCanAdminister();
  const hasSidebar = useWidth() !== "narrow";
  const close = () => setDialog(null);
  const statusText = usePlainText(
    [self.status?.emoji, self.status?.text].filter(Boolean).join(" "),
  );
  return (
    <Page title={t("settings.title")}>
      <div className="flex flex-wrap items-center gap-4 pt-1">
        <Avatar id={self.userId} name={self.displayName} size="large" />
        <div translate="no" className="min-w-32 flex-1">
          <p className="text-base font-bold wrap-anywhere">
            <bdi>{self.displayName}</bdi>
          </p>
          <p
            translate="no"
            className="text-fine text-ink-faint wrap-anywhere"
          >{`@${self.username}`}</p>
          <UserBadge user={self} />
        </div>
        {!self.managed && (
          <>
            <Button onClick={() => setDialog("status")}>
              <span className="max-w-48 truncate">{statusText || t("status.set")}</span>
            </Button>
            <Button onClick={() => setDialog("profile")}>{t("profile.edit")}</Button>
          </>
        )}
      </div>
      {canAdminister && !hasSidebar && (
        <Link to={{ page: "manage" }} className={`${ROW} mt-5 border-y border-line`}>
          <span>{t("admin.title")}</span>
          <ChevronRight size={18} aria-hidden="true" className="text-ink-faint" />
        </Link>
      )}
      <SettingGroup title={t("notify.title")}>{notificationsSlot}</SettingGroup>
      <SettingGroup title={t("settings.display")}>
        <EditorChoice />
        {hasKeyboard() && <EnterChoice />}
        <ThemeChoice />
        <LanguageChoice />
      </SettingGroup>
      <SettingGroup title={t("settings.help")}>
        <a
          href={`${BASE}/manual/user/getting-started.html`}
          target="_blank"
          rel="noreferrer"
          className={ROW}
        >
          <span>{t("settings.manual")}</span>
          <ExternalLink size={17} aria-hidden="true" className="text-ink-faint" />
        </a>
        {hasKeyboard() && <LinkRow onPress={() => setDialog("keys")}>{t("keys.title")}</LinkRow>}
      </SettingGroup>
      <SettingGroup title={t("settings.account")}>
        <LinkRow onPress={() => setDialog("account")}>{t("account.title")}</LinkRow>
        <LinkRow onPress={() => setDialog("security")}>{t("security.title")}</LinkRow>
        <LinkRow onPress={() => setDialog("qr")}>{t("qr.title")}</LinkRow>
        <LinkRow onPress={() => setDialog("blocked")}>{t("blocks.title")}</LinkRow>
        <LinkRow onPress={() => setDialog("assistants")}>{t("mcp.title")}</LinkRow>

        <StorageUsage />
        <CustomEmojiSetting />
        <AccountArchiveButton />
        <SignOut />
      </SettingGroup>
      <EmailVerification />
      {dialog === "account" && <AccountDialog onClose={close} />}
      {dialog === "profile" && <ProfileDialog onClose={close} />}
      {dialog === "status" && <StatusDialog emojiSlot={emojiSlot} onClose={close} />}
      {dialog === "security" && <SecurityDialog onClose={close} />}
      {dialog === "qr" && <QrCodeDialog onClose={close} />}
      {dialog === "assistants" && <McpClientsDialog onClose={close} />}
      {dialog === "blocked" && <BlockedUsersDialog onClose={close} />}
      {dialog === "keys" && <ShortcutsDialog onClose={close} />}
    </Page>
  );
}

/** A settings row that opens a dialog. */
function LinkRow({
  onPress,
  children,
}: {
  readonly onPress: () => void;
  readonly children: string;
}) {
  return (
    <button type="button" onClick={onPress} className={ROW}>
      <span>{children}</span>
      <ChevronRight size={18} aria-hidden="true" className="text-ink-faint" />
    </button>
  );
}

function SignOut() {
  const t = useT();
  const chat = useChat();
  const [unsent, setUnsent] = useState(0);
  const [isSaving, setSaving] = useState(false);
  const signOut = async () => {
    setSaving(true);
    const waiting = await chat.countUnsynced();
    setSaving(false);
    if (waiting > 0) {
      setUnsent(waiting);
    } else {
      void chat.signOut();
    }
  };
  return (
    <div className="flex min-h-13 items-center">
      <Button kind="quietDanger" size="small" busy={isSaving} onClick={signOut} className="-ms-2.5">
        {t("profile.signOut")}
      </Button>
      {unsent > 0 && (
        <ConfirmDialog
          title={t("profile.signOut")}
          hint={t("profile.signOut.unsent", { count: unsent })}
          action={t("profile.signOut")}
          onClose={() => setUnsent(0)}
          onConfirm={() => chat.signOut()}
        />
      )}
    </div>
  );
}

function EditorChoice() {
  const t = useT();
  return (
    <SegmentedControl<"rich" | "plain">
      label={t("settings.editor")}
      value={usePrefersRichText() ? "rich" : "plain"}
      options={[
        { value: "rich", label: t("settings.editor.rich") },
        { value: "plain", label: t("settings.editor.plain") },
      ]}
      onChange={(value) => setPreferences({ richText: value === "rich" })}
    />
  );
}

function EnterChoice() {
  const t = useT();
  const enterSends = usePreferences((preferences) => preferences.enterSends);
  return (
    <SegmentedControl<"sends" | "breaks">
      label={t("settings.enter")}
      value={enterSends ? "sends" : "breaks"}
      options={[
        { value: "sends", label: t("settings.enter.sends") },
        { value: "breaks", label: t("settings.enter.breaks") },
      ]}
      onChange={(value) => setPreferences({ enterSends: value === "sends" })}
    />
  );
}

function LanguageChoice() {
  const t = useT();
  const { chosen, language } = useLanguage();
  return (
    <Setting label={t("profile.language")}>
      <LanguageSelect
        hasAutomatic
        value={chosen ? language : ""}
        onChange={(tag) => chooseLanguage(tag || null)}
      />
    </Setting>
  );
}

function ThemeChoice() {
  const t = useT();
  const { theme, choose } = useTheme();
  return (
    <SegmentedControl<Theme>
      label={t("profile.theme")}
      value={theme}
      options={[
        { value: "system", label: t("profile.theme.system") },
        { value: "light", label: t("profile.theme.light") },
        { value: "dark", label: t("profile.theme.dark") },
      ]}
      onChange={choose}
    />
  );
}
