package io.kodama.feature.mailbox.mime;

import java.util.Locale;
import java.util.regex.Pattern;

/** The phrases with which email clients introduce replies and forwards. */
final class ReplyPatterns {

  private static final String ADDRESS = "<? ?[^ <>@]++@[^ <>]+ ?>?";
  private static final String TAGS = "(?:\\s*+(?:\\[[^\\]]*+]|【[^】]*+】))*+\\s*+";
  private static final String REPLY = "(?:re|aw|sv|antw|res|odp|返信|回复|答复)";
  private static final String FORWARD = "(?:fwd?|wg|tr|rv|enc|vs|転送|转发|전달)";
  private static final String COLON = "(?:\\^?\\[?\\d++]?)?\\s*+[:：]";

  static final Pattern REPLY_SUBJECT = compile(TAGS + REPLY + COLON);
  static final Pattern FORWARD_SUBJECT =
      compile(TAGS + FORWARD + COLON + "|\\[(?:fwd?:|転送)|【転送|.*\\(fwd\\)$");
  private static final Pattern SUBJECT_PREFIXES =
      compile("^(?:" + TAGS + "(?:" + REPLY + "|" + FORWARD + ")" + COLON + ")*+" + TAGS);

  /** A whole line such as "On Jan 4, 2027, at 10:00, Ann wrote:". */
  static final Pattern ATTRIBUTION =
      compile(
          String.join(
              "|",
              "-*+ ?(?:On|At|Am|Le|El|Em|Il|Op|Den|W dniu|在) ?(?=.*(?:\\d{4}|\\d:\\d\\d|\\d/\\d))"
                  + ".*(?:wrote|a écrit|escribió|escreveu|ha scritto|写道"
                  + "|(?:schrieb|schreef|skrev|napisał).*(?=:)) ?[:：]? ?-*+",
              // Japanese, Chinese and Korean clients start with the date.
              "\\(?\\d{2,4}[/年.년-] ?\\d.*(?:" + ADDRESS + "|wrote|書きました|のメール|のメッセージ|写道|작성) ?[:：]",
              "[^<>。]{0,60}<[^ <>]++> ?(?:wrote|writes|schrieb(?: am .*)?) ?[:：]",
              "[^。]{1,60}さんは書きました ?(?:\\([^()]*+\\))?[:：]"));

  static final Pattern ORIGINAL_MESSAGE =
      compile(
          "-{2,}+ ?(?:Original Message|元のメッセージ|オリジナル ?メッセージ|Ursprüngliche Nachricht"
              + "|Message d'origine|Mensaje original|原始邮件) ?-{2,}+");

  static final Pattern FORWARDED_MESSAGE =
      compile(
          "[-=_ ]*+(?:(?:Begin |Start of )?forwarded (?:message|by).*|転送(?:された)?(?:メッセージ|メール).{0,30}"
              + "|Weitergeleitete Nachricht.*|Message transféré.*|Mensaje reenviado.*)");

  static final Pattern RULE = compile("[-_]{8,}+");
  static final Pattern FROM_FIELD = field("From|差出人|送信者|送信元|Von|De|Van|发件人|보낸 사람");
  static final Pattern DATE_FIELD =
      field("Sent|Date|送信日時|日付|日時|Gesendet|Datum|Envoyé|Enviado(?: el)?|Verzonden|发送时间|보낸 날짜");
  static final Pattern SUBJECT_FIELD = field("Subject|件名|Betreff|Objet|Asunto|Onderwerp|主题|제목");

  /** Announces answers that were typed into the history, or that the history is forwarded. */
  static final Pattern INLINE_ANSWERS =
      compile(
          "\\b(?:in-?line|in (?:red|blue|green|bold|caps)|forward(?:ing|ed))\\b"
              + "|文中|インライン|[赤青]字|朱書|転送");

  static final Pattern REFERS_BELOW = compile("\\bbelow\\b|下記|以下");

  static final Pattern TIME = compile("\\d:\\d\\d");

  private ReplyPatterns() {}

  /** Returns a subject without prefixes, tags and spaces. */
  static String topic(String subject) {
    return SUBJECT_PREFIXES
        .matcher(subject)
        .replaceFirst("")
        .replaceAll("[\\s\\p{Z}*]", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Matches a whole line, with the value as group 1. */
  private static Pattern field(String names) {
    return compile("(?:" + names + ") ?[:：] ?(.*)");
  }

  private static Pattern compile(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }
}
