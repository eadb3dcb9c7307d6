import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { REVISIT } from "../../../browser/router";
import type { Row } from "../rows";
import type { Standing } from "./useVirtualRows";

/** A message that somebody wants to see; another object each time. */
export interface Wanted {
  readonly seq: number;
}

/** Frames until a row that the list went to is on the page. */
const PATIENCE = 30;
const SHINE_MS = 2_500;
const SHINE = "color-mix(in oklab, var(--moss) 18%, transparent)";

/** The message to go to: the one in the address whenever that is opened, or one that is set. */
export function useWanted(seq: number | undefined) {
  const [wanted, setWanted] = useState<Wanted | null>(seq === undefined ? null : { seq });
  const [asked, setAsked] = useState(seq);
  if (asked !== seq) {
    setAsked(seq);
    setWanted(seq === undefined ? wanted : { seq });
  }
  useEffect(() => {
    const again = () => seq !== undefined && setWanted({ seq });
    addEventListener(REVISIT, again);
    return () => removeEventListener(REVISIT, again);
  }, [seq]);
  return [wanted, setWanted] as const;
}

export function keyOf(wanted: Wanted | null, rows: readonly Row[]): string | undefined {
  return wanted === null
    ? undefined
    : rows.find((row) => row.kind === "bubble" && row.bubble.seq === wanted.seq)?.key;
}

/** Goes to a message that is wanted, which may have to be loaded first. */
export function useGoing(
  wanted: Wanted | null,
  /** Null until they are loaded. */
  rows: readonly Row[] | null,
  { keeper, list }: Standing,
  onLoadAround: (seq: number) => Promise<void>,
): void {
  const [loaded, setLoaded] = useState<Wanted | null>(null);
  const [reached, setReached] = useState<Wanted | null>(null);
  const frame = useRef(0);
  const key = keyOf(wanted, rows ?? []);
  useEffect(() => {
    if (wanted && key === undefined && rows && wanted !== loaded && wanted !== reached) {
      setLoaded(wanted);
      void onLoadAround(wanted.seq);
    }
  }, [wanted, key, rows, loaded, reached, onLoadAround]);
  useLayoutEffect(() => {
    const now = list();
    if (wanted && key !== undefined && wanted !== reached && now) {
      setReached(wanted);
      keeper.toRow(key, now);
      cancelAnimationFrame(frame.current);
      frame.current = requestAnimationFrame(() => show(wanted.seq, PATIENCE, frame));
    }
  }, [wanted, key, reached, keeper, list]);
  useEffect(() => () => cancelAnimationFrame(frame.current), []);
}

/** Gives a message the focus, so that its keys work and it is read out, and for a moment a colour. */
export function shine(message: HTMLElement): void {
  message.focus({ preventScroll: true });
  const [from, to] = [{ backgroundColor: SHINE }, { backgroundColor: "transparent" }];
  message.animate?.([from, { ...from, offset: 0.6 }, to], SHINE_MS);
}

function show(seq: number, patience: number, frame: { current: number }): void {
  const message = document.querySelector<HTMLElement>(`#main [role=log] [data-seq="${seq}"]`);
  if (message) {
    shine(message);
  } else if (patience > 0) {
    frame.current = requestAnimationFrame(() => show(seq, patience - 1, frame));
  }
}
