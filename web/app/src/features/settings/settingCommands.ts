import type { Command } from "@kodama/chat/commands";
import { pathOf } from "@kodama/ui/browser";
import type { PlainKey } from "@kodama/ui/i18n";
import { Moon, SlidersHorizontal, Sun, SunMoon } from "lucide-react";
import { revealInDialog, revealSetting } from "../../commands/reveal";
import { type Theme, useTheme } from "../../theme/theme";

/** The label of a setting, and further phrases that find it. */
type Entry = readonly [label: PlainKey, ...keywords: string[]];

/** The rows of the settings page. */
export const PAGE_SETTINGS: readonly Entry[] = [
  ["notify.title"],
  ["notify.device", "push notifications", "desktop notifications"],
  ["notify.what", "notification level"],
  ["notify.large"],
  ["notify.keywords"],
  ["notify.sound", "notification sound"],
  ["notify.quiet", "notification schedule"],
  ["notify.email", "email notifications"],
  ["notify.test"],
  ["settings.editor", "markdown", "plain text", "rich text"],
  ["settings.enter"],
  ["profile.theme", "theme"],
  ["profile.language"],
  ["quota.own"],
  ["emoji.title"],
  ["data.save", "export my data"],
  ["profile.signOut", "log out", "logout"],
];

/** The buttons of the settings page that open a dialog, each followed by the settings in it. */
export const DIALOG_SETTINGS: readonly (readonly [Entry, ...Entry[]])[] = [
  [
    ["profile.edit", "profile", "avatar", "photo"],
    ["auth.displayName"],
    ["profile.field.jobTitle"],
    ["profile.field.department"],
    ["profile.field.phone", "phone number"],
    ["profile.hours", "time zone"],
  ],
  [["account.title"], ["auth.username"], ["account.email"]],
  [
    ["security.title", "password", "change password"],
    ["twoFactor.title", "2fa", "mfa"],
    ["passkey.title"],
    ["sso.title"],
    ["security.signIns", "devices"],
  ],
  [["qr.title"]],
  [["blocks.title"]],
  [["mcp.title", "mcp"]],
];

const ROUTE = { page: "settings" } as const;

function settingCommand([label, ...keywords]: Entry, opener?: PlainKey): Command {
  return {
    title: (t) => t(label),
    location: (t) => t("settings.title"),
    keywords,
    Icon: SlidersHorizontal,
    run: ({ navigate, t }) => {
      navigate(ROUTE);
      return opener
        ? revealInDialog(pathOf(ROUTE), t(opener), opener === label ? undefined : t(label))
        : revealSetting(pathOf(ROUTE), t(label));
    },
  };
}

function themeCommand(theme: Theme, Icon: Command["Icon"], ...keywords: string[]): Command {
  return {
    title: (t) => t(`profile.theme.${theme}`),
    location: (t) => t("profile.theme"),
    keywords,
    Icon,
    run: () => useTheme.getState().choose(theme),
  };
}

export const SETTING_COMMANDS: readonly Command[] = [
  themeCommand("dark", Moon, "dark mode", "dark theme", "ダークモード"),
  themeCommand("light", Sun, "light mode", "light theme", "ライトモード"),
  themeCommand("system", SunMoon, "system theme"),
  ...PAGE_SETTINGS.map((entry) => settingCommand(entry)),
  ...DIALOG_SETTINGS.flatMap((entries) =>
    entries.map((entry) => settingCommand(entry, entries[0][0])),
  ),
];
