package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Action;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.SharedBlobStore;
import io.kodama.feature.attachments.StoredFileScanner;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.exports.ExportDependencies;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.feature.importexport.exports.Exporter.Selection;
import io.kodama.feature.importexport.exports.Exporter.Summary;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.personal.PersonalStateStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.sidebar.SidebarStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exports rooms and messages, whether or not the servers are running. */
public final class ExportRunner {

  private ExportRunner() {}

  /**
   * Writes an export to a file.
   *
   * @param file the output file, which must not exist
   * @param rooms room names or ids; empty for all rooms
   * @param username a username that limits the export to that user's rooms, or null
   * @param progress receives progress messages
   */
  public static Summary run(
      CoreStores stores,
      InstantSource clock,
      Config config,
      Path file,
      OutputFormat format,
      List<String> rooms,
      @Nullable String username,
      Consumer<String> progress)
      throws StartupException {
    if (Files.exists(file)) {
      throw new StartupException(
          "The file " + file + " already exists. Choose another name or delete it.");
    }

    Path partFile = file.resolveSibling(file.getFileName() + ".part");
    try (Lifecycle lifecycle = new Lifecycle();
        OutputStream out = Files.newOutputStream(partFile)) {
      BlobStores.Backend storage =
          BlobStores.open(config, new Metrics(), clock, lifecycle).orElse(null);
      UserId member = username == null ? null : findUser(stores, username);
      ExportScope scope =
          username != null
              ? ExportScope.MEMBER
              : rooms.isEmpty() ? ExportScope.SERVER : ExportScope.ROOMS;
      List<RoomId> selected = selectRooms(stores, rooms, member);
      stores
          .audit()
          .add(
              Action.ROOMS_EXPORTED
                  .on(member == null ? "" : member)
                  .in(rooms.isEmpty() ? List.of() : selected)
                  .with("format", format),
              clock.instant());
      Summary summary =
          write(
              stores,
              UploadPolicy.load(config, stores.database(), clock),
              config,
              storage == null
                  ? null
                  : new SharedBlobStore(storage.files(), new FileStore(stores.database())),
              out,
              format,
              new Selection(scope, member, selected),
              done -> progress.accept(done.toString()));
      Files.move(partFile, file);
      return summary;
    } catch (IOException e) {
      throw new StartupException(
          "Cannot write %s: %s".formatted(file, StartupException.rootMessage(e)), e);
    } finally {
      deleteIfExists(partFile);
    }
  }

  /**
   * Writes an export to a stream.
   *
   * @param blobStore null if the server stores no files
   */
  static Summary write(
      CoreStores stores,
      UploadPolicy uploads,
      Config config,
      @Nullable BlobStore blobStore,
      OutputStream out,
      OutputFormat format,
      Selection selection,
      Consumer<Exporter.Progress> progress)
      throws IOException {
    ExportDependencies ports =
        new ExportDependencies(
            new ExportStore(stores.database()),
            stores.rooms(),
            stores.messages(),
            stores.changes(),
            new CustomEmojiStore(stores.database()),
            stores.profiles(),
            stores.visibility(),
            new BotStore(stores.database()),
            new PostgresRetentionStore(stores.database()),
            config.team().or(stores.settings().read()),
            stores.settings().linkPreviewsEnabled(),
            stores.settings().findMeetingUrlTemplate(),
            new SendingRuleStore(stores.database()),
            new SidebarStore(stores.database()),
            new PersonalStateStore(stores.database()),
            blobStore,
            new StoredFileScanner(uploads, new FileStore(stores.database())));
    return new Exporter(ports, progress).write(out, format, selection);
  }

  private static void deleteIfExists(Path file) throws StartupException {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new StartupException("Cannot delete %s: %s".formatted(file, e), e);
    }
  }

  private static UserId findUser(CoreStores stores, String username) throws StartupException {
    return stores
        .users()
        .findCredentials(username)
        .orElseThrow(() -> new StartupException("User not found: " + username))
        .user()
        .userId();
  }

  private static List<RoomId> selectRooms(
      CoreStores stores, List<String> rooms, @Nullable UserId member) throws StartupException {
    List<RoomId> all = new ExportStore(stores.database()).listRooms(member);
    if (rooms.isEmpty()) {
      return all;
    }
    Set<RoomId> selected = new LinkedHashSet<>();
    for (String room : rooms) {
      List<RoomId> matches =
          new ArrayList<>(new ExportStore(stores.database()).findRoomsByNameOrId(room));
      matches.retainAll(all);
      if (matches.isEmpty()) {
        throw new StartupException("Room not found: " + room);
      }
      selected.addAll(matches);
    }
    return List.copyOf(selected);
  }
}
