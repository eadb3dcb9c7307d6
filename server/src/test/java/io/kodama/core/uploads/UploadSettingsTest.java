package io.kodama.core.uploads;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.platform.media.ContentType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UploadSettingsTest {

  private static final Map<String, byte[]> CONTENTS =
      Map.of(
          "pdf", "%PDF-1.7\n".getBytes(UTF_8),
          "png", HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452"),
          "zip", HexFormat.of().parseHex("504b030414000000"),
          "exe", HexFormat.of().parseHex("4d5a90000300000004000000ffff0000"),
          "webm-audio", HexFormat.of().parseHex("1a45dfa3874282847765626d1654ae6b85ae83838102"),
          "webm-video", HexFormat.of().parseHex("1a45dfa3874282847765626d1654ae6b85ae83838101"),
          "html", "<!DOCTYPE html><html>".getBytes(UTF_8),
          "text", "a,b\n".getBytes(UTF_8),
          "shift-jis", "花見の予定".getBytes(Charset.forName("Shift_JIS")),
          "empty", new byte[0]);

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ''              | a.exe     | exe       | true
      PDF             | A.Pdf     | pdf       | true
      application/pdf | a.pdf     | pdf       | true
      image/*         | a.JPG     | png       | true
      .jpg, *.png     | a.jpg     | png       | true
      docx            | a.docx    | zip       | true
      csv             | a.csv     | text      | true
      txt             | a.txt     | shift-jis | true
      txt             | a.txt     | empty     | true
      ourown          | a.ourown  | text      | true
      ourown          | a.ourown  | exe       | false
      pdf             | a.pdf     | exe       | false
      pdf             | a.pdf     | zip       | false
      pdf             | a.pdf.exe | pdf       | false
      pdf             | pdf       | pdf       | false
      docx            | a.docx    | exe       | false
      txt             | a.txt     | html      | true
      txt             | a.txt     | exe       | false
      txt             | a.bat     | text      | false
      image/*         | a.exe     | png       | false
      image/*         | a.png     | html      | false
      ourown, png     | a.png     | empty     | false
      audio/*         | a.weba    | webm-audio | true
      weba            | a.weba    | webm-audio | true
      video/webm      | a.webm    | webm-audio | true
      audio/*         | a.weba    | webm-video | false
      image/*         | a.weba    | webm-audio | false
      """)
  void shouldRequireAnAllowedNameAndContent(
      String setting, String name, String content, boolean expected) throws IOException {
    assertThat(allows(setting, name, CONTENTS.get(content))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Date: 4 May 2026\r\nSubject: Budget\r\n",
        "502: <html><head>",
        "<?xml version=\"1.0\"?><a/>",
        "BEGIN:VCARD\n",
        "MZ,Mozambique\n",
        "ID3;Name\n",
        "P1\nP2\n",
        "Expected %PDF-1.7"
      })
  void shouldAllowAnyTextUnderATextExtension(String start) throws IOException {
    for (String charset : List.of("UTF-8", "Shift_JIS", "UTF-16", "x-UTF-16LE-BOM")) {
      for (String extension : List.of("txt", "csv", "log", "md", "json", "ourown")) {
        assertThat(
                allows(
                    extension, "a." + extension, (start + "予算").getBytes(Charset.forName(charset))))
            .as("%s in %s", extension, charset)
            .isTrue();
      }
    }
    assertThat(allows("xlsx", "a.xlsx", start.getBytes(UTF_8))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"#!/bin/sh\nls\n", "@echo off\r\ndir\r\n", "\177ELF\2\1\1\0"})
  void shouldRejectProgramsUnderATextExtension(String program) throws IOException {
    assertThat(allows("txt", "a.txt", program.getBytes(UTF_8))).isFalse();
  }

  @Test
  void shouldAllowOnlyEncryptedCompoundFilesUnderAnOfficeExtension() throws IOException {
    int directory = 2 * ContentType.SNIFF_LENGTH;
    ByteBuffer file =
        ByteBuffer.allocate(directory + 512).put(HexFormat.of().parseHex("d0cf11e0a1b11ae1"));
    assertThat(allows("xlsx", "a.xlsx", file.array())).isFalse();

    file.put(directory + 128, "EncryptedPackage".getBytes(UTF_16LE));
    for (String extension : List.of("docx", "xlsx", "xlsm", "pptx")) {
      assertThat(allows(extension, "a." + extension, file.array())).as(extension).isTrue();
    }
    assertThat(allows("xlsx, txt", "a.txt", file.array())).isFalse();

    file.put(directory + 80, HexFormat.of().parseHex("84100c0000000000c000000000000046"));
    assertThat(allows("xlsx", "a.xlsx", file.array())).as("an installer").isFalse();
  }

  private boolean allows(String setting, String name, byte[] content) throws IOException {
    AllowedTypes types = AllowedTypes.parse(setting);
    Path file = Files.write(folder.resolve("upload"), content);
    return types.allowsName(name) && types.allowsContent(name, ContentType.of(file, name), file);
  }

  @Test
  void shouldParseOrRejectAnyText() {
    List<String> tokens = List.of("pdf", ".", "*", "/", ",", " ", ":", "3310", "[::1]", "\0", "%");
    Fuzz.forEachSeed(
        random -> {
          String text = Fuzz.randomText(random, tokens, 5);
          ifValid(() -> AllowedTypes.parse(text))
              .ifPresent(
                  types ->
                      assertThat(AllowedTypes.parse(String.join(",", types.entries())))
                          .isEqualTo(types));
          ifValid(() -> ClamdAddress.parse(text))
              .ifPresent(
                  address -> assertThat(ClamdAddress.parse(address.toString())).isEqualTo(address));
          assertThat(AllowedTypes.parse("image/*").allowsName(text)).isFalse();
        });
  }

  @Test
  void shouldTreatOnlyOneReplyAsClean() {
    ClamdClient client = new ClamdClient(ClamdAddress.parse("/unused"), 1, Duration.ZERO);
    Fuzz.forEachSeed(
        random -> {
          String reply =
              Fuzz.randomText(random, List.of("stream: ", "OK", " FOUND", " ERROR", "\n"), 4);
          assertThat(client.parse(reply) instanceof ScanResult.Clean)
              .isEqualTo(reply.equals("stream: OK"));
        });
  }

  private static <T> Optional<T> ifValid(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
