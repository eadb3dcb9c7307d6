import { type Chat, ChatProvider } from "@kodama/chat";
import { AvatarContext, Loading, PortalContext } from "@kodama/ui";
import { directionOf, LanguageProvider, useCurrentLanguage, useT } from "@kodama/ui/i18n";
import { type ReactNode, Suspense, useState } from "react";
import { FormBoundary } from "./FormBoundary";

interface Props {
  /** Present while the user is known and signed in. */
  readonly chat: Chat | undefined;
  readonly connection: "connecting" | "online" | "offline" | "signed_out";
  /** Whether to explain why the chat is unavailable. One component in a page is enough. */
  readonly showsStatus?: boolean;
  readonly children: ReactNode;
}

/** The inside of a component's root element. It renders its children while a user is signed in. */
export function Frame(props: Props) {
  return (
    <LanguageProvider>
      <FormBoundary>
        <TranslatedFrame {...props} />
      </FormBoundary>
    </LanguageProvider>
  );
}

function TranslatedFrame({ chat, connection, showsStatus, children }: Props) {
  const t = useT();
  const language = useCurrentLanguage();
  const [portal, setPortal] = useState<HTMLElement | null>(null);
  const status = {
    connecting: !chat && t("embedded.connecting"),
    online: false,
    offline: t("embedded.offline"),
    signed_out: t("embedded.signedOut"),
  }[connection];
  return (
    <div
      data-frame
      lang={language}
      dir={directionOf(language)}
      className="flex min-w-0 flex-1 flex-col"
    >
      {showsStatus && (
        <div role="status">
          {status && (
            <p className="comes-late bg-wash px-3 py-1.5 text-center text-fine text-ink-soft">
              {status}
            </p>
          )}
        </div>
      )}
      {chat && (
        <ChatProvider value={chat}>
          <AvatarContext.Provider value={chat.avatars}>
            <PortalContext.Provider value={portal}>
              <Suspense fallback={<Loading />}>{children}</Suspense>
            </PortalContext.Provider>
          </AvatarContext.Provider>
        </ChatProvider>
      )}
      <div ref={setPortal} className="relative z-1000" />
    </div>
  );
}
