import type { Session } from "@kodama/client";
import { useEffect, useRef, useState, useSyncExternalStore } from "react";
import { forgetAhead } from "../browser/prefetch";
import { before, navigate, parseRoute, type Route, useRoute } from "../browser/router";
import { Chat } from "../chat/chat";
import { ChatProvider } from "../chat/context";
import { renew, silence } from "../features/notifications/push";
import { useDoor } from "../features/signin/useServerInfo";
import { useLanguage } from "../i18n/i18n";
import { PicturesContext } from "../ui/avatars";
import { soon, withTexts } from "../ui/lazy";

const goHome = () => navigate({ page: "home" }, "up");

// `early.ts` has the first two on their way.
const ChatPage = soon(() => import("./ChatPage"));
const AuthPage = soon(() => import("../features/signin/AuthPage"));
const InvitePage = soon(withTexts(() => import("../features/signin/InvitePage")));
const ResetPage = soon(withTexts(() => import("../features/signin/ResetPasswordPage")));
const FirstPage = soon(withTexts(() => import("../features/signin/SetupPage")));
const FirstInvitation = soon(withTexts(() => import("../features/invitations/FirstInvitation")));
const CompanyPage = soon(withTexts(() => import("../features/signin/SsoCallbackPage")));
const ForgottenPage = soon(
  withTexts(() => import("../features/signin/ForgotPasswordPage")),
  goHome,
);
const OpsPage = soon(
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
  const { door, pass } = useDoor(session.api.baseUrl, state.status === "signed_out");
  if (state.status === "signed_in") {
    wasSignedIn.current = true;
    left.current = false;
  }
  if (
    state.status !== "restoring" &&
    (route.page === "invite" || route.page === "reset" || route.page === "company")
  ) {
    // Also for who is signed in, or becomes so there.
    const Page = { invite: InvitePage, reset: ResetPage, company: CompanyPage }[route.page];
    return <Page key={route.code} session={session} code={route.code} />;
  }
  if (door?.first && state.status !== "restoring") {
    // Who sets the server up is signed in on the way, and sees it through.
    return (
      <FirstPage
        session={session}
        door={door}
        invitationSlot={
          <FirstInvitation
            heading
            api={session.api}
            onDone={(roomId) => {
              navigate({ page: "room", roomId }, "replace");
              pass();
            }}
          />
        }
        onTaken={pass}
      />
    );
  }
  switch (state.status) {
    case "restoring":
      return null;
    case "signed_out":
      if (door !== undefined && route.page === "forgotten") {
        return <ForgottenPage baseUrl={session.api.baseUrl} sendsMail={door?.email === true} />;
      }
      return door === undefined ? null : (
        <AuthPage
          door={door}
          session={session}
          register={route.page === "register"}
          wanted={wanted(route)}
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
function isEntrance({ page }: Route): boolean {
  return page === "register" || page === "forgotten";
}

/** What the person came for, also after they went to make an account first. */
function wanted(route: Route): Route {
  const asked = isEntrance(route) ? before() : route;
  return isEntrance(asked) ? { page: "home" } : asked;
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
    const opened = new Chat(session, user, async () => {
      leave.current();
      await silence().catch(() => undefined); // The server ends them too.
    });
    opened.client.on("welcome", forgetAhead);
    opened.start();
    const asked = parseRoute(location.pathname);
    if (asked.page === "room" && !opened.store.getState().rooms.has(asked.roomId)) {
      // While the page that shows it is on its way.
      void opened.lookFor(asked.roomId, asked.panel === undefined ? asked.seq : undefined);
    }
    renew(opened.client.api, userId, useLanguage.getState().language).catch(() => {
      // Notifications stay as they were; the settings show how.
    });
    setChat(opened);
    return () => {
      setChat(null);
      opened.close();
    };
  }, [session, userId]);
  useEffect(() => {
    if (isEntrance(route)) {
      navigate(wanted(route), "replace");
    }
  }, [route]);
  if (chat === null) {
    return null;
  }
  return (
    <ChatProvider value={chat}>
      <PicturesContext value={chat.pictures}>
        {route.page === "ops" ? <OpsPage session={session} /> : <ChatPage route={route} />}
      </PicturesContext>
    </ChatProvider>
  );
}
