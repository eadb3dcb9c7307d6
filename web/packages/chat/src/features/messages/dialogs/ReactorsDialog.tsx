import type { Message, ReactorPage } from "@kodama/client";
import { Button, Dialog, DialogBody, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { useChat } from "../../../chat/context";
import { useUsers } from "../../../chat/store/useUsers";
import { EmojiGlyph } from "../../emoji/EmojiGlyph";
import { reactionName } from "../Reactions";
import { UserItem } from "./UserItem";

type ReactionGroup = ReactorPage["reactions"][number] & { readonly cursor?: string | undefined };

/** Lists all users who reacted to a message, grouped by reaction. */
export default function ReactorsDialog({
  message: { roomId, seq },
  onClose,
}: {
  readonly message: Message;
  readonly onClose: () => void;
}) {
  const t = useT();
  const { changes } = useChat().client.api;
  const loaded = useLoad<readonly ReactionGroup[]>(
    async (signal) => (await changes.reactions(roomId, seq, {}, { signal })).reactions,
    [changes, roomId, seq],
  );
  const reactions = loaded.value;
  const { run, isBusy, error } = useAction();
  const loadMore = ({ reaction, cursor }: ReactionGroup) =>
    run(async () => {
      const page = await changes.reactions(roomId, seq, { reaction, cursor, limit: 200 });
      const [more] = page.reactions;
      loaded.update((known) =>
        known.map((reacted) =>
          more && reacted.reaction === reaction
            ? {
                ...more,
                userIds:
                  cursor === undefined ? more.userIds : [...reacted.userIds, ...more.userIds],
                cursor: page.nextCursor,
              }
            : reacted,
        ),
      );
    }, reaction);
  return (
    <Dialog open onClose={onClose} title={t("message.reactors")}>
      <DialogBody isText>
        {error !== null && <ErrorNotice>{error}</ErrorNotice>}
        <LoadStatus of={loaded} />
        {reactions?.length === 0 && (
          <p className="pb-3 text-ink-soft">{t("message.reactors.none")}</p>
        )}
        {(reactions ?? []).map((reacted) => (
          <Reactors
            key={reacted.reaction}
            of={reacted}
            busy={isBusy(reacted.reaction)}
            onMore={() => void loadMore(reacted)}
          />
        ))}
      </DialogBody>
    </Dialog>
  );
}

function Reactors({
  of,
  busy,
  onMore,
}: {
  readonly of: ReactionGroup;
  readonly busy: boolean;
  readonly onMore: () => void;
}) {
  const t = useT();
  const users = useUsers(of.userIds);
  const name = reactionName(of.reaction, t);
  return (
    <section aria-label={name} className="pb-4">
      <h3 className="flex items-baseline gap-2 pb-1 font-semibold">
        <span translate={name === of.reaction ? "no" : undefined}>
          <EmojiGlyph glyph={of.reaction} name={name} />
        </span>
        <span className="tabular text-fine text-ink-faint">{of.count}</span>
      </h3>
      <ul>
        {users.map((user) => (
          <UserItem key={user.userId} user={user} />
        ))}
      </ul>
      {of.count > users.length && (
        <Button size="small" busy={busy} onClick={onMore}>
          {t("app.more")}
        </Button>
      )}
    </section>
  );
}
