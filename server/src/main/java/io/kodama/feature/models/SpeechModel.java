package io.kodama.feature.models;

import java.io.InputStream;
import java.util.function.Supplier;

/** A speech recognition model. Thread-safe. */
public interface SpeechModel {

  /**
   * Returns the spoken text, which may be empty. Blocks for up to minutes, so call it only in the
   * work of {@link ModelResults#get}.
   *
   * @param fileName only its extension is sent, by which hosted services recognize the format
   * @param size in bytes
   * @param content may be called more than once; each stream is closed
   * @throws ModelException if there is no transcript
   */
  String transcribe(String fileName, String contentType, long size, Supplier<InputStream> content);
}
