package io.kodama.feature.importexport.exports;

import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.Selection;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.emoji.EmojiStore.Emoji;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.db.Slice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Exports rooms while they are in use. Not thread-safe; only a few pages are in memory at a time.
 */
public final class Exporter {

  private static final int AT_ONCE = 200;

  /** Progress is reported after this many messages. */
  private static final int WORD = 5_000;

  /**
   * The data sources.
   *
   * @param settings the team settings from the configuration or from administrators
   */
  public record Ports(
      ExportStore exports,
      RoomStore rooms,
      MessageStore messages,
      ChangeStore changes,
      EmojiStore emoji,
      ProfileStore profiles,
      BotStore bots,
      RetentionStore retention,
      TeamChoices settings,
      @Nullable FileVault vault) {}

  /** The export format. */
  public enum Kind {
    /** For another Kodama server, with all message content. */
    KODAMA,
    /** For Mattermost and other tools that read its bulk import format. */
    MATTERMOST,
    /** For reading in a browser without a server. */
    HTML
  }

  /** Who an export is for, which decides what it contains besides the rooms. */
  public enum Scope {
    /** A member of the rooms: only what the API shows that member. */
    MEMBER,
    /** An administrator: also the private fields of the users in these rooms. */
    ROOMS,
    /** An administrator who migrates the whole server: also all other users, and the settings. */
    SERVER
  }

  /** The progress of an export. */
  public record Progress(int rooms, int all, long messages) {

    @Override
    public String toString() {
      return "%,d of %,d rooms, %,d messages".formatted(rooms, all, messages);
    }
  }

  /**
   * The totals of a finished export.
   *
   * @param omitted lines that count and name what the export cannot contain
   */
  public record Sum(int rooms, long messages, List<String> omitted) {}

  private final Ports ports;
  private final Consumer<Progress> progress;
  private Progress done = new Progress(0, 0, 0);

  public Exporter(Ports ports, Consumer<Progress> progress) {
    this.ports = ports;
    this.progress = progress;
  }

  /**
   * Writes a ZIP archive and closes the stream. After a failure the stream holds no valid archive.
   */
  public Sum write(OutputStream out, Kind kind, Scope scope, List<RoomId> rooms)
      throws IOException {
    String team = TeamConfig.DEFAULT.with(ports.settings()).name();
    String folder = kind == Kind.HTML ? "files/" : MattermostFormat.DATA;
    People people = new People(ports.exports(), scope);
    Omissions omissions = new Omissions();
    try (Parcel parcel = new Parcel(out, ports.vault(), ports.emoji(), folder, omissions);
        Format format =
            switch (kind) {
              case KODAMA -> new KodamaFormat(parcel, people, ports, scope);
              case MATTERMOST -> new MattermostFormat(parcel, people, team, omissions);
              case HTML -> new HtmlFormat(parcel, people, team);
            }) {
      if (scope == Scope.SERVER && kind != Kind.HTML) {
        people.learn(ports.exports().users());
      }
      done = new Progress(0, rooms.size(), 0);
      for (RoomId id : rooms) {
        Optional<Room> room = ports.rooms().find(id);
        if (room.isPresent()) {
          write(format, room.get(), people);
          done = new Progress(done.rooms() + 1, done.all(), done.messages());
          progress.accept(done);
        }
      }
      for (Emoji emoji : ports.emoji().all()) {
        format.emoji(emoji);
      }
      format.finish();
      parcel.finish();
      return new Sum(done.rooms(), done.messages(), omissions.lines());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void write(Format format, Room room, People people) throws IOException {
    List<Member> members = members(room.roomId());
    people.learn(members.stream().map(Member::userId).toList());
    format.room(room, members);
    for (Message message : each(room.roomId(), null)) {
      boolean isElsewhere = message.placement().threadSeq() != null || message.isDeleted();
      if (!format.isNested() || !isElsewhere) {
        format.message(told(message, format.isNested()));
      } else if (message.isDeleted()) {
        for (Format.Told answer : answers(message)) {
          format.message(answer); // the root of their thread was deleted
        }
      }
    }
  }

  private List<Member> members(RoomId room) {
    List<Member> members = new ArrayList<>();
    String cursor = null;
    do {
      Slice<Member> page = ports.rooms().members(room, cursor, AT_ONCE);
      members.addAll(page.items());
      cursor = page.nextCursor();
    } while (cursor != null);
    return members;
  }

  private Format.Told told(Message message, boolean withAnswers) {
    done = new Progress(done.rooms(), done.all(), done.messages() + 1);
    if (done.messages() % WORD == 0) {
      progress.accept(done);
    }
    return new Format.Told(message, reactions(message), withAnswers ? answers(message) : List.of());
  }

  private Iterable<Format.Told> answers(Message message) {
    if (message.revision().replies() == null) {
      return List.of();
    }
    Iterable<Message> thread = each(message.roomId(), new Selection.InThread(message.seq()));
    return () ->
        StreamSupport.stream(thread.spliterator(), false)
            .filter(answer -> answer.seq() != message.seq() && !answer.isDeleted())
            .map(answer -> told(answer, false))
            .iterator();
  }

  private Map<String, List<UserId>> reactions(Message message) {
    Map<String, List<UserId>> reactions = new LinkedHashMap<>();
    for (Reaction reaction : message.revision().reactions()) {
      List<UserId> users = new ArrayList<>();
      String cursor = null;
      do {
        Slice<UserId> page =
            ports
                .changes()
                .reactors(message.roomId(), message.seq(), reaction.reaction(), cursor, AT_ONCE);
        users.addAll(page.items());
        cursor = page.nextCursor();
      } while (cursor != null);
      reactions.put(reaction.reaction(), users.reversed());
    }
    return reactions;
  }

  /** Returns messages in order, read one page at a time. */
  private Iterable<Message> each(RoomId room, @Nullable Selection selection) {
    return () -> new Pages(room, selection);
  }

  private final class Pages implements Iterator<Message> {

    private final RoomId room;
    private final @Nullable Selection selection;
    private List<Message> page = List.of();
    private int place;
    private long after;
    private boolean hasMore = true;

    Pages(RoomId room, @Nullable Selection selection) {
      this.room = room;
      this.selection = selection;
    }

    @Override
    public boolean hasNext() {
      while (place == page.size() && hasMore) {
        PageRange range = new PageRange.After(after);
        MessagePage next =
            selection == null
                ? ports.messages().page(room, range, AT_ONCE, RoomHead.START)
                : ports.messages().page(room, selection, range, AT_ONCE, RoomHead.START);
        page = next.messages();
        place = 0;
        hasMore = next.hasMore() && !page.isEmpty();
        after = page.isEmpty() ? after : page.getLast().seq();
      }
      return place < page.size();
    }

    @Override
    public Message next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return page.get(place++);
    }
  }
}
