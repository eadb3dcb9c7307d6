import { useChat } from "@kodama/chat";
import { Button, Field, SettingGroup } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { type FormEvent, useState } from "react";
import { ProviderForm } from "./ProviderForm";

/** The OpenID Connect identity providers. */
export default function SsoPage() {
  const t = useT();
  const { config } = useChat().client.api.admin;
  const loaded = useLoad((signal) => config.get({ signal }), [config]);
  const [unsaved, setUnsaved] = useState<readonly string[]>([]);
  const [typed, setTyped] = useState("");
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }

  const saved = loaded.value.settings.flatMap(({ key }) => /^openid\.(\w+)\./.exec(key)?.[1] ?? []);
  const ids = [...new Set([...saved, ...unsaved])];
  const isValid = /^[a-z0-9]{1,20}$/.test(typed) && !ids.includes(typed);
  const add = (event: FormEvent) => {
    event.preventDefault();
    setUnsaved([...unsaved, typed]);
    setTyped("");
  };
  return (
    <>
      <p className="phrases pt-3 text-ink-soft">{t("config.openid.hint")}</p>
      {ids.map((id) => (
        <SettingGroup key={id} title={id}>
          <ProviderForm
            id={id}
            onSaved={(result) => {
              loaded.set(result);
              setUnsaved((now) => now.filter((other) => other !== id));
            }}
          />
        </SettingGroup>
      ))}
      <SettingGroup title={t("config.openid.new")}>
        <form onSubmit={add} className="space-y-3 py-3">
          <Field
            label={t("config.openid.id")}
            hint={t("config.openid.id.hint")}
            error={isValid || typed === "" ? undefined : t("config.openid.id.hint")}
            placeholder="company"
            autoCapitalize="none"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
          <Button type="submit" disabled={!isValid}>
            {t("config.openid.add")}
          </Button>
        </form>
      </SettingGroup>
    </>
  );
}
