import type { Message, Room } from "@kodama/client";
import { Conversation, KodamaProvider, RoomList, useRooms } from "@kodama/react";
import { useState } from "react";
import { createRoot } from "react-dom/client";
import "@kodama/react/styles.css";

/** A button that posts to the backend. The result arrives through Kodama. */
function Action({ path, children }: { path: string; children: string }) {
  const post = async () => {
    const { ok, status } = await fetch(path, { method: "POST" });
    if (!ok) alert(status === 409 ? "Another agent has taken this ticket." : "The request failed.");
  };
  return <button type="button" className="desk" onClick={post}>{children}</button>;
}

function Appointment({ message: { roomId, seq, content, data } }: { message: Message }) {
  const ticket = useRooms().find((room) => room.roomId === roomId);
  const book = <Action path={`book/${ticket?.externalId}/${seq}`}>Book</Action>;
  return <p className="card"><span>{content}</span>{data?.booked ? <strong>Booked</strong> : book}</p>;
}

function CustomerPage() {
  const [ticket] = useRooms();
  return (
    <main>
      <header><h1>Help</h1>{(!ticket || ticket.archived) && <Action path="open">Ask a question</Action>}</header>
      {ticket && <Conversation roomId={ticket.roomId} />}
    </main>
  );
}

const oldestFirst = (a: Room, b: Room) => a.createdAt.localeCompare(b.createdAt);

function StaffQueue() {
  const [tab, setTab] = useState("waiting");
  const [roomId, setRoomId] = useState<string>();
  const { externalId, data } = useRooms().find((room) => room.roomId === roomId) ?? {};
  return (
    <main className="queue">
      <header>
        <nav>
          {["waiting", "open", "closed"].map((state) => (
            <button type="button" className="desk" key={state} aria-pressed={state === tab} onClick={() => setTab(state)}>{state}</button>
          ))}
        </nav>
        {data?.state === "waiting" && <Action path={`take/${externalId}`}>Take</Action>}
        {data?.state === "open" && <Action path={`offer/${externalId}`}>Offer a call</Action>}
        {data?.state === "open" && <Action path={`close/${externalId}`}>Close</Action>}
      </header>
      <RoomList selected={roomId} onSelect={setRoomId} subtitle={(room) => `${room.data?.agent ?? "Unassigned"}`}
        filter={(room) => room.data?.state === tab} sort={tab === "waiting" ? oldestFirst : undefined} />
      <Conversation roomId={roomId} />
    </main>
  );
}

createRoot(document.getElementById("root")!).render(
  <KodamaProvider baseUrl={import.meta.env.VITE_KODAMA_URL} tokenUrl="token" threads={false}
    messageTypes={{ "desk.appointment": Appointment }} messageActions={["react", "quote", "edit", "copy"]}>
    {location.pathname === "/customer/" ? <CustomerPage /> : <StaffQueue />}
  </KodamaProvider>,
);
