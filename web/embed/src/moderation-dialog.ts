import type { KodamaApi, Message } from "@kodama/client";
import { element } from "./dom";
import { texts } from "./texts";

/**
 * Opens the dialog that reports a message, or blocks or unblocks its author, and updates `blocked`.
 * Resolves when it closes, to the text of a confirmation or to an empty string.
 */
export function moderate(
  { moderation }: KodamaApi,
  { roomId, seq, userId }: Message,
  author: string,
  blocked: Set<string>,
): Promise<string> {
  const isBlocked = blocked.has(userId);
  const reason = element("textarea", { required: true, maxLength: 1_000, dir: "auto" });
  const error = element("p", { role: "alert" });
  const block = element("button", {}, isBlocked ? texts.unblock : texts.block);
  const close = element("button", { onclick: (): void => dialog.close() }, texts.close);
  const form = element(
    "form",
    {},
    element("label", {}, texts.reason, reason),
    element("button", {}, texts.report),
  );
  const dialog = element(
    "dialog",
    { ariaLabel: `${texts.actions}: ${author}` },
    element("h2", { dir: "auto" }, author),
    form,
    error,
    element("small", {}, texts.blockHint),
    element("footer", {}, block, close),
  );

  const finish = (request: Promise<unknown>, confirmation = "") => {
    error.textContent = "";
    request.then(
      () => dialog.close(confirmation),
      () => error.replaceChildren(texts.failed),
    );
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    reason.value = reason.value.trim();
    if (form.reportValidity()) {
      finish(moderation.report(roomId, seq, reason.value), texts.reported);
    }
  };
  block.onclick = () =>
    finish(
      isBlocked
        ? moderation.unblock(userId).then(() => blocked.delete(userId))
        : moderation.block(userId).then(() => blocked.add(userId)),
    );

  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue);
    };
  });
}
