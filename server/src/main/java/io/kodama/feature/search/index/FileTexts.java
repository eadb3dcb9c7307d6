package io.kodama.feature.search.index;

import io.kodama.model.FileId;
import io.kodama.model.Message;
import java.util.List;
import java.util.Map;

/** Loads the text of files, one message at a time, because each text can be large. */
public interface FileTexts {

  /** Returns the passages of those of a message's files that have a text. */
  Map<FileId, List<String>> of(Message message);
}
