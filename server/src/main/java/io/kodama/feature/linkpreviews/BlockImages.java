package io.kodama.feature.linkpreviews;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.Api;
import io.kodama.core.store.Viewer;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
  static final String PREFIX = Api.BASE + PATH;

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

  /** Returns the path for a file. It works only once the blocks have an owner. */
  public String ofFile(UserId bot, FileId file) {
    return sign(ImageSource.ofFile(bot, file).encode());
  }

  /**
   * Ties the images of converted blocks to their owner. Messages that can show files use {@link
   * MessageImages}.
   */
  public void bind(JsonNode blocks, ImageOwner owner) {
    for (Element image : elementsOf(blocks)) {
      image
          .source()
          .file()
          .ifPresent(file -> new StagedFileStore(database).markEmbedded(file.id(), file.bot()));
      image.json().put("url", pathOf(image.source(), owner));
    }
  }

  /** Like {@link #bind(JsonNode, ImageOwner)}, for {@link io.kodama.model.MessageExtras#blocks}. */
  public @Nullable String bind(@Nullable String blocks, ImageOwner owner) {
    return edit(blocks, tree -> bind(tree, owner));
  }

  /** Adds the reader's key to each image of a view, whose path does not work without one. */
  public void addKeys(JsonNode view, Viewer reader) {
    var links = new ReaderLinks(database, database.clock().source());
    for (Element image : elementsOf(view)) {
      image.json().put("url", links.addKey(reader, image.json().path("url").asText()));
    }
  }

  /** Returns whether blocks show the image at a URL. */
  boolean shows(String blocks, String url) {
    Optional<String> path = ofUrl(url);
    return path.filter(blocks::contains).isPresent()
        || elementsOf(readTree(blocks)).stream()
            .anyMatch(image -> path.equals(Optional.of(sign(image.source().target()))));
  }

  /** An image element that has a signed path. */
  record Element(ObjectNode json, ImageSource source) {}

  List<Element> elementsOf(JsonNode blocks) {
    List<Element> images = new ArrayList<>();
    for (JsonNode node : blocks.findParents("url")) {
      String url = node.path("url").asText();
      if (url.startsWith(PREFIX) && node.path("type").asText().equals("image")) {
        tokens()
            .verify(url.substring(PREFIX.length()))
            .ifPresent(
                text -> images.add(new Element((ObjectNode) node, ImageSource.decode(text))));
      }
    }
    return images;
  }

  /** Applies a change to blocks, if they have a signed path. */
  static @Nullable String edit(@Nullable String blocks, Consumer<JsonNode> change) {
    if (blocks == null || !blocks.contains(PREFIX)) {
      return blocks;
    }
    JsonNode tree = readTree(blocks);
    change.accept(tree);
    return tree.toString();
  }

  private static JsonNode readTree(String blocks) {
    try {
      return Json.JSON.readTree(blocks);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  String pathOf(ImageSource source, ImageOwner owner) {
    return sign(new ImageSource(source.target(), owner).encode());
  }

  private String sign(String source) {
    return PREFIX + tokens().sign(source);
  }

  ImageTokens tokens() {
    if (tokens == null) {
      tokens = new ImageTokens(new ImageKeyStore(database).get());
    }
    return tokens;
  }
}
