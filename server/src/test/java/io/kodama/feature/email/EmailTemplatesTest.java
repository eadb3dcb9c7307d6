package io.kodama.feature.email;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.user.UserStore.User;
import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.feature.invitations.InvitedAccount;
import io.kodama.model.UserId;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.mail.Email;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmailTemplatesTest {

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
    for (EmailTemplates templates : Languages.ALL.stream().map(EmailTemplates::new).toList()) {
      List<Email> emails =
          List.of(
              templates.invite(new Addressee(TO, name, EXPIRY), null, name, URL),
              templates.invite(new Addressee(TO, name, EXPIRY), ACCOUNT, name, URL),
              templates.invite(new Addressee(TO, null, EXPIRY), null, name, URL),
              templates.reset(new Recipient("ann", name, TO), name, URL));
      for (Email email : emails) {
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

  private static final InvitedAccount ACCOUNT =
      new InvitedAccount(new User(new UserId(1), "ann", "Ann", false, EXPIRY), true);

  @Test
  void shouldWriteOrdinaryNamesAndDatesInEachLanguage() {
    Addressee to = new Addressee(TO, "Dr. Ann", EXPIRY);

    Email english = EmailTemplates.of("en").invite(to, null, "Morino", URL);

    assertThat(english.subject()).isEqualTo("Dr. Ann invited you to Morino");
    assertThat(english.text()).contains("expires on December 6, 2026.");
    assertThat(EmailTemplates.of("ja").invite(to, null, "Morino", URL).text())
        .contains("有効期限は2026年12月6日");
    assertThat(EmailTemplates.of("en").invite(to, ACCOUNT, "Morino", URL).text())
        .contains("Your username is ann.");
  }
}
