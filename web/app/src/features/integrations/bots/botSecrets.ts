import { useChat } from "@kodama/chat";
import type { Bot, BotKeys } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import type { OneTimeSecret } from "../IntegrationDialog";

/** Returns the field with the URL that replaces Slack's in an SDK. */
export function useSlackBaseUrl() {
  const t = useT();
  const value = `${useChat().client.api.baseUrl}/slack/api/`;
  return { label: t("bots.slack.baseUrl"), hint: t("bots.slack.baseUrl.hint"), value };
}

/** Returns a function that formats a bot's one-time token and secret as its SDK expects them. */
export function useBotSecrets() {
  const t = useT();
  const slackBaseUrl = useSlackBaseUrl();
  return ({ protocol, url, token, secret }: Bot & Partial<BotKeys>): readonly OneTimeSecret[] => {
    const fields: OneTimeSecret[] = [];
    const hint = t("bots.token.hint");
    if (token && protocol === "slack") {
      fields.push(slackBaseUrl, { label: t("bots.slack.botToken"), hint, value: `xoxb-${token}` });
      if (!url) {
        fields.push({
          label: t("bots.slack.appToken"),
          hint: t("bots.slack.appToken.hint"),
          value: `xapp-${token}`,
        });
      }
    } else if (token) {
      fields.push({ label: t("mcp.token"), hint, value: token });
    }
    if (secret) {
      fields.push({
        label: t("outgoing.secret"),
        hint: t(protocol === "slack" ? "bots.slack.secret.hint" : "bots.secret.hint"),
        value: secret,
      });
    }
    return fields;
  };
}

/** Returns a function that formats a Slack bot's new credentials as one `.env` file. */
export function useBotVariables() {
  const t = useT();
  const baseUrl = useSlackBaseUrl().value;
  return ({ url, token, secret }: Bot & Partial<BotKeys>): readonly OneTimeSecret[] => {
    const value = [
      token && `SLACK_API_URL=${baseUrl}`,
      token && `SLACK_BOT_TOKEN=xoxb-${token}`,
      token && !url && `SLACK_APP_TOKEN=xapp-${token}`,
      secret && `SLACK_SIGNING_SECRET=${secret}`,
    ]
      .filter(Boolean)
      .join("\n");
    return value
      ? [{ label: t("bots.variables"), hint: t("bots.variables.hint"), value, lines: 8 }]
      : [];
  };
}
