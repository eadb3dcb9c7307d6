package io.kodama.feature.email;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.email.LetterStore.Receiver;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.platform.mail.Letter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordingTest {

  private static final String TO = "ann@office.example";
  private static final String URL = "https://chat.example/invite/code";
  private static final Instant EXPIRY =
      LocalDate.of(2026, 12, 6).atStartOfDay(ZoneId.systemDefault()).toInstant();

  @ParameterizedTest
  @CsvSource({
    "http://pay.invalid/now, ://",
    "http://pay.invalid/now, pay.invalid",
    "pay。invalid, pay。invalid",
    "boss@pay.invalid, boss@pay",
    "=?UTF-8?B?cGF5LmludmFsaWQ?=, =?"
  })
  void shouldDefuseLinksInNamesInHeadersAndBody(String name, String active) {
    for (Wording wording : Wording.values()) {
      List<Letter> emails =
          List.of(
              wording.invite(new Addressee(TO, name, EXPIRY), name, URL),
              wording.invite(new Addressee(TO, null, EXPIRY), name, URL),
              wording.reset(new Receiver("ann", name, TO), name, URL));
      for (Letter email : emails) {
        assertThat(email.text()).contains(URL);
        assertThat(List.of(email.from(), email.subject(), email.text().replace(URL, "")))
            .allSatisfy(
                text -> {
                  assertThat(text).doesNotContain(active);
                  assertThat(text.replace("\u200C", "")).contains(name);
                });
      }
    }
  }

  @Test
  void shouldWriteOrdinaryNamesAndDatesInEachLanguage() {
    Addressee to = new Addressee(TO, "Dr. Ann", EXPIRY);

    Letter english = Wording.EN.invite(to, "Morino", URL);

    assertThat(english.subject()).isEqualTo("Dr. Ann invites you to Morino");
    assertThat(english.text()).contains("until 6 December 2026.");
    assertThat(Wording.JA.invite(to, "Morino", URL).text()).contains("2026年12月6日まで");
  }
}
