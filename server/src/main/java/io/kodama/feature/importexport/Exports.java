package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.attachments.FileVaults;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.feature.importexport.exports.Exporter.Kind;
import io.kodama.feature.importexport.exports.Exporter.Scope;
import io.kodama.feature.importexport.exports.Exporter.Sum;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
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
public final class Exports {

  private static final InstantSource CLOCK = InstantSource.system();

  private Exports() {}

  /**
   * Writes an export to a file.
   *
   * @param file the output file, which must not exist
   * @param rooms room names or ids; empty for all rooms
   * @param person a username that limits the export to that user's rooms, or null
   * @param progress receives progress messages
   */
  public static Sum run(
      CoreStores stores,
      Config config,
      Path file,
      Kind kind,
      List<String> rooms,
      @Nullable String person,
      Consumer<String> progress)
      throws StartFailure {
    if (Files.exists(file)) {
      throw new StartFailure("there is a file " + file + " already");
    }

    Path unfinished = file.resolveSibling(file.getFileName() + ".part");
    try (Lifecycle lifecycle = new Lifecycle();
        OutputStream out = Files.newOutputStream(unfinished)) {
      FileVaults.Place place =
          FileVaults.open(config, new Metrics(), CLOCK, lifecycle).orElse(null);
      Scope scope = person != null ? Scope.MEMBER : rooms.isEmpty() ? Scope.SERVER : Scope.ROOMS;
      Sum sum =
          write(
              stores,
              config,
              place == null ? null : place.files(),
              out,
              kind,
              scope,
              chosen(stores, rooms, person),
              done -> progress.accept(done.toString()));
      Files.move(unfinished, file);
      return sum;
    } catch (IOException e) {
      throw new StartFailure("%s cannot be written (%s)".formatted(file, StartFailure.root(e)), e);
    } finally {
      remove(unfinished);
    }
  }

  /**
   * Writes an export to a stream.
   *
   * @param vault null if the server stores no files
   */
  static Sum write(
      CoreStores stores,
      Config config,
      @Nullable FileVault vault,
      OutputStream out,
      Kind kind,
      Scope scope,
      List<RoomId> rooms,
      Consumer<Exporter.Progress> progress)
      throws IOException {
    Exporter.Ports ports =
        new Exporter.Ports(
            new ExportStore(stores.database()),
            stores.rooms(),
            stores.messages(),
            stores.changes(),
            new EmojiStore(stores.database()),
            stores.profiles(),
            new BotStore(stores.database()),
            new PostgresRetentionStore(stores.database()),
            config.team().or(stores.settings().read()),
            vault);
    return new Exporter(ports, progress).write(out, kind, scope, rooms);
  }

  private static void remove(Path file) throws StartFailure {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new StartFailure("%s cannot be removed: %s".formatted(file, e), e);
    }
  }

  private static List<RoomId> chosen(CoreStores stores, List<String> rooms, @Nullable String person)
      throws StartFailure {
    UserId member = null;
    if (person != null) {
      member =
          stores
              .users()
              .credentials(person)
              .orElseThrow(() -> new StartFailure("there is no user named " + person))
              .user()
              .userId();
    }
    List<RoomId> all = new ExportStore(stores.database()).rooms(member);
    if (rooms.isEmpty()) {
      return all;
    }
    Set<RoomId> chosen = new LinkedHashSet<>();
    for (String room : rooms) {
      List<RoomId> called = new ArrayList<>(new ExportStore(stores.database()).called(room));
      called.retainAll(all);
      if (called.isEmpty()) {
        throw new StartFailure("there is no room named " + room);
      }
      chosen.addAll(called);
    }
    return List.copyOf(chosen);
  }
}
