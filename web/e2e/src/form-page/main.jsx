// A queue and a conversation inside a form, which records in `window.formEvents` what reaches it.
import {
  Conversation,
  KodamaProvider,
  ProblemError,
  RoomList,
  useClient,
  useTimeline,
  useUnreadCount,
} from "@kodama/react";
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import "@kodama/react/styles.css";

const { server, token, room, state, threads, language, actions } = Object.fromEntries(
  new URLSearchParams(location.search),
);
const escalate = { label: "Escalate", onSelect: ({ content }) => (document.title = content) };

window.formEvents = [];
const record = ({ type }) => window.formEvents.push(type);

function Hooks() {
  window.hooks = { client: useClient(), timeline: useTimeline(room), ProblemError };
  return null;
}

function Desk() {
  const [roomId, setRoomId] = useState();
  return (
    <form id="host" onSubmit={record} onChange={record} onInput={record} onReset={record}>
      <input name="order" aria-label="Order" required />
      <output>{`${useUnreadCount()} unread`}</output>
      {room && <Hooks />}
      <main>
        <RoomList
          selected={roomId}
          onSelect={setRoomId}
          filter={state && (({ data }) => data?.state === state)}
          sort={state && ((a, b) => a.data.number - b.data.number)}
        />
        <Conversation roomId={roomId} />
      </main>
    </form>
  );
}

for (const type of ["submit", "change", "input", "reset"]) {
  addEventListener(type, record);
}
addEventListener("invalid", record, { capture: true });
createRoot(document.getElementById("root")).render(
  <StrictMode>
    <KodamaProvider
      baseUrl={server}
      tokenUrl="/token"
      tokenFetch={async () => new Response(token)}
      language={language}
      threads={threads !== "off"}
      messageActions={actions && [...actions.split(","), escalate]}
    >
      <Desk />
    </KodamaProvider>
  </StrictMode>,
);
