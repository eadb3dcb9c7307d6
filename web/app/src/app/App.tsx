import type { Session } from "@kodama/client";
import { useEffect, useRef, useState, useSyncExternalStore } from "react";
import { clearPrefetched } from "../browser/prefetch";
import { navigate, parseRoute, previousRoute, type Route, useRoute } from "../browser/router";
import { Chat } from "../chat/chat";
import { ChatProvider } from "../chat/context";
import { renewPush, unsubscribePush } from "../features/notifications/push";
import { useServerInfo } from "../features/signin/useServerInfo";
import { useLanguage } from "../i18n/i18n";
import { AvatarContext } from "../ui/avatars";
import { lazyPage, withTexts } from "../ui/lazy";
import { PLUGINS } from "./plugins";

const goHome = () => navigate({ page: "home" }, "up");

// `early.ts` has the first two on their way.
const ChatPage = lazyPage(() => import("./ChatPage"));
const AuthPage = lazyPage(() => import("../features/signin/AuthPage"));
const InvitePage = lazyPage(withTexts(() => import("../features/signin/InvitePage")));
const ResetPasswordPage = lazyPage(withTexts(() => import("../features/signin/ResetPasswordPage")));
const SetupPage = lazyPage(withTexts(() => import("../features/signin/SetupPage")));
const FirstInvitation = lazyPage(
  withTexts(() => import("../features/invitations/FirstInvitation")),
);
const SsoCallbackPage = lazyPage(withTexts(() => import("../features/signin/SsoCallbackPage")));
const ForgotPasswordPage = lazyPage(
  withTexts(() => import("../features/signin/ForgotPasswordPage")),
  goHome,
);
const OperationsPage = lazyPage(
  withTexts(() => import("../features/admin/operations/OperationsPage")),
  goHome,
);

/**
 * Who is not signed in signs in; who is sees the page they asked for. Until that is there it shows nothing, and so
 * leaves the place to the sign of `index.html`.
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
    // Also for who is signed in, or becomes so there.
    const Page = { invite: InvitePage, reset: ResetPasswordPage, company: SsoCallbackPage }[
      route.page
    ];
    return <Page key={route.code} session={session} code={route.code} />;
  }
  if (serverInfo?.first && state.status !== "restoring") {
    // Who sets the server up is signed in on the way, and sees it through.
    return (
      <SetupPage
        session={session}
        serverInfo={serverInfo}
        invitationSlot={
          <FirstInvitation
            heading
            api={session.api}
            onDone={(roomId) => {
              navigate({ page: "room", roomId }, "replace");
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

/** Whether a page is only for who is not signed in. */
function isSignedOutRoute({ page }: Route): boolean {
  return page === "register" || page === "forgotten";
}

/** What the person came for, also after they went to make an account first. */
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
  /** The person signs out by themselves. */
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
        await unsubscribePush().catch(() => undefined); // The server ends them too.
      },
      PLUGINS,
    );
    opened.client.on("welcome", clearPrefetched);
    opened.start();
    const requested = parseRoute(location.pathname);
    if (requested.page === "room" && !opened.store.getState().rooms.has(requested.roomId)) {
      // While the page that shows it is on its way.
      void opened.timelines.preload(
        requested.roomId,
        requested.panel === undefined ? requested.seq : undefined,
      );
    }
    renewPush(opened.client.api, userId, useLanguage.getState().language).catch(() => {
      // Notifications stay as they were; the settings show how.
    });
    setChat(opened);
    return () => {
      setChat(null);
      opened.close();
    };
  }, [session, userId]);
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
        {route.page === "ops" ? <OperationsPage session={session} /> : <ChatPage route={route} />}
      </AvatarContext>
    </ChatProvider>
  );
}
