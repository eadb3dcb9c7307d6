import type { Answer, Look, Question } from "./protocol";

/**
 * Puts one room into a page, where this script stands:
 *
 *   <script src="https://chat.example.com/embed/widget.js" data-room="18236051738700" data-token="/chat-token"></script>
 *
 * `data-token` is an address of the page's own server that answers, to whoever is signed in there, a token of theirs
 * as text. The room is in a frame of the chat's server: neither page can reach into the other.
 */
const script = document.currentScript as HTMLScriptElement;
const server = new URL(script.src).origin;
const { room, token, accent, title } = script.dataset;

const frame = document.createElement("iframe");
frame.src = new URL("room.html", script.src).href;
frame.title = title ?? "Chat";
frame.className = "kodama-room";
frame.setAttribute("sandbox", "allow-scripts allow-same-origin allow-forms allow-popups");
frame.setAttribute("allow", "clipboard-write");
Object.assign(frame.style, { border: "0", width: "100%", height: "100%", minHeight: "20rem" });
script.after(frame);

function look(): Look {
  const around = getComputedStyle(frame.parentElement ?? document.body);
  return {
    color: around.color,
    background: background(frame.parentElement),
    font: around.fontFamily,
    accent: accent ?? "",
  };
}

/** What is seen behind the frame. */
function background(from: Element | null): string {
  for (let element = from; element; element = element.parentElement) {
    const { backgroundColor } = getComputedStyle(element);
    if (backgroundColor !== "transparent" && !/, 0\)$/.test(backgroundColor)) {
      return backgroundColor;
    }
  }
  return "white";
}

async function ask(): Promise<string | undefined> {
  const answer = await fetch(token ?? "", { headers: { Accept: "text/plain" } });
  return answer.ok ? (await answer.text()).trim() : undefined;
}

addEventListener("message", async ({ source, origin, data }: MessageEvent<Question>) => {
  if (source === frame.contentWindow && origin === server && data?.kodama === "token") {
    const given = await ask().catch(() => undefined);
    const answer: Answer = { kodama: "token", token: given, roomId: room ?? "", look: look() };
    frame.contentWindow?.postMessage(answer, server);
  }
});
