package io.kodama.feature.attachments;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Answer.FilePart;
import io.kodama.core.rest.Authentication;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.feature.attachments.FileStore.Found;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.Source;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.media.FileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves file downloads, authorized by a signed link or a token, with support for range requests.
 * Content that a browser would execute is never served inline, whatever its file name.
 */
public final class FileDownloads implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(FileDownloads.class);

  private static final Pattern RANGE = Pattern.compile("bytes=(\\d{0,18})-(\\d{0,18})");

  /** Prevents a file from running scripts, loading resources or being framed by another site. */
  private static final String POLICY =
      "default-src 'none'; img-src 'self'; media-src 'self'; style-src 'unsafe-inline';"
          + " frame-ancestors 'self'";

  /** Caches a redirect for less than the remaining lifetime of its target URL. */
  private static final String REDIRECTED = "private, max-age=1800";

  private static final String PREVIEW_TYPE = "image/jpeg";

  private final FilePorts files;
  private final Authentication authentication;

  public FileDownloads(FilePorts files, Authentication authentication) {
    this.files = files;
    this.authentication = authentication;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.open("GET", "/files/:file_id", this::show));
  }

  private Answer show(Call call) {
    FileId file = FileRoutes.fileInPath(call);
    UserId reader = reader(call, file);
    Found found = files.store().find(file, reader).orElseThrow(FileRoutes::absent);
    FileVault vault = files.kept().orElseThrow(FileRoutes::absent).vault();
    Long preview = call.number("preview");
    try {
      Source source =
          (preview == null
                  ? vault.find(file)
                  : vault.findPreview(file, (int) Math.min(preview, Integer.MAX_VALUE)))
              .orElseThrow(FileRoutes::absent);
      String type = preview == null ? found.file().contentType() : PREVIEW_TYPE;
      return elsewhere(call, source, type, found)
          .orElseGet(
              () ->
                  preview == null
                      ? part(call, found, source, reader)
                      : preview(source, preview, found, reader));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("a file cannot be read");
      throw Problem.filesUnavailable();
    }
  }

  /**
   * Redirects a signed-link request to the blob store, if browsers can reach it. Requests with a
   * token are not redirected, because the client would forward the token.
   */
  private static Optional<Answer> elsewhere(Call call, Source source, String type, Found found) {
    if (call.query().get("key") == null || !(source instanceof Source.Remote remote)) {
      return Optional.empty();
    }
    return remote
        .link(told(type), disposition(found, type))
        .map(
            link ->
                new Answer(
                    302,
                    null,
                    Map.of("Location", link.toASCIIString(), "Cache-Control", REDIRECTED)));
  }

  private UserId reader(Call call, FileId file) {
    String key = call.query().get("key");
    if (key != null) {
      return files
          .links()
          .verify(file, key)
          .filter(authentication::mayRead)
          .map(Credential::owner)
          .map(Credential.Holder::userId)
          .orElseThrow(
              () -> Problem.notAllowed("this link has expired or was revoked; request a new one"));
    }
    return switch (authentication.admit(call.headers(), Permission.READ)) {
      case Caller.Person person -> person.userId();
      case Caller.Application _, Caller.Anonymous _ -> throw FileRoutes.absent();
    };
  }

  private static Answer preview(Source file, long width, Found found, UserId reader) {
    return new Answer(
        200,
        new FilePart(file, 0, file.size(), PREVIEW_TYPE, reader),
        headers(found, PREVIEW_TYPE, '"' + text(found.sha256()) + "-" + width + '"'));
  }

  private static Answer part(Call call, Found found, Source file, UserId reader) {
    long size = file.size();
    String type = found.file().contentType();
    String tag = '"' + text(found.sha256()) + '"';
    long from = 0;
    long length = size;
    int status = 200;
    String condition = call.headers().get("If-Range");
    Matcher range = range(call.headers().get("Range"));
    if (range != null && (condition == null || condition.equals(tag))) {
      String first = range.group(1);
      String last = range.group(2);
      from = first.isEmpty() ? Math.max(0, size - Long.parseLong(last)) : Long.parseLong(first);
      long end =
          first.isEmpty() || last.isEmpty() ? size : Math.min(size, Long.parseLong(last) + 1);
      if (from >= end) {
        throw Problem.of(Code.RANGE_NOT_SATISFIABLE, "the file has " + size + " bytes");
      }
      length = end - from;
      status = 206;
    }
    Answer answer =
        new Answer(
            status,
            new FilePart(file, from, length, told(type), reader),
            headers(found, type, tag));
    return status == 206
        ? answer.with("Content-Range", "bytes %d-%d/%d".formatted(from, from + length - 1, size))
        : answer;
  }

  /**
   * Parses a single byte range. A request for multiple ranges gets the whole file, as RFC 9110
   * allows.
   */
  private static @Nullable Matcher range(@Nullable String header) {
    if (header == null) {
      return null;
    }
    Matcher range = RANGE.matcher(header);
    return range.matches() && range.end(2) - range.start(1) > 1 ? range : null;
  }

  /** Adds a charset to plain text, which browsers would otherwise decode as Latin-1. */
  private static String told(String type) {
    return type.equals("text/plain") ? type + ";charset=utf-8" : type;
  }

  private static String disposition(Found found, String type) {
    String name = FileName.forHeader(found.file().name());
    return (ContentType.opens(type) ? "inline" : "attachment") + "; filename*=" + name;
  }

  private static Map<String, String> headers(Found found, String type, String tag) {
    return Map.of(
        "Accept-Ranges",
        "bytes",
        "ETag",
        tag,
        "Cache-Control",
        "private, max-age=86400, immutable",
        "Content-Disposition",
        disposition(found, type),
        "Content-Security-Policy",
        type.equals("application/pdf") ? POLICY : POLICY + "; sandbox",
        "Cross-Origin-Resource-Policy",
        "cross-origin");
  }

  private static String text(ByteBuffer sum) {
    byte[] bytes = new byte[sum.remaining()];
    sum.duplicate().get(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
