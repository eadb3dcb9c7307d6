package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the text that was extracted from attached files. It checks no permissions. */
public interface FileTextSource {

  /** The message of a file whose text was stored. The numbers increase in commit order. */
  record NewText(long number, MessagePosition message) {}

  /** A passage of a file, counted from 0. */
  record PassageKey(FileId file, int number) {}

  /**
   * @param page counted from 1; null if the file has no pages
   */
  record PassageText(String text, @Nullable Integer page) {}

  /** Returns a signal that follows new texts. */
  ChangeSignal changes();

  /** Returns the highest number, or 0. */
  long lastNumber();

  /** Returns the texts after a number, in order. */
  List<NewText> listAfter(long number, int limit);

  /** Like {@link #listAfter}, but only for files that were uploaded within the last hour. */
  List<NewText> listRecentAfter(long number, int limit);

  /** Returns the numbers of the texts of those files that have one. */
  Map<FileId, Long> findNumbers(Collection<Attachment> files);

  /** Returns the passages of a file, or none. */
  List<String> read(FileId file);

  /** Omits the passages of files that are deleted, or blocked as infected. */
  Map<PassageKey, PassageText> readPassages(Collection<PassageKey> keys);
}
