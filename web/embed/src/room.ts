import {
  KodamaClient,
  type PostsFrom,
  pageAttention,
  type Room,
  type Timeline,
  TimelineCache,
  TokenSession,
  UnauthenticatedError,
} from "@kodama/client";
import { readStorage, writeStorage } from "../../app/src/browser/storage";
import { applyLanguage } from "../../app/src/i18n/languages";
import { textDirection } from "../../app/src/text/textDirection";
import { actionsId, describeRejection, type ItemContext, messageItem } from "./message-item";
import { moderate } from "./moderation-dialog";
import { Profiles } from "./profiles";
import type { Theme, TokenRequest, TokenResponse } from "./protocol";
import { ReadMarker } from "./read-marker";
import { responseHandlers } from "./responses";
import { Scroller } from "./scroller";
import { LANGUAGE, t } from "./texts";

const get = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const scroller = new Scroller(get("conversation"));
const list = get("messages");
const earlier = get<HTMLButtonElement>("earlier");
const markRead = get<HTMLButtonElement>("mark-read");
const notice = get("notice");
const form = get<HTMLFormElement>("form");
const text = get<HTMLTextAreaElement>("text");
const send = get<HTMLButtonElement>("send");

/** The host page usually has the focus, so it is not required. */
const attention = pageAttention({ needsFocus: false });

const blocked = new Set<string>();
/** The `seq` of each blocked user's message that the reader chose to see. */
const revealed = new Set<number>();

/** Requests the token, the room id and the theme from the host page. */
function requestToken(): Promise<TokenResponse> {
  return new Promise((resolve) => {
    const onMessage = ({ source, data }: MessageEvent<TokenResponse>) => {
      if (source === parent && data?.kodama === "token") {
        removeEventListener("message", onMessage);
        resolve(data);
      }
    };
    addEventListener("message", onMessage);
    // The target origin can be "*" because the request contains no data.
    parent.postMessage({ kodama: "token" } satisfies TokenRequest, "*");
  });
}

function applyTheme({ color, background, font, accent }: Theme): void {
  const { style } = document.documentElement;
  style.setProperty("--color", color);
  style.setProperty("--background", background);
  style.setProperty("--font", font);
  if (accent) {
    style.setProperty("--accent", accent);
  }
}

function showNotice(message: string): void {
  notice.textContent = message;
  notice.hidden = message === "";
}

/** Resolves when the first page has loaded. Rejects if the user cannot read the room. */
function loaded(timeline: Timeline): Promise<void> {
  return new Promise((resolve, reject) => {
    const unsubscribe = timeline.subscribe(() => {
      const { status, error } = timeline.get();
      if (status === "ready") {
        unsubscribe();
        resolve();
      } else if (status === "failed") {
        timeline.close();
        reject(error);
      }
    });
  });
}

async function loadBlocks(client: KodamaClient): Promise<void> {
  for (const { userId } of await client.api.moderation.blockedUsers()) {
    blocked.add(userId);
  }
}

function updateDirection(): void {
  text.dir = textDirection(text.value);
}

/** Replaces the input with an explanation while the user cannot post in an announcement room. */
function watchPostingRights(
  client: KodamaClient,
  roomId: string,
  onRoom: (room: Room) => void,
): void {
  let latest = 0;
  let postsFrom: PostsFrom | undefined;
  const refresh = async () => {
    const request = ++latest;
    // After a failure the input stays as it is. The server enforces the rule anyway.
    const room = await client.api.room(roomId).catch(() => undefined);
    if (room && request === latest) {
      onRoom(room);
      postsFrom = room.postsFrom;
      form.hidden = postsFrom === "admins" && room.role === "member";
      get("read-only").textContent = form.hidden ? t("widget.adminsOnly") : "";
    }
  };
  client.on("welcome", refresh);
  client.on("room", (change) => {
    if (change.roomId !== roomId) {
      return;
    }
    if (change.userId === client.userId) {
      void refresh();
    } else if (change.roomType && change.postsFrom !== postsFrom) {
      postsFrom = change.postsFrom;
      void refresh();
    }
  });
}

/** Rendering replaces all list items, so the focus is restored by ID. */
function focus(id: string | undefined): void {
  if (id) {
    document.getElementById(id)?.focus({ preventScroll: true });
  }
}

function itemContext(client: KodamaClient, { users }: Profiles, update: () => void): ItemContext {
  return {
    selfId: client.userId,
    users,
    ...responseHandlers(client.api.changes, (isStored) =>
      showNotice(isStored ? "" : t("widget.failed")),
    ),
    isCollapsed: ({ userId, seq }) => blocked.has(userId) && !revealed.has(seq),
    onShow: (message) => {
      revealed.add(message.seq);
      update();
      focus(actionsId(message));
    },
    onModerate: async (message, author) => {
      const confirmation = await moderate(client.api, message, author, blocked);
      if (confirmation) {
        showNotice(confirmation);
      }
      revealed.clear();
      update();
      focus(actionsId(message));
    },
    onEdit: ({ clientId, content }) => {
      text.value = [text.value, content].filter(Boolean).join("\n");
      updateDirection();
      client.discard(clientId);
      text.focus();
    },
  };
}

function render(timeline: Timeline, context: ItemContext): void {
  const { messages, pending, hasBefore, hasAfter } = timeline.get();
  earlier.hidden = !hasBefore;
  const focusedId = list.querySelector(":focus")?.id;
  list.replaceChildren(
    ...[...messages, ...(hasAfter ? [] : pending)].map((message) => messageItem(message, context)),
  );
  messages.forEach(({ seq }, at) => void list.children[at]?.setAttribute("data-seq", `${seq}`));
  focus(focusedId);
}

/** Keeps the text of the input while the user navigates within the host application. */
function keepDraft(key: string): void {
  text.value = readStorage(key, "sessionStorage") ?? "";
  updateDirection();
  addEventListener("pagehide", () => writeStorage(key, text.value || null, "sessionStorage"));
}

async function open(): Promise<void> {
  showNotice(t("widget.connecting"));
  const first = await requestToken();
  applyTheme(first.look);
  let initialToken: string | undefined = first.token;
  const session = await TokenSession.open({
    baseUrl: new URL("..", location.href).href.replace(/\/$/, ""),
    token: async () => {
      const token = initialToken ?? (await requestToken()).token;
      initialToken = undefined;
      if (!token) {
        throw new UnauthenticatedError("not signed in on the host page");
      }
      return token;
    },
  });
  const client = new KodamaClient({ session, head: true, isShown: attention.get });
  const { roomId } = first;
  client.focus([roomId]);
  const profiles = new Profiles(client.api);
  profiles.add(session.user ? [session.user] : []);
  const timeline = new TimelineCache(client, { fetchPage: profiles.fetchPage }).open(roomId);
  // The room also opens if the blocks cannot be loaded, as on a server of the previous release.
  const [room] = await Promise.all([
    client.api.room(roomId).catch(() => undefined), // Each connect fetches it again.
    loaded(timeline),
    loadBlocks(client).catch(() => undefined),
  ]);
  const marker = new ReadMarker(client, timeline, attention, (hasUnseen) => {
    markRead.hidden = !hasUnseen;
  });
  const lastSeq = () => timeline.get().messages.at(-1)?.seq ?? 0;
  /** The messages that arrived while the widget was closed or disconnected, until all are shown. */
  let missed = room?.unread ? { from: room.readSeq + 1, to: 0 } : undefined;
  client.on("welcome", ({ rooms }) => {
    const to = rooms.find((room) => room.roomId === roomId)?.lastSeq ?? 0;
    missed = to > lastSeq() ? { from: lastSeq() + 1, to } : undefined;
  });
  const update = (): void => {
    scroller.keepPosition(() => render(timeline, context), missed?.from);
    if (missed && missed.to <= lastSeq()) {
      missed = undefined;
    }
    marker.observe(scroller.items);
    void profiles.loadMissing(timeline.get().messages).then((isLoaded) => isLoaded && update());
  };
  const context = itemContext(client, profiles, update);
  timeline.subscribe(update);
  client.on("outbox", (entry) => {
    if (entry.state === "refused") {
      get("alert").textContent = describeRejection(entry);
    } else if (entry.state === "sent") {
      get("alert").textContent = "";
      showNotice("");
    }
  });
  client.connection.subscribe(() => {
    const { status } = client.connection.get();
    showNotice(status === "online" || status === "connecting" ? "" : t("widget.offline"));
  });
  earlier.onclick = () => void timeline.loadBefore();
  markRead.onclick = async () => {
    await timeline.loadNewest();
    marker.markAllRead();
    scroller.toEnd();
  };
  keepDraft(`kodama.widget.${client.userId}.${roomId}`);
  form.onsubmit = (event) => {
    event.preventDefault();
    if (text.value.trim() !== "") {
      client.send(roomId, text.value);
      text.value = "";
      updateDirection();
      scroller.toEnd();
    }
  };
  text.oninput = updateDirection;
  text.onkeydown = (event) => {
    // An Enter key that confirms IME composition must not send the message.
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229) {
      event.preventDefault();
      form.requestSubmit();
    }
  };
  if (room) {
    marker.set(room);
  }
  watchPostingRights(client, roomId, (current) => marker.set(current));
  client.start();
  showNotice("");
  text.disabled = false;
  send.disabled = false;
  update();
}

applyLanguage(LANGUAGE);
earlier.textContent = t("widget.earlier");
markRead.textContent = t("widget.markRead");
text.placeholder = t("widget.write");
text.setAttribute("aria-label", t("widget.write"));
send.textContent = t("widget.send");
open().catch((error: unknown) => {
  showNotice(error instanceof UnauthenticatedError ? t("widget.signedOut") : t("widget.missing"));
});
