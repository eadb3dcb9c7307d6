package io.kodama.client.frame;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The properties of a {@link Post}. The record is not public, so that it can gain components. */
record PostState(
    Message message,
    long rev,
    @Nullable Instant editedAt,
    @Nullable Instant pinnedAt,
    List<Reaction> reactions,
    @Nullable Long quoteSeq,
    @Nullable Long threadSeq,
    boolean inRoom,
    boolean quiet,
    @Nullable Replies replies,
    List<Mention> mentions,
    List<GroupMention> groupMentions,
    List<Attachment> files,
    List<Button> buttons,
    List<Block> blocks,
    @Nullable Poll poll,
    @Nullable Confirmations confirmations,
    @Nullable AssignedRequest request,
    @Nullable Note note,
    @Nullable Forwarded forwarded,
    List<LinkPreview> links,
    @Nullable CallSummary call,
    boolean streaming,
    boolean interrupted) {}
