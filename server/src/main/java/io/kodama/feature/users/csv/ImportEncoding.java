package io.kodama.feature.users.csv;

import io.kodama.core.rest.ApiException;
import io.kodama.platform.runtime.StrictText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The character encodings of imported text files. None is ever guessed, because a short file is
 * often valid in both CP932 and CP1252.
 */
public enum ImportEncoding {
  UTF_8(StandardCharsets.UTF_8),
  UTF_16LE(StandardCharsets.UTF_16LE),
  UTF_16BE(StandardCharsets.UTF_16BE),
  /** Used by Excel and other programs in Japan: Shift_JIS with extensions such as ①, 髙 and 﨑. */
  CP932(Charset.forName("windows-31j")),
  /** Used by Excel and other programs in western Europe. */
  CP1252(Charset.forName("windows-1252"));

  /** The values of the option, for messages. */
  public static final String NAMES = "utf_8, utf_16le, utf_16be, cp932 or cp1252";

  /** Continues the message of {@link StrictText} about an invalid line. */
  public static final String ADVICE =
      ", or set the option \"encoding\" to cp932 (Shift_JIS, as Japanese Excel saves it)"
          + " or cp1252 (Windows-1252).";

  private final Charset charset;

  ImportEncoding(Charset charset) {
    this.charset = charset;
  }

  /** Returns the encoding that a byte order mark states, else the chosen one, else UTF-8. */
  public static ImportEncoding of(byte[] start, @Nullable ImportEncoding chosen) {
    Charset charset =
        StrictText.charsetOf(start, Objects.requireNonNullElse(chosen, UTF_8).charset);
    return Arrays.stream(values())
        .filter(encoding -> encoding.charset.equals(charset))
        .findFirst()
        .orElse(UTF_8);
  }

  public static Optional<ImportEncoding> named(String wireName) {
    return Arrays.stream(values())
        .filter(encoding -> encoding.wireName().equals(wireName))
        .findFirst();
  }

  /** Parses the optional {@code encoding} parameter of a request. */
  public static @Nullable ImportEncoding ofParameter(@Nullable String name) {
    return name == null
        ? null
        : named(name).orElseThrow(() -> ApiException.invalid("encoding must be " + NAMES));
  }

  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Charset charset() {
    return charset;
  }
}
