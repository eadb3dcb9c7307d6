package io.kodama.feature.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.model.Attachment;
import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The draft of a room or thread. If there is none, it is empty and {@code rev} is 0. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record UserDraft(
    RoomId roomId,
    @Nullable Long threadSeq,
    long rev,
    @JsonUnwrapped DraftBody body,
    List<Attachment> files) {}
