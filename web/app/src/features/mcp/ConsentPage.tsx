import { type McpConsent, type McpScope, ProblemError, type Session } from "@kodama/client";
import { Button, ErrorNotice } from "@kodama/ui";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { type ReactNode, useState } from "react";
import { AuthLayout } from "../signin/AuthLayout";

interface Props {
  readonly session: Session;
  /** The encoded authorization request. */
  readonly request: string;
}

/** The OAuth consent page, on which a signed-in user allows or denies an MCP client. */
export default function ConsentPage({ session, request }: Props) {
  const t = useT();
  const loaded = useLoad(
    (signal) => session.api.mcpConsent(request, { signal }),
    [session, request],
  );
  const { value: consent, failure } = loaded;
  const isRejected = failure instanceof ProblemError && failure.code === "not_found";
  const problem = isRejected ? failure.message : consent?.error;
  return (
    <AuthLayout>
      {failure instanceof ProblemError && failure.code === "not_allowed" ? (
        <div className="space-y-4">
          <h1 className="phrases text-lg font-bold">{t("consent.invalid")}</h1>
          <ErrorNotice>{t("mcp.denied")}</ErrorNotice>
        </div>
      ) : problem !== undefined ? (
        <InvalidRequest problem={problem} consent={consent} />
      ) : consent ? (
        <ConsentForm session={session} request={request} consent={consent} />
      ) : (
        <LoadStatus of={loaded} />
      )}
    </AuthLayout>
  );
}

/** The user decides whether to return to the client, so that this page is no open redirect. */
function InvalidRequest({
  problem,
  consent,
}: {
  readonly problem: string;
  readonly consent: McpConsent | undefined;
}) {
  const t = useT();
  return (
    <div className="space-y-4 wrap-anywhere">
      <h1 className="phrases text-lg font-bold">{t("consent.invalid")}</h1>
      <p className="phrases text-ink-soft">{t("consent.invalid.hint")}</p>
      <ErrorNotice>
        <span lang="en">{problem}</span>
      </ErrorNotice>
      {consent && (
        <a
          href={consent.cancelUrl}
          className="block font-semibold text-accent-text underline underline-offset-2"
        >
          <Sentence text={t("consent.return", { host: isolateName(consent.redirectHost) })} />
        </a>
      )}
    </div>
  );
}

function ConsentForm({ session, request, consent }: Props & { readonly consent: McpConsent }) {
  const t = useT();
  const offered: readonly McpScope[] = consent.scope === "write" ? ["read", "write"] : ["read"];
  const [scope, setScope] = useState(consent.scope ?? "read");
  const [isLeaving, setLeaving] = useState(false);
  const [isAtLimit, setAtLimit] = useState(false);
  const { run, busy, error } = useAction();
  const leave = (url: string) => {
    setLeaving(true);
    location.replace(url);
  };
  const allow = async () => {
    setAtLimit(false);
    try {
      leave((await session.api.approveMcpConsent(request, scope)).redirectUrl);
    } catch (cause) {
      // The request itself was validated when the page loaded.
      setAtLimit(cause instanceof ProblemError && cause.code === "invalid");
      throw cause;
    }
  };
  return (
    <div className="space-y-4">
      <h1 className="phrases text-lg font-bold wrap-anywhere">
        <Sentence text={t("consent.title", { name: isolateName(consent.clientName) })} />
      </h1>
      <dl className="grid grid-cols-[auto_1fr] gap-x-3 gap-y-1 rounded-xl bg-wash px-3.5 py-2.5 text-sm">
        <Detail label={t("consent.account")}>{`@${session.user?.username}`}</Detail>
        {consent.clientHost !== undefined && (
          <Detail label={t("consent.publisher")}>{consent.clientHost}</Detail>
        )}
        <Detail label={t("consent.redirect")}>{consent.redirectHost}</Detail>
      </dl>
      <fieldset>
        <legend className="font-semibold">{t("consent.scope")}</legend>
        {offered.map((value) => (
          <label key={value} className="flex items-start gap-3 py-2">
            <input
              type="radio"
              name="scope"
              value={value}
              checked={scope === value}
              onChange={() => setScope(value)}
              className="mt-0.5 size-4.5 shrink-0 accent-ink"
            />
            <span>
              <span className="block">{t(`mcp.scope.${value}`)}</span>
              <span className="phrases block text-fine text-ink-faint">
                {t(`mcp.scope.${value}.hint`)}
              </span>
            </span>
          </label>
        ))}
      </fieldset>
      <p className="phrases rounded-lg bg-warn-soft px-3 py-2.5 text-sm text-warn-ink">
        {t(consent.loopback ? "consent.warning.loopback" : "consent.warning")}
      </p>
      {error !== null && <ErrorNotice>{isAtLimit ? t("consent.limit") : error}</ErrorNotice>}
      <div className="grid h-11 grid-cols-2 gap-3">
        <Button disabled={busy || isLeaving} onClick={() => leave(consent.cancelUrl)}>
          {t("consent.deny")}
        </Button>
        <Button kind="primary" busy={busy || isLeaving} onClick={() => void run(allow)}>
          {t("consent.allow")}
        </Button>
      </div>
      <p className="phrases text-fine text-ink-faint">{t("consent.revoke")}</p>
    </div>
  );
}

function Detail({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="text-ink-soft">{label}</dt>
      <dd translate="no" className="font-semibold wrap-anywhere">
        {children}
      </dd>
    </>
  );
}
