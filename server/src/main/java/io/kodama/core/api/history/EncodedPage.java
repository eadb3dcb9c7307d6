package io.kodama.core.api.history;

import io.kodama.core.rest.EncodedJson;
import io.kodama.core.store.MessageSize;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.List;

/**
 * A history response that is ready to send.
 *
 * @param authors the distinct authors of its messages
 * @param personalized the messages with reactions, votes or confirmations. Their {@code mine} flags
 *     are the only part of the body that depends on the viewer.
 */
public record EncodedPage(EncodedJson body, List<UserId> authors, List<Message> personalized) {

  /** Includes the cache's key and node. */
  private static final int OVERHEAD_BYTES = 500;

  private static final int AUTHOR_BYTES = 28;

  /** Estimates the retained heap. As objects, a message takes up to twice the size of its JSON. */
  int sizeBytes() {
    return OVERHEAD_BYTES
        + body.bytes().length
        + AUTHOR_BYTES * authors.size()
        + 2 * personalized.stream().mapToInt(MessageSize::of).sum();
  }
}
