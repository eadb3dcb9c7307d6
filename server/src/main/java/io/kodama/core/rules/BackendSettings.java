package io.kodama.core.rules;

import io.kodama.model.MessageText;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import io.kodama.platform.outbound.StandardWebhook;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings for the backend of an application that embeds the chat.
 *
 * @param messageTypes the types that only the backend may send
 * @param webhook the receiver of the events of all managed rooms; empty if there is none
 * @param check the receiver that approves the messages of managed rooms; empty if there is none
 */
public record BackendSettings(
    List<String> messageTypes,
    Optional<Receiver> webhook,
    Optional<Receiver> check,
    Duration checkTimeout,
    CheckFailure checkFailure) {
  private static final int MIN_KEY_BYTES = 16;

  public static final SettingsGroup<BackendSettings> GROUP =
      new SettingsGroup<>(BackendSettings::read, BackendSettings::validate);

  private static final Setting<List<String>> MESSAGE_TYPES =
      GROUP.add(
          "backend.message-types",
          "",
          new SettingType<>(
              "a list of message types other than text, file and deleted",
              BackendSettings::parseTypes),
          "The message types that only an API key with the manage right can send or edit, in any room."
              + " See docs/develop/backend-messages.md.");

  private static final SettingType<Optional<String>> URL =
      SettingType.optional(
          new SettingType<>(
              "an http or https URL without a username or password", BackendSettings::parseUrl));

  private static final Setting<Optional<String>> WEBHOOK_URL =
      GROUP.add(
          "backend.webhook-url",
          "",
          URL,
          "The URL that receives the new and changed messages of all managed rooms. A private address must be in outbound.allowed-networks.");

  private static final Setting<Optional<String>> CHECK_URL =
      GROUP.add(
          "backend.check-url",
          "",
          URL,
          "The URL that allows or rejects each message and edit in a managed room before it is accepted. A private address must be in outbound.allowed-networks.");

  private static final Setting<Duration> CHECK_TIMEOUT =
      GROUP.add(
          "backend.check-timeout",
          "1500ms",
          SettingType.duration("100ms", "1m"),
          "How long a message waits for backend.check-url. Keep it well below the time for which clients wait for an acknowledgment.");

  private static final Setting<CheckFailure> CHECK_FAILURE =
      GROUP.add(
          "backend.check-failure",
          "busy",
          SettingType.oneOf(CheckFailure.class),
          "What happens if backend.check-url fails or times out: busy makes the sender retry, and allow accepts the message unchecked.");

  private static final Setting<String> SECRET =
      GROUP.secret(
          "backend.secret",
          "",
          "The secret that signs requests to the backend: whsec_ followed by at least 16 bytes in Base64.");

  /** The result of a check that has failed. */
  public enum CheckFailure {
    BUSY,
    ALLOW
  }

  /** A URL of the backend, with the secret that signs its requests. */
  public record Receiver(String url, String secret) {
    /** Omits both values, because a URL can contain a secret too. */
    @Override
    public String toString() {
      return "Receiver";
    }
  }

  private static BackendSettings read(SettingValues v) {
    String secret = v.get(SECRET);
    return new BackendSettings(
        v.get(MESSAGE_TYPES),
        v.get(WEBHOOK_URL).map(url -> new Receiver(url, secret)),
        v.get(CHECK_URL).map(url -> new Receiver(url, secret)),
        v.get(CHECK_TIMEOUT),
        v.get(CHECK_FAILURE));
  }

  private static void validate(Config config, List<String> problems) {
    BackendSettings backend = config.get(GROUP);
    Optional<Receiver> receiver = backend.webhook().or(backend::check);
    if (receiver.isPresent() && !isValidSecret(receiver.get().secret())) {
      problems.add(
          "backend.secret: required with a backend URL. Generate it with: echo whsec_$(openssl rand -base64 24)");
    }
  }

  private static boolean isValidSecret(String secret) {
    try {
      return secret.startsWith(StandardWebhook.SECRET_PREFIX)
          && StandardWebhook.key(secret).length >= MIN_KEY_BYTES;
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }

  private static String parseUrl(String text) {
    URI url = URI.create(text);
    if (!text.matches("https?://.+") || url.getHost() == null || url.getRawUserInfo() != null) {
      throw new IllegalArgumentException("invalid URL");
    }
    return text;
  }

  private static List<String> parseTypes(String text) {
    List<String> types = SettingType.stringList().parser().apply(text);
    for (String type : types) {
      if (!MessageText.isValidType(type)
          || MessageText.isText(type)
          || MessageText.isReserved(type)) {
        throw new IllegalArgumentException("invalid message type: " + type);
      }
    }
    return types;
  }
}
