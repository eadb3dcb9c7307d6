import {
  KodamaClient,
  type PostsFrom,
  pageAttention,
  type Timeline,
  TimelineCache,
  TokenSession,
  UnauthenticatedError,
} from "@kodama/client";
import { applyLanguage } from "../../app/src/i18n/languages";
import { actionsId, describeRejection, type ItemContext, messageItem } from "./message-item";
import { moderate } from "./moderation-dialog";
import { Profiles } from "./profiles";
import type { Theme, TokenRequest, TokenResponse } from "./protocol";
import { responseHandlers } from "./responses";
import { LANGUAGE, t } from "./texts";

const get = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const scroller = get("conversation");
const list = get("messages");
const earlier = get<HTMLButtonElement>("earlier");
const notice = get("notice");
const form = get<HTMLFormElement>("form");
const text = get<HTMLTextAreaElement>("text");
const send = get<HTMLButtonElement>("send");

/** Within this distance of the bottom, the list scrolls to show new messages. */
const NEAR_END_PX = 40;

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

/** Replaces the input with an explanation while the user cannot post in an announcement room. */
function watchPostingRights(client: KodamaClient, roomId: string): void {
  let latest = 0;
  let postsFrom: PostsFrom | undefined;
  const refresh = async () => {
    const request = ++latest;
    // After a failure the input stays as it is. The server enforces the rule anyway.
    const room = await client.api.room(roomId).catch(() => undefined);
    if (room && request === latest) {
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
      client.discard(clientId);
      text.focus();
    },
  };
}

function render(client: KodamaClient, timeline: Timeline, context: ItemContext): void {
  const { messages, pending, hasBefore, hasAfter } = timeline.get();
  const wasAtEnd = isAtEnd();
  const fromEnd = scroller.scrollHeight - scroller.scrollTop;
  earlier.hidden = !hasBefore;
  const focusedId = list.querySelector(":focus")?.id;
  list.replaceChildren(
    ...[...messages, ...(hasAfter ? [] : pending)].map((message) => messageItem(message, context)),
  );
  focus(focusedId);
  scroller.scrollTop = wasAtEnd ? scroller.scrollHeight : scroller.scrollHeight - fromEnd;
  markRead(client, timeline);
}

function isAtEnd(): boolean {
  return scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight < NEAR_END_PX;
}

function markRead(client: KodamaClient, timeline: Timeline): void {
  const last = timeline.get().messages.at(-1);
  if (last && isAtEnd() && attention.get()) {
    client.read(last.roomId, last.seq);
  }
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
  await Promise.all([loaded(timeline), loadBlocks(client).catch(() => undefined)]);
  const update = (): void => {
    render(client, timeline, context);
    void profiles.loadMissing(timeline.get().messages).then((isLoaded) => isLoaded && update());
  };
  const context = itemContext(client, profiles, update);
  timeline.subscribe(update);
  attention.subscribe(() => markRead(client, timeline));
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
  form.onsubmit = (event) => {
    event.preventDefault();
    if (text.value.trim() !== "") {
      client.send(roomId, text.value);
      text.value = "";
      scroller.scrollTop = scroller.scrollHeight;
    }
  };
  text.onkeydown = (event) => {
    // An Enter key that confirms IME composition must not send the message.
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229) {
      event.preventDefault();
      form.requestSubmit();
    }
  };
  watchPostingRights(client, roomId);
  client.start();
  showNotice("");
  text.disabled = false;
  send.disabled = false;
  update();
}

applyLanguage(LANGUAGE);
earlier.textContent = t("widget.earlier");
text.placeholder = t("widget.write");
text.setAttribute("aria-label", t("widget.write"));
send.textContent = t("widget.send");
open().catch((error: unknown) => {
  showNotice(error instanceof UnauthenticatedError ? t("widget.signedOut") : t("widget.missing"));
});
