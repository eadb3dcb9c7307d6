package io.kodama.feature.search.index;

import io.kodama.model.FileId;
import io.kodama.model.Message;

/**
 * One version of the text of a message's file.
 *
 * @param index into {@link Message#allFiles}, which never changes
 * @param version changes whenever the text does
 */
public record IndexedFile(Message message, int index, long version) {

  public FileId fileId() {
    return message.allFiles().get(index).fileId();
  }
}
