package io.kodama.feature.compliance;

import io.kodama.core.api.CoreStores;
import io.kodama.core.records.MessageRecord;
import io.kodama.core.records.MessageRecordReader;
import io.kodama.core.store.Chunk;
import io.kodama.feature.compliance.DataExportStore.MembershipPeriod;
import io.kodama.feature.compliance.HeldTextStore.Text;
import io.kodama.feature.compliance.LegalHoldStore.LegalHold;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Writes the data under a legal hold, including what users no longer see. Single use. */
final class LegalHoldArchive {

  private final CoreStores stores;
  private final DataExportStore current;
  private final HeldDataStore held;
  private final HeldTextStore texts;
  private final LegalHold hold;
  private final ZipArchiveWriter zip;
  private final Set<UserId> people = new TreeSet<>(Comparator.comparingLong(UserId::value));

  LegalHoldArchive(CoreStores stores, LegalHold hold, ZipArchiveWriter zip) {
    this.stores = stores;
    this.current = new DataExportStore(stores.database());
    this.held = new HeldDataStore(stores.database());
    this.texts = new HeldTextStore(stores.database(), hold);
    this.hold = hold;
    this.zip = zip;
  }

  /** Data only moves from current to held, so in this order a concurrent deletion hides nothing. */
  void write() throws IOException {
    for (String kind : HeldTextStore.KINDS) {
      zip.addList(
          kind + ".json",
          () -> {
            writeTexts(after -> texts.listCurrent(kind, after));
            writeTexts(after -> texts.listEarlier(kind, after));
          });
    }
    writeCurrent();
    stores.database().purgeDeletedRooms(hold.roomId());
    writeHeld();
    zip.addList("people.json", this::writePeople);
  }

  private void writeTexts(Function<Text, List<Text>> pageAfter) throws IOException {
    List<Text> page = pageAfter.apply(Text.START);
    while (!page.isEmpty()) {
      for (Text text : page) {
        texts.findFiles(text).forEach(zip::recordAttachment);
        zip.writeItem(naming(text.users(), text.toJson()));
      }
      page = pageAfter.apply(page.getLast());
    }
  }

  private void writeCurrent() throws IOException {
    UserId user = hold.userId();
    if (user == null) {
      RoomId room = Objects.requireNonNull(hold.roomId());
      people.addAll(held.listMembers(room));
      writeMessages(
          "messages.json",
          stores.rooms().find(room).stream().toList(),
          (one, from) -> current.listMessages(one, null, from));
    } else {
      List<Room> rooms =
          current.listMemberships(user).stream().map(MembershipPeriod::room).toList();
      people.add(user);
      writeMessages("messages.json", rooms, (room, from) -> current.listMessages(room, user, from));
      writeMessages(
          "requests.json", rooms, (room, from) -> current.listAnsweredRequests(room, user, from));
      AccountArchive.addParticipation(zip, current, user, rooms);
    }
  }

  private void writeMessages(
      String file, List<Room> rooms, BiFunction<Room, Long, Chunk<Message>> chunks)
      throws IOException {
    MessageRecordReader records = new MessageRecordReader(stores.changes());
    zip.addList(
        file,
        () -> {
          for (Room room : rooms) {
            zip.writeItems(
                from -> chunks.apply(room, from),
                message -> {
                  MessageRecord record = records.read(zip.recordAttachments(message));
                  return naming(record.users(), record);
                });
          }
        });
  }

  private void writeHeld() throws IOException {
    zip.addList(
        "earlier.json",
        from -> held.listVersions(hold, from),
        version -> naming(version.record().users(), version));
    zip.addList(
        "earlier-responses.json",
        from -> held.listResponses(hold, from),
        ended -> naming(Set.of(ended.response().userId()), ended));
    zip.addList("deleted-files.json", from -> held.listFiles(hold, from), zip::recordAttachment);
  }

  private <T> T naming(Set<UserId> users, T item) {
    people.addAll(users);
    return item;
  }

  private void writePeople() throws IOException {
    for (List<UserId> chunk :
        people.stream().gather(Gatherers.windowFixed(HeldDataStore.CHUNK_SIZE)).toList()) {
      for (HeldDataStore.Person person : held.findPeople(chunk)) {
        zip.writeItem(person);
      }
    }
  }
}
