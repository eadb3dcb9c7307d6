import { readStorage, usePrefersRichText, whenIdle, writeStorage } from "@kodama/ui/browser";
import { type ComponentType, useEffect, useState } from "react";
import { create } from "zustand";
import { loadParser } from "../../markdown/parse";
import type { RichFieldProps } from "./rich/RichField";

const TOOLBAR_KEY = "kodama.toolbar";
/** The pause in typing after which the editor may replace the text area. */
const PAUSE_MS = 500;
/** ProseMirror's time for a key press grows with the square of the lines. */
const MAX_LINES = 400;

interface Mode {
  /** Undefined until the user toggles the toolbar on this page. */
  readonly hasToolbar?: boolean;
  readonly editor?: ComponentType<RichFieldProps>;
  readonly hasFailed?: boolean;
}

const useMode = create<Mode>(() => ({}));

/** Whether inputs show the formatting toolbar, and a function that toggles it. */
export function useToolbar(): readonly [boolean, () => void] {
  const prefersRichText = usePrefersRichText();
  const isShown =
    useMode(({ hasToolbar }) => hasToolbar) ??
    (prefersRichText && readStorage(TOOLBAR_KEY) !== null);
  const toggle = () => {
    useMode.setState({ hasToolbar: !isShown });
    writeStorage(TOOLBAR_KEY, isShown ? null : "1");
  };
  return [isShown, toggle];
}

/** Loads the editor. After a failure, the next input that opens or gets the focus tries again. */
export async function loadEditor(): Promise<void> {
  try {
    const [loaded] = await Promise.all([import("./rich/RichField"), loadParser()]);
    useMode.setState({ editor: loaded.default, hasFailed: false });
  } catch {
    useMode.setState({ hasFailed: true });
  }
}

/**
 * Returns the editor if an input is to use it, and loads it when the page is idle. The toolbar needs it
 * even if the user prefers plain text, or a note opens with too many lines. The field is never
 * exchanged while the user types in it.
 */
export function useEditor(note: string) {
  const [hasToolbar] = useToolbar();
  const [isTooLong] = useState(() => note.split("\n").length > MAX_LINES);
  const isWanted = (usePrefersRichText() && !isTooLong) || hasToolbar;
  const loaded = useMode(({ editor }) => editor);
  const hasFailed = useMode((mode) => mode.hasFailed);
  const wanted = isWanted ? loaded : undefined;
  const [Editor, setEditor] = useState(() => wanted);
  const [activity, setActivity] = useState<"composing" | { readonly pauseMs: number }>();
  if (Editor !== wanted && activity === undefined) {
    setEditor(() => wanted);
  }
  useEffect(() => (isWanted && !loaded ? whenIdle(loadEditor) : undefined), [isWanted, loaded]);
  useEffect(() => {
    const timer =
      typeof activity === "object" ? setTimeout(setActivity, activity.pauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [activity]);
  return {
    Editor,
    isPending: isWanted && !Editor && !hasFailed,
    /** Reports a key or a step of an input method. */
    onTyping: (isComposing: boolean) => {
      if (isWanted && !Editor) {
        setActivity(isComposing ? "composing" : { pauseMs: PAUSE_MS });
      }
    },
    onFocus: () => isWanted && hasFailed && void loadEditor(),
  };
}
