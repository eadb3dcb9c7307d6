package io.kodama.feature.drafts;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A poll that may be incomplete. The rules for polls apply only when it is sent. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DraftPoll(
    @Nullable String question,
    @Nullable List<@Nullable String> options,
    @Nullable Boolean multiple,
    @Nullable Boolean anonymous) {
  private static final int MAX_OPTIONS = 100;

  void validate() {
    RequestFields.required(multiple, "poll.multiple");
    RequestFields.required(anonymous, "poll.anonymous");
    if (options == null || options.size() > MAX_OPTIONS || options.contains(null)) {
      throw ApiException.invalid(
          "poll.options must be a list of at most " + MAX_OPTIONS + " texts");
    }
  }
}
