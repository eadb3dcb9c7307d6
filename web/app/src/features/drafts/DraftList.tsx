import { useDraftCount } from "./hooks";

/** The drafts of all rooms and threads. */
export default function DraftList() {
  return <p>{useDraftCount()}</p>;
}
