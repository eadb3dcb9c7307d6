/** A page that has not shown the label by then does not have it, as for a setting that is switched off. */
const TIMEOUT_MS = 10_000;

const CONTROL =
  ":is(input, select, textarea, button, a[href]):not(:disabled, [type=hidden], [type=file], [aria-hidden=true], [role=radio][aria-checked=false])";

/** Waits for a label in the open dialog or on a page. Gives up when the user presses a key or clicks. */
function findLabel(path: string, text: string, within: string): Promise<HTMLElement | undefined> {
  const timeout = new AbortController();
  const { signal } = timeout;
  const timer = setTimeout(() => timeout.abort(), TIMEOUT_MS);
  for (const type of ["keydown", "pointerdown"]) {
    addEventListener(type, () => timeout.abort(), { capture: true, signal });
  }
  return new Promise((resolve) => {
    const look = () => {
      const elements =
        location.pathname === path ? document.querySelectorAll<HTMLElement>(within) : [];
      const label = [...elements].find(
        (element) => element.childElementCount === 0 && element.textContent === text,
      );
      if (label || signal.aborted) {
        clearTimeout(timer);
        resolve(signal.aborted ? undefined : label);
        timeout.abort();
      } else {
        requestAnimationFrame(look);
      }
    };
    requestAnimationFrame(look);
  });
}

/** Returns the control that a label names, or the first one after it. */
function controlOf(label: HTMLElement): HTMLElement | undefined {
  const own = label.closest("label")?.control ?? label.closest<HTMLElement>(CONTROL);
  const row = label.closest("[data-setting], fieldset, section") ?? label.parentElement;
  return own ?? row?.querySelector<HTMLElement>(CONTROL) ?? undefined;
}

/** Scrolls to a label and focuses its control. */
async function show(label: HTMLElement): Promise<void> {
  // The page or the dialog sets its initial focus first.
  await new Promise(requestAnimationFrame);
  const details = label.closest("details");
  if (details) {
    details.open = true;
  }
  controlOf(label)?.focus({ preventScroll: true });
  label.scrollIntoView({ block: "center" });
  label.dataset["revealed"] = "";
  label.addEventListener("animationend", () => delete label.dataset["revealed"], { once: true });
}

/** Shows the setting with a label, once the page at `path` has loaded. */
export async function revealSetting(path: string, label: string): Promise<void> {
  const element = await findLabel(path, label, "#main :not(nav *, h1, option, .sr-only)");
  if (element) {
    await show(element);
  }
}

/** Opens a dialog with its button on the page at `path`, and shows the setting with a label in it. */
export async function revealInDialog(path: string, button: string, label?: string): Promise<void> {
  const opener = (await findLabel(path, button, "#main :is(button, button *)"))?.closest("button");
  await new Promise(requestAnimationFrame);
  opener?.focus();
  opener?.click();
  const element = opener && label && (await findLabel(path, label, "[role=dialog] :not(header *)"));
  if (element) {
    await show(element);
  }
}
