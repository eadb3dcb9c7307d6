import { useChat, useChatState } from "@kodama/chat";
import { Button, Dialog, DialogBody, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { isUsername } from "@kodama/ui/text";
import { type FormEvent, useState } from "react";
import { describeCodes } from "../../requests/describeCodes";
import { loadReauthentication } from "../signin/reauthentication";
import { EmailForm } from "./EmailForm";

/** Changes the user's username and email address. */
export function AccountDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { access } = useChat().client.api;
  const loaded = useLoad(
    async (signal) => {
      const [address, method] = await Promise.all([
        access.email({ signal }),
        loadReauthentication(access, signal),
      ]);
      return { address, ...method };
    },
    [access],
  );
  const account = loaded.value;
  return (
    <Dialog open onClose={onClose} title={t("account.title")}>
      <DialogBody>
        <LoadStatus of={loaded} />
        {account && (
          <div className="space-y-6 pb-3">
            {account.address.managed && (
              <p className="text-sm text-ink-soft">{t("error.managed")}</p>
            )}
            <UsernameForm managed={account.address.managed} onDone={onClose} />
            <EmailForm {...account} onChange={loaded.reload} />
          </div>
        )}
      </DialogBody>
    </Dialog>
  );
}

function UsernameForm({
  managed,
  onDone,
}: {
  readonly managed: boolean;
  readonly onDone: () => void;
}) {
  const t = useT();
  const chat = useChat();
  const current = useChatState((state) => state.self.username);
  const [username, setUsername] = useState(current);
  const { run, busy, error } = useAction(
    describeCodes({ not_allowed: t("account.username.refused") }),
  );
  const save = async (event: FormEvent) => {
    event.preventDefault();
    if (await run(() => chat.changeProfile((api) => api.updateMe({ username })))) {
      chat.notify(t("account.username.changed"));
      onDone();
    }
  };
  return (
    <form onSubmit={(event) => void save(event)} className="space-y-3">
      <Field
        label={t("auth.username")}
        hint={t("account.username.hint")}
        value={username}
        readOnly={managed}
        onChange={(event) => setUsername(event.target.value.trim())}
        error={isUsername(username) ? undefined : t("error.username.form")}
        autoComplete="off"
        autoCapitalize="none"
      />
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      {!managed && (
        <Button type="submit" busy={busy} disabled={username === current || !isUsername(username)}>
          {t("account.username.change")}
        </Button>
      )}
    </form>
  );
}
