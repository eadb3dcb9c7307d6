import { isTooLong, parseQuery } from "./queryParser";
import { RoomResults, type RoomSlot } from "./RoomResults";

/** The switcher's matches by name. A query with a filter is only for the message search. */
export default function SwitcherResults({
  query,
  Room,
}: {
  readonly query: string;
  readonly Room: RoomSlot;
}) {
  const isName =
    query !== "" && !isTooLong(query) && !parseQuery(query).some(({ filter }) => filter);
  return isName && <RoomResults query={query} Room={Room} how="push" />;
}
