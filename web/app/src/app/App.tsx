import { Chat, ChatProvider } from "@kodama/chat";
import type { Session } from "@kodama/client";
import { AvatarContext, lazyPage, withTexts } from "@kodama/ui";
import { parseRoute, type Route } from "@kodama/ui/browser";
import { useLanguage } from "@kodama/ui/i18n";
import { useEffect, useRef, useState, useSyncExternalStore } from "react";
import { clearPrefetched } from "../browser/prefetch";
import { navigate, previousRoute, useRoute } from "../browser/router";
import { renewPush, unsubscribePush } from "../features/notifications/push";
import { syncLocale } from "../features/notifications/syncLocale";
import { useServerInfo } from "../features/signin/useServerInfo";
import ChatPage from "./ChatPage";
import { PLUGINS } from "./plugins";

const goHome = () => navigate({ page: "home" }, "up");

// `early.ts` has already started loading this page for a signed-out user.
const AuthPage = lazyPage(withTexts(() => import("../features/signin/AuthPage")));
const InvitePage = lazyPage(withTexts(() => import("../features/signin/InvitePage")));
const ResetPasswordPage = lazyPage(withTexts(() => import("../features/signin/ResetPasswordPage")));
const QrSignInPage = lazyPage(withTexts(() => import("../features/signin/qr/QrSignInPage")));
const ConsentPage = lazyPage(withTexts(() => import("../features/mcp/ConsentPage")));
const SetupPage = lazyPage(withTexts(() => import("../features/signin/SetupPage")));
const FirstInvitation = lazyPage(
  withTexts(() => import("../features/invitations/FirstInvitation")),
);
const SsoCallbackPage = lazyPage(withTexts(() => import("../features/signin/SsoCallbackPage")));
const ForgotPasswordPage = lazyPage(
  withTexts(() => import("../features/signin/ForgotPasswordPage")),
  goHome,
);

/**
 * Shows the sign-in page to signed-out users and the requested page to signed-in users. While that
 * page loads it renders nothing, so the splash screen in `index.html` stays visible.
 */
export function App({ session }: { readonly session: Session }) {
  const route = useRoute();
  const state = useSyncExternalStore(session.state.subscribe, session.state.get);
  const wasSignedIn = useRef(false);
  const left = useRef(false);
  const { serverInfo, finishSetup } = useServerInfo(
    session.api.baseUrl,
    state.status === "signed_out",
  );
  if (state.status === "signed_in") {
    wasSignedIn.current = true;
    left.current = false;
  }
  if (
    state.status !== "restoring" &&
    (route.page === "invite" || route.page === "reset" || route.page === "company")
  ) {
    // These pages also apply to users who are signed in or who sign in on them.
    const Page = { invite: InvitePage, reset: ResetPasswordPage, company: SsoCallbackPage }[
      route.page
    ];
    return <Page key={route.code} session={session} code={route.code} />;
  }
  if (state.status !== "restoring" && route.page === "qr") {
    return <QrSignInPage session={session} />;
  }
  if (serverInfo?.first && !serverInfo.signIn?.ssoOnly && state.status !== "restoring") {
    // The first administrator is signed in during setup and stays on this page until it is
    // complete.
    return (
      <SetupPage
        session={session}
        serverInfo={serverInfo}
        invitationSlot={
          <FirstInvitation
            heading
            api={session.api}
            onDone={() => {
              navigate({ page: "home" }, "replace");
              finishSetup();
            }}
          />
        }
        onAlreadySetUp={finishSetup}
      />
    );
  }
  switch (state.status) {
    case "restoring":
      return null;
    case "signed_out":
      if (serverInfo !== undefined && route.page === "forgotten") {
        return (
          <ForgotPasswordPage
            baseUrl={session.api.baseUrl}
            sendsMail={serverInfo?.email === true}
            ssoOnly={serverInfo?.signIn?.ssoOnly}
          />
        );
      }
      return serverInfo === undefined ? null : (
        <AuthPage
          serverInfo={serverInfo}
          session={session}
          register={route.page === "register"}
          destination={destinationOf(route)}
          ended={wasSignedIn.current && !left.current}
        />
      );
    case "signed_in":
      if (route.page === "authorize") {
        return <ConsentPage key={route.code} session={session} request={route.code} />;
      }
      return (
        <SignedIn
          key={state.user.userId}
          session={session}
          userId={state.user.userId}
          route={route}
          onLeave={() => {
            left.current = true;
          }}
        />
      );
  }
}

/** Whether a page is only for signed-out users. */
function isSignedOutRoute({ page }: Route): boolean {
  return page === "register" || page === "forgotten";
}

/** Returns the page the user originally requested, even after a detour through registration. */
function destinationOf(route: Route): Route {
  const requested = isSignedOutRoute(route) ? previousRoute() : route;
  return isSignedOutRoute(requested) ? { page: "home" } : requested;
}

function SignedIn({
  session,
  userId,
  route,
  onLeave,
}: {
  readonly session: Session;
  readonly userId: string;
  readonly route: Route;
  /** Called when the user signs out explicitly. */
  readonly onLeave: () => void;
}) {
  const [chat, setChat] = useState<Chat | null>(null);
  const leave = useRef(onLeave);
  useEffect(() => {
    const { user } = session;
    if (user?.userId !== userId) {
      return;
    }
    const opened = new Chat(
      session,
      user,
      async () => {
        leave.current();
        await unsubscribePush().catch(() => undefined); // The server also removes the push subscriptions.
      },
      PLUGINS,
    );
    opened.client.on("welcome", clearPrefetched);
    opened.start();
    const requested = parseRoute(location.pathname);
    if (requested.page === "room" && !opened.store.getState().rooms.has(requested.roomId)) {
      // Fetch the room while the page's code is still loading.
      void opened.timelines.preload(
        requested.roomId,
        requested.panel === undefined ? requested.seq : undefined,
      );
    }
    setChat(opened);
    return () => {
      setChat(null);
      opened.close();
    };
  }, [session, userId]);
  const language = useLanguage((state) => state.language);
  useEffect(() => {
    void syncLocale(session.api, userId, language);
    renewPush(session.api, userId, language).catch(() => {
      // The push subscription is unchanged, and the settings page shows its state.
    });
  }, [session, userId, language]);
  useEffect(() => {
    if (isSignedOutRoute(route)) {
      navigate(destinationOf(route), "replace");
    }
  }, [route]);
  if (chat === null) {
    return null;
  }
  return (
    <ChatProvider value={chat}>
      <AvatarContext value={chat.avatars}>
        <ChatPage route={route} />
      </AvatarContext>
    </ChatProvider>
  );
}
