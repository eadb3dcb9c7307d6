import type { DemoSignIn as Demo } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { describeSignInError } from "./policy";

/** One button for each account of a demo server. It sends an ordinary password sign-in. */
export function DemoSignIn({
  demo: { accounts, password },
  onEnter,
}: {
  readonly demo: Demo;
  readonly onEnter: (account: { username: string; password: string }) => Promise<unknown>;
}) {
  const t = useT();
  const signing = useAction(describeSignInError);
  return (
    <fieldset className="mb-5 min-w-0 space-y-3 border-b border-line pb-5">
      <legend className="text-lg font-bold">{t("auth.demo")}</legend>
      <div className="grid grid-cols-2 gap-2">
        {accounts.map(({ username, displayName, admin }) => (
          <Button
            key={username}
            busy={signing.busy}
            className="min-w-0 flex-col gap-0! py-1.5"
            onClick={() => void signing.run(() => onEnter({ username, password }))}
          >
            <bdi translate="no" className="max-w-full truncate">
              {displayName}
            </bdi>
            <span className="text-xs font-normal text-ink-soft">
              {t(admin ? "auth.demo.admin" : "invite.role.member")}
            </span>
          </Button>
        ))}
      </div>
      {signing.error !== null && <ErrorNotice>{signing.error}</ErrorNotice>}
    </fieldset>
  );
}
