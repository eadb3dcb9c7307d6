/** Returns the key of a composer: a room, or a thread in it. */
export function draftKeyOf(roomId: string, rootSeq?: number): string {
  return rootSeq === undefined ? roomId : `${roomId}/${rootSeq}`;
}

/** Parses the draft key of a room, thread or edit. */
export function parseDraftKey(draftKey: string) {
  const [roomId = "", seq, kind] = draftKey.split("/");
  return { roomId, seq: seq === undefined ? undefined : Number(seq), isEdit: kind === "edit" };
}
