package io.kodama.feature.models;

import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.integer;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the language model and the speech model.
 *
 * @param chatEndpoint empty without a URL
 * @param context in tokens
 * @param speechEndpoint empty without a URL
 */
public record ModelSettings(
    Optional<ModelEndpoint> chatEndpoint,
    int context,
    Optional<ModelEndpoint> speechEndpoint,
    boolean guests,
    int dailyLimit) {

  public static final SettingsGroup<ModelSettings> GROUP =
      new SettingsGroup<>(ModelSettings::read).runtime();

  private static final SettingType<Optional<URI>> BASE_URL =
      optional(
          new SettingType<>(
              "an http:// or https:// URL without credentials or a query, such as http://localhost:11434/v1",
              ModelEndpoint::parseUrl));

  private static final Setting<Optional<URI>> URL =
      GROUP.gated(
          ModelsFeature.GATE,
          GROUP.add(
              "model.url",
              "",
              BASE_URL,
              "The OpenAI-compatible API for translations and summaries. It receives the messages that users translate or summarize. If empty, both are off."));
  private static final Setting<String> NAME =
      GROUP.add(
          "model.name",
          "",
          text(),
          "The name of the language model at model.url. If empty, translations and summaries are off.");
  private static final Setting<Integer> CONTEXT =
      GROUP.add(
          "model.context",
          "4096",
          integer(1024, 1_000_000),
          "The tokens that the model's server accepts in one call, including the answer. Longer input is split. The default is the smallest default of Ollama.");
  private static final Setting<String> SPEECH_NAME =
      GROUP.add(
          "model.speech-name",
          "",
          text(),
          "The name of the speech recognition model, such as whisper-1. If empty, transcripts are off.");
  private static final Setting<Optional<URI>> SPEECH_URL =
      GROUP.gated(
          ModelsFeature.GATE,
          GROUP.add(
              "model.speech-url",
              "",
              BASE_URL,
              "The OpenAI-compatible API for transcripts. Defaults to model.url."));
  private static final Setting<String> KEY =
      GROUP.secretFor(
          "model.key", List.of(URL, SPEECH_URL), "The API key for model.url, if it needs one.");
  private static final Setting<String> SPEECH_KEY =
      GROUP.secretFor(
          "model.speech-key",
          List.of(URL, SPEECH_URL),
          "The API key for transcripts. Defaults to model.key, unless model.speech-url is another URL.");
  private static final Setting<Boolean> GUESTS =
      GROUP.add("model.guests", "false", flag(), "Whether guests can use the models.");
  private static final Setting<Integer> DAILY_LIMIT =
      GROUP.add(
          "model.daily-limit",
          "5000",
          integer(1, 1_000_000),
          "The model calls that one user can cause per day. Cached results do not count. The default covers a room with a new message every six seconds for eight hours.");

  public boolean isConnected() {
    return chat().isPresent() || speech().isPresent();
  }

  /** Returns the language model, if one is connected. */
  Optional<ModelEndpoint> chat() {
    return chatEndpoint.filter(endpoint -> !endpoint.name().isEmpty());
  }

  /** Returns the speech model, if one is connected. */
  public Optional<ModelEndpoint> speech() {
    return speechEndpoint.filter(endpoint -> !endpoint.name().isEmpty());
  }

  private static ModelSettings read(SettingValues v) {
    Optional<URI> chatUrl = v.get(URL);
    Optional<URI> speechUrl = v.get(SPEECH_URL).or(() -> chatUrl);
    String speechName = v.get(SPEECH_NAME).strip();
    if (speechUrl.isEmpty() && !speechName.isEmpty()) {
      v.reject("model.speech-name: requires model.url or model.speech-url");
    }
    String chatKey = readKey(v, KEY);
    String ownKey = readKey(v, SPEECH_KEY);
    String speechKey = ownKey.isEmpty() && speechUrl.equals(chatUrl) ? chatKey : ownKey;
    return new ModelSettings(
        chatUrl.map(url -> new ModelEndpoint(url, v.get(NAME).strip(), chatKey)),
        v.get(CONTEXT),
        speechUrl.map(url -> new ModelEndpoint(url, speechName, speechKey)),
        v.get(GUESTS),
        v.get(DAILY_LIMIT));
  }

  /** The HTTP client would quote an invalid header value in its exception. */
  private static String readKey(SettingValues v, Setting<String> setting) {
    String key = v.get(setting).strip();
    if (!key.matches("[!-~]*")) {
      v.reject(setting.key() + ": must be ASCII text without spaces");
    }
    return key;
  }
}
