package io.kodama.feature.linkpreviews;

import io.kodama.core.rest.Api;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Returns the paths at which Kodama serves the images of blocks. Nothing is downloaded until a
 * client requests a path. Create one for each message or view: it reads the database for its first
 * image. Not thread-safe.
 */
public final class BlockImages {
  static final String PATH = "/block-images/";
  static final Pattern FILE_SOURCE = Pattern.compile("(\\d+)/(\\d+)");

  /** After percent-encoding. Its path fits the 8 KiB request line of a reverse proxy. */
  private static final int MAX_URL_LENGTH = 5_800;

  /** Bots can reach this server under any name, so the host is ignored. */
  private static final Pattern AVATAR =
      Pattern.compile(Api.BASE + "/pictures/([\\w-]{22}|default)(\\?size=(small|large))?$");

  private final Database database;
  private @Nullable ImageTokens tokens;

  public BlockImages(Database database) {
    this.database = database;
  }

  /** Returns the path for an {@code image_url}, or empty unless it is an HTTP or HTTPS URL. */
  public Optional<String> ofUrl(String url) {
    Matcher avatar = AVATAR.matcher(url);
    return avatar.find()
        ? Optional.of(avatar.group())
        : WebUrls.parse(url.strip(), MAX_URL_LENGTH)
            .map(URI::toString)
            .filter(encoded -> encoded.length() <= MAX_URL_LENGTH)
            .map(this::sign);
  }

  /** Returns the path for a file. It works for as long as the bot may read the file. */
  public String ofFile(UserId bot, FileId file) {
    new StagedFileStore(database).markEmbedded(file, bot);
    return sign(bot.value() + "/" + file.value());
  }

  private String sign(String source) {
    if (tokens == null) {
      tokens = new ImageTokens(new ImageKeyStore(database).get());
    }
    return Api.BASE + PATH + tokens.sign(source);
  }
}
