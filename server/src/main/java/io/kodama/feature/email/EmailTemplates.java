package io.kodama.feature.email;

import static io.kodama.platform.mail.EmailText.defuseLinks;

import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.feature.invitations.InvitedAccount;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.i18n.Language;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.mail.Email;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Writes the emails about accounts in one language. {@code team} is the team's name. */
record EmailTemplates(Language language) {

  static EmailTemplates of(String language) {
    return new EmailTemplates(Languages.match(language));
  }

  Email reset(Recipient to, String team, String url) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        language.text(TextKey.EMAIL_RESET_SUBJECT, sender),
        body(
            TextKey.EMAIL_RESET_BODY,
            defuseLinks(to.displayName()),
            defuseLinks(to.username()),
            sender,
            url));
  }

  Email invite(Addressee to, @Nullable InvitedAccount account, String team, String url) {
    String sender = defuseLinks(team);
    if (to.invitedBy() == null) {
      return new Email(
          to.email(),
          sender,
          language.text(TextKey.EMAIL_JOIN_SUBJECT, sender),
          body(TextKey.EMAIL_JOIN_BODY, sender, url));
    }
    String by = defuseLinks(to.invitedBy());
    String expiry = language.date(LocalDate.ofInstant(to.expiresAt(), ZoneId.systemDefault()));
    return new Email(
        to.email(),
        sender,
        language.text(TextKey.EMAIL_INVITE_SUBJECT, by, sender),
        account == null
            ? body(TextKey.EMAIL_INVITE_BODY, by, sender, url, expiry)
            : body(
                TextKey.EMAIL_INVITE_ACCOUNT_BODY,
                by,
                sender,
                defuseLinks(account.user().username()),
                url,
                expiry));
  }

  Email verification(Recipient to, String team, String url) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        language.text(TextKey.EMAIL_VERIFY_SUBJECT, sender),
        body(TextKey.EMAIL_VERIFY_BODY, defuseLinks(to.username()), sender, url));
  }

  Email addressChanged(Recipient to, String team) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        language.text(TextKey.EMAIL_CHANGED_SUBJECT, sender),
        body(TextKey.EMAIL_CHANGED_BODY, defuseLinks(to.username()), sender));
  }

  Email test(String address, String team) {
    return new Email(
        address, team, language.text(TextKey.EMAIL_TEST_SUBJECT), body(TextKey.EMAIL_TEST_BODY));
  }

  private String body(TextKey key, Object... values) {
    return language.text(key, values) + "\n";
  }
}
