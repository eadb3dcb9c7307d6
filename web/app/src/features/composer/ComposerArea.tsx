import { type ComponentProps, Suspense } from "react";
import { useIsBlocked } from "../../chat/context";
import { lazyComponent } from "../../ui/lazy";
import { ArchivedNote } from "./ArchivedNote";
import { Composer } from "./Composer";

const BlockedNote = lazyComponent(() => import("../moderation/BlockedNote"));

/** The composer, or the reason why the user cannot write in this room. The draft stays stored. */
export function ComposerArea(props: ComponentProps<typeof Composer>) {
  const { archived, peer } = props.room;
  const isBlocked = useIsBlocked(peer?.userId);
  if (peer && isBlocked) {
    return (
      <Suspense>
        <BlockedNote userId={peer.userId} />
      </Suspense>
    );
  }
  return archived ? <ArchivedNote /> : <Composer {...props} />;
}
