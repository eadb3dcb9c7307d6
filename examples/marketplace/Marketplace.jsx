"use client";
import { Conversation, KodamaProvider, RoomList, useUnreadCount, useUser } from "@kodama/react";
import { useState } from "react";
import "@kodama/react/styles.css";
import "./style.css";

const euros = new Intl.NumberFormat("en", { style: "currency", currency: "EUR" });

function OfferCard({ message }) {
  const { order, item, cents } = message.data;
  const isBuyer = useUser("me")?.userId !== message.userId;
  const accept = () => fetch(`accept?order=${encodeURIComponent(order)}`, { method: "POST" });
  return (
    <div className="offer">
      <span>{item}</span>
      <strong>{euros.format(cents / 100)}</strong>
      {isBuyer && <button type="button" onClick={accept}>Accept offer</button>}
    </div>
  );
}

function Inbox() {
  const [roomId, setRoomId] = useState();
  const me = useUser("me");
  const unread = useUnreadCount();
  return (
    <main className={roomId ? "inbox open" : "inbox"}>
      <h1><span>Flea Market</span><small>{me && `${me.displayName} · ${unread} unread`}</small></h1>
      <RoomList selected={roomId} onSelect={setRoomId} subtitle={(room) => `Order ${room.externalId}`} />
      <Conversation roomId={roomId} onBack={roomId && (() => setRoomId())} />
    </main>
  );
}

export default function Marketplace({ kodamaUrl }) {
  return (
    <KodamaProvider baseUrl={kodamaUrl} tokenUrl="chat-token" messageTypes={{ "shop.offer": OfferCard }}>
      <Inbox />
    </KodamaProvider>
  );
}
