package io.kodama.core.uploads;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import io.kodama.platform.media.ContentType;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Recognizes content that fits its file name although its signature suggests another type. A text
 * can start like an email, a web page or even a program ("MZ,Mozambique"). Thread-safe and
 * blocking.
 */
final class TypeFamilies {

  /** A control character that no text or terminal log has, or the start of a script or PDF. */
  private static final Pattern NOT_TEXT =
      Pattern.compile("[\\x00-\\x06\\x10-\\x19]|\\A(?:#! ?/|(?i:@echo off)|%PDF-)");

  // The Compound File Binary format, which encrypted Office documents share with Windows Installer.
  private static final byte[] COMPOUND_FILE = HexFormat.of().parseHex("d0cf11e0a1b11ae1");
  private static final byte[] ENCRYPTED_PACKAGE = "EncryptedPackage\0".getBytes(UTF_16LE);
  private static final int ENTRY_BYTES = 128;
  private static final int CLASS_ID_OFFSET = 80;

  /** The class IDs of installers, patches and transforms, without the first byte, which differs. */
  private static final byte[] INSTALLER = HexFormat.of().parseHex("100c0000000000c000000000000046");

  private TypeFamilies() {}

  /** Returns whether the content is in the family of types that the name's extension claims. */
  static boolean fitsName(String name, Path content) throws IOException {
    String claimed = ContentType.ofExtension(name);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(content))) {
      if (ContentType.isOfficeOpenXml(claimed)) {
        return isEncryptedDocument(in);
      }
      return (ContentType.isText(claimed) || claimed.equals(AllowedTypes.UNKNOWN))
          && isText(in.readNBytes(ContentType.SNIFF_LENGTH));
    }
  }

  private static boolean isText(byte[] head) {
    String bytes = new String(head, ISO_8859_1);
    boolean isUtf16 = bytes.startsWith("\u00FF\u00FE") || bytes.startsWith("\u00FE\u00FF");
    return !NOT_TEXT.matcher(isUtf16 ? new String(head, UTF_16) : bytes).find();
  }

  /** Directory entries are aligned, but can be anywhere in the file. */
  private static boolean isEncryptedDocument(InputStream in) throws IOException {
    byte[] entry = new byte[ENTRY_BYTES];
    if (in.readNBytes(entry, 0, ENTRY_BYTES) < ENTRY_BYTES || !hasAt(entry, 0, COMPOUND_FILE)) {
      return false;
    }
    boolean isEncrypted = false;
    while (in.readNBytes(entry, 0, ENTRY_BYTES) == ENTRY_BYTES) {
      if (hasAt(entry, CLASS_ID_OFFSET + 1, INSTALLER)) {
        return false;
      }
      isEncrypted |= hasAt(entry, 0, ENCRYPTED_PACKAGE);
    }
    return isEncrypted;
  }

  private static boolean hasAt(byte[] entry, int at, byte[] expected) {
    return Arrays.equals(entry, at, at + expected.length, expected, 0, expected.length);
  }
}
