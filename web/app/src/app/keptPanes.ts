const MAX_PANES = 5;

/** The IDs of the rooms that have a pane. */
export interface KeptPanes {
  /** In document order, which never changes: moving an element resets its layout and scroll position. */
  readonly mounted: readonly string[];
  /** The most recently used room first. */
  readonly byRecency: readonly string[];
}

export const NO_PANES: KeptPanes = { mounted: [], byRecency: [] };

/** Makes a room the most recent one after the shown room, and evicts the least recent one if necessary. */
export function keepPane(panes: KeptPanes, roomId: string, shownId = roomId): KeptPanes {
  const byRecency = [...new Set([shownId, roomId, ...panes.byRecency])].slice(0, MAX_PANES);
  const mounted = [...new Set([...panes.mounted, roomId])].filter((id) => byRecency.includes(id));
  return { mounted, byRecency };
}
