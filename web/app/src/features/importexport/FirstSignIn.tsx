import { useChat } from "@kodama/chat";
import type { ImportedUser, LocalAccount } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useEffect, useState } from "react";
import { downloadCsv } from "../../browser/csv";
import { ShownOnce } from "../../ui/ShownOnce";
import { MAX_ADDRESSES } from "../invitations/emailAddresses";

/** Gives the imported users who cannot sign in yet an invitation or a password link. */
export function FirstSignIn({
  users,
  onUnsavedChange,
}: {
  readonly users: readonly ImportedUser[];
  /** Reports whether there are password links that the administrator has not downloaded. */
  readonly onUnsavedChange: (isUnsaved: boolean) => void;
}) {
  const t = useT();
  const language = useCurrentLanguage();
  const { api } = useChat().client;
  const server = useLoad((signal) => api.server({ signal }), [api]);
  // Recorded as they succeed, so that another click after a failure repeats nothing.
  const [invited, setInvited] = useState<readonly LocalAccount[]>([]);
  const [links, setLinks] = useState<ReadonlyMap<LocalAccount, string>>(new Map());
  const { run, isBusy, error } = useAction();
  const [savedCount, setSavedCount] = useState(0);
  const isUnsaved = links.size > savedCount || isBusy("links");
  useEffect(() => {
    onUnsavedChange(isUnsaved);
    return () => onUnsavedChange(false);
  }, [isUnsaved, onUnsavedChange]);

  const byId = new Map(users.map(({ account }) => [account?.userId, account]));
  const accounts = [...byId.values()].flatMap((account) => (account?.needsPassword ? account : []));
  if (accounts.length === 0) {
    return null;
  }
  const isByEmail = ({ invitable }: LocalAccount) => invitable && server.value?.email === true;
  const toInvite = accounts.filter(isByEmail).slice(invited.length);
  const toLink = accounts.filter((account) => !isByEmail(account) && !links.has(account));

  const invite = async () => {
    for (let from = 0; from < toInvite.length; from += MAX_ADDRESSES) {
      const some = toInvite.slice(from, from + MAX_ADDRESSES);
      await api.sendInvites({ language, emails: some.flatMap(({ email }) => email ?? []) });
      setInvited((before) => [...before, ...some]);
    }
  };
  const createLinks = async () => {
    for (const account of toLink) {
      const { url } = await api.admin.resetPassword(account.userId, { language });
      setLinks((before) => new Map(before).set(account, url));
    }
  };
  const download = () => {
    downloadCsv("kodama-password-links.csv", [
      [t("bulkInvite.name"), t("auth.username"), t("bulkInvite.email"), t("import.signIn.link")],
      ...[...links].map(([user, url]) => [user.displayName, user.username, user.email ?? "", url]),
    ]);
    setSavedCount(links.size);
  };

  return (
    <section className="space-y-2 text-sm">
      {isUnsaved && <ShownOnce />}
      <h3 className="font-semibold">{t("import.signIn")}</h3>
      <p className="phrases text-ink-soft">{t("import.signIn.hint", { count: accounts.length })}</p>
      <LoadStatus of={server} quiet />
      {server.value?.signIn?.ssoOnly && <p className="phrases">{t("import.signIn.sso")}</p>}
      {server.value && !server.value.signIn?.ssoOnly && (
        <div className="flex flex-wrap gap-2">
          {toInvite.length > 0 && (
            <Button
              kind="primary"
              busy={isBusy("invite")}
              onClick={() => void run(invite, "invite")}
            >
              {t("import.signIn.invite", { count: toInvite.length })}
            </Button>
          )}
          {toLink.length > 0 && (
            <Button busy={isBusy("links")} onClick={() => void run(createLinks, "links")}>
              {t("import.signIn.links", { count: toLink.length })}
            </Button>
          )}
        </div>
      )}
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      {invited.length > 0 && (
        <p role="status">{t("import.signIn.invited", { count: invited.length })}</p>
      )}
      {links.size > 0 && !isBusy("links") && (
        <>
          <p role="status" className="phrases">
            {t("import.signIn.links.hint")}
          </p>
          <Button kind="primary" onClick={download}>
            {t("bulkInvite.save")}
          </Button>
        </>
      )}
    </section>
  );
}
