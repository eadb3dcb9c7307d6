// A page that uses every export, with styles of its own that would disturb the components.
import {
  Conversation,
  KodamaProvider,
  signOut,
  useConnection,
  useRooms,
  useTimeline,
  useUnreadCount,
  useUser,
} from "@kodama/react";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import "@kodama/react/styles.css";

const { server, token, first, second } = Object.fromEntries(new URLSearchParams(location.search));

function Card({ message }) {
  return <p className="card">{message.data.text.toUpperCase()}</p>;
}

function Hooks() {
  const { messages, send, markRead } = useTimeline(second);
  const last = messages.at(-1);
  const summary = [
    useConnection(),
    useRooms().length,
    useUnreadCount(second),
    useUser(last?.userId)?.displayName,
    last?.content,
    useUser("me")?.displayName,
  ];
  return (
    <div>
      <output>{summary.join(" / ")}</output>
      <button type="button" onClick={() => send("From a hook")}>
        Reply by hook
      </button>
      <button type="button" onClick={markRead}>
        Read by hook
      </button>
      <button type="button" onClick={() => signOut()}>
        Sign out
      </button>
    </div>
  );
}

document.querySelector("input").focus();
window.root = createRoot(document.getElementById("root"));
window.root.render(
  <StrictMode>
    <KodamaProvider
      baseUrl={server}
      tokenUrl="/token"
      tokenFetch={async () => new Response(token, { status: window.tokenStatus })}
      messageTypes={{ card: Card }}
    >
      <Hooks />
      <section className="pane" aria-label="First">
        <Conversation roomId={first} />
      </section>
      <section className="pane" aria-label="Second" style={{ marginTop: "300vh" }}>
        <Conversation roomId={second} />
      </section>
    </KodamaProvider>
  </StrictMode>,
);
