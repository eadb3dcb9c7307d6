package io.kodama.platform.media;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentTypeTest {

  /** Bytes are written as Latin-1 characters. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "GIF89a | x.png | image/gif | true",
        "\u00ff\u00d8\u00ff\u00e0 | x | image/jpeg | true",
        "%PDF-1.7 | x.txt | application/pdf | true",
        "just words | notes.txt | text/plain | true",
        "just words | photo.png | text/plain | true",
        "a,b | list.csv | text/csv | false",
        "<html><body>x | page.txt | text/html | false",
        "<svg xmlns='http://www.w3.org/2000/svg'/> | drawing.svg | image/svg+xml | false",
        "\u0001\u0002\u0003\u0004 | photo.jpg | application/octet-stream | false",
        "OggS\u0000\u0002 | song.ogg | audio/ogg | true",
        "RIFF\u0001\u0001\u0001\u0001WAVE | song.wav | audio/wav | true"
      })
  void shouldDetectTypeFromContent(String bytes, String name, String type, boolean opens) {
    String found = ContentType.of(bytes.getBytes(StandardCharsets.ISO_8859_1), name);

    assertThat(found).isEqualTo(type);
    assertThat(ContentType.isSafeInline(found)).isEqualTo(opens);
  }
}
