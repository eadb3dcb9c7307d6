package io.kodama.feature.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The part of a draft that the server stores as JSON. Renaming a component needs a migration. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DraftBody(
    String content,
    @Nullable Long quoteSeq,
    boolean inRoom,
    boolean confirm,
    @Nullable DraftPoll poll) {
  static final DraftBody EMPTY = new DraftBody("", null, false, false, null);
}
