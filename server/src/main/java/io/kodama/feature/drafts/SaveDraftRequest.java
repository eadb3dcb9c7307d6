package io.kodama.feature.drafts;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code PUT /drafts}. The body size limits its texts. */
public record SaveDraftRequest(
    @Nullable String roomId,
    @Nullable Long threadSeq,
    @Nullable Long rev,
    @Nullable String content,
    @Nullable Long quoteSeq,
    @Nullable Boolean inRoom,
    @Nullable Boolean confirm,
    @Nullable DraftPoll poll,
    @Nullable List<@Nullable String> fileIds,
    @Nullable String deviceId,
    @Nullable Long writeSeq) {

  /** More than a message can have, so that the drafts of two devices can be merged. */
  private static final int MAX_FILES = 20;

  DraftStore.Write validate() {
    if ((threadSeq != null && threadSeq < 1) || (quoteSeq != null && quoteSeq < 1)) {
      throw ApiException.invalid("thread_seq and quote_seq must be positive");
    }
    if ((deviceId == null) != (writeSeq == null)) {
      throw ApiException.invalid("device_id and write_seq must be sent together");
    }
    if (fileIds != null && fileIds.size() > MAX_FILES) {
      throw ApiException.invalid("file_ids must have at most " + MAX_FILES + " items");
    }
    if (poll != null) {
      poll.validate();
    }
    return new DraftStore.Write(
        RequestFields.room(RequestFields.required(roomId, "room_id"), "room_id"),
        threadSeq == null ? 0 : threadSeq,
        RequestFields.seq(rev, "rev"),
        new DraftBody(
            RequestFields.required(content, "content"),
            quoteSeq,
            Boolean.TRUE.equals(inRoom),
            Boolean.TRUE.equals(confirm),
            poll),
        RequestFields.files(fileIds),
        deviceId == null
            ? null
            : new DraftStore.WriteId(
                RequestFields.device(deviceId).value(), RequestFields.seq(writeSeq, "write_seq")));
  }
}
