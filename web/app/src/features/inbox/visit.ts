import { useState } from "react";
import { type ReadingPosition, savedPosition } from "../../browser/readingPosition";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";

/** The layout of a list of cards. It outlives the page, so that Back can restore it. */
export interface Visit {
  /** Identifies the list in the history entry. */
  readonly name: string;
  /** The cards up to the last one that has been on screen, in order. */
  readonly seen: Set<string>;
  /** The measured heights of cards, in pixels. */
  readonly heights: Map<string, number>;
  position?: ReadingPosition | undefined;
}

const visitsOf = perChat(() => new Map<string, Visit>());

/** Resumes the last visit after Back, and otherwise starts a new one. */
export function useVisit(filter: string, hasPanel: boolean): Visit {
  const visits = visitsOf(useChat());
  return useState(() => {
    const name = `inbox ${filter}`;
    const saved = savedPosition(name);
    // An open panel stores its own position in the history entry.
    const last = saved || hasPanel ? visits.get(name) : undefined;
    const visit: Visit = last ?? { name, seen: new Set(), heights: new Map() };
    visit.position = saved ?? visit.position;
    visits.set(name, visit);
    return visit;
  })[0];
}
