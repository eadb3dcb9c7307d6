package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.JoinedText;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.jspecify.annotations.Nullable;

/** Converts messages to Lucene documents. Not thread-safe. */
final class MessageDocuments {

  static final String ID = "id";
  static final String POSITION = "position";

  /** The position of a reply's first message. */
  static final String THREAD = "thread";

  static final String THREAD_SEQ = "thread_seq";
  static final String ROOM = "room";
  static final String ROOM_VALUE = "room_value";
  static final String SEQ = "seq";
  static final String USER = "user";
  static final String TIME = "time";
  static final String LENGTH = "length";
  static final String HAS = "has";
  static final String TEXT = "text";
  static final String COMPOUND = "compound";
  static final String FILE_TEXT = "file_text";

  private static final String VERSION = "version";

  /** Identifies a message in an index of format 3 or earlier, which is in use during a rebuild. */
  private static final String FORMER_KEY = "key";

  static final FieldType TEXT_FIELD_TYPE = new FieldType();
  private static final FieldType COMPOUND_FIELD_TYPE = new FieldType(StringField.TYPE_NOT_STORED);

  static {
    TEXT_FIELD_TYPE.setTokenized(true);
    TEXT_FIELD_TYPE.setOmitNorms(true);
    TEXT_FIELD_TYPE.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    TEXT_FIELD_TYPE.freeze();
    COMPOUND_FIELD_TYPE.setTokenized(true);
    COMPOUND_FIELD_TYPE.freeze();
  }

  private final ListTokenStream tokenStream = new ListTokenStream();
  private final ListTokenStream compoundStream = new ListTokenStream();

  /**
   * @param thread the position of the first message, for a reply
   * @param length the number of words and of characters in scripts without spaces
   */
  record IndexedMessage(
      MessagePosition position,
      MessageId messageId,
      @Nullable MessagePosition thread,
      long length) {}

  static Term key(Message message) {
    return new Term(POSITION, encode(MessagePosition.of(message)));
  }

  static Term formerKey(Message message) {
    return new Term(FORMER_KEY, message.messageId().toString());
  }

  /** Returns whether a message's text can differ from the one that was sent. */
  static boolean hasVersion(Message message) {
    return message.revision().editedAt() != null || message.extras().stream() != null;
  }

  /** Identifies a message together with its current text. */
  static Term version(Message message) {
    long[] hash = StringHelper.murmurhash3_x64_128(new BytesRef(message.content()));
    return new Term(VERSION, message.roomId() + "/" + message.seq() + "/" + hash[0]);
  }

  static BytesRef encode(MessagePosition position) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    return new BytesRef(bytes.putLong(position.roomId().value()).putLong(position.seq()).array());
  }

  static RoomId roomOf(BytesRef position) {
    return new RoomId(ByteBuffer.wrap(position.bytes).getLong(position.offset));
  }

  static IndexedMessage read(List<LeafReaderContext> leaves, int doc) throws IOException {
    LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(doc, leaves));
    LeafReader reader = leaf.reader();
    int leafDoc = doc - leaf.docBase;
    RoomId room = new RoomId(readValue(reader.getNumericDocValues(ROOM_VALUE), leafDoc));
    NumericDocValues threads = DocValues.getNumeric(reader, THREAD_SEQ);
    NumericDocValues lengths = DocValues.getNumeric(reader, LENGTH);
    return new IndexedMessage(
        new MessagePosition(room, readValue(reader.getNumericDocValues(SEQ), leafDoc)),
        new MessageId(
            readValue(DocValues.unwrapSingleton(DocValues.getSortedNumeric(reader, ID)), leafDoc)),
        threads.advanceExact(leafDoc) ? new MessagePosition(room, threads.longValue()) : null,
        lengths.advanceExact(leafDoc) ? lengths.longValue() : 0);
  }

  /** Returns some documents, which must be in ascending order, by their sequence numbers. */
  static Map<Long, Integer> bySeq(List<LeafReaderContext> leaves, List<Integer> docs)
      throws IOException {
    Map<Long, Integer> found = new HashMap<>();
    int next = 0;
    while (next < docs.size()) {
      LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(docs.get(next), leaves));
      NumericDocValues seqs = leaf.reader().getNumericDocValues(SEQ);
      int end = leaf.docBase + leaf.reader().maxDoc();
      for (; next < docs.size() && docs.get(next) < end; next++) {
        found.put(readValue(seqs, docs.get(next) - leaf.docBase), docs.get(next));
      }
    }
    return found;
  }

  private static long readValue(@Nullable NumericDocValues values, int leafDoc) throws IOException {
    if (values == null || !values.advanceExact(leafDoc)) {
      throw new IOException("The search index is missing a value");
    }
    return values.longValue();
  }

  Document toDocument(Message message) {
    Document document = new Document();
    document.add(new LongField(ID, message.messageId().value(), Field.Store.NO));
    document.add(new StringField(POSITION, encode(MessagePosition.of(message)), Field.Store.NO));
    Long threadSeq = message.placement().threadSeq();
    if (threadSeq != null) {
      BytesRef root = encode(new MessagePosition(message.roomId(), threadSeq));
      document.add(new StringField(THREAD, root, Field.Store.NO));
      document.add(new NumericDocValuesField(THREAD_SEQ, threadSeq));
    }
    document.add(new StringField(ROOM, message.roomId().toString(), Field.Store.NO));
    document.add(new NumericDocValuesField(ROOM_VALUE, message.roomId().value()));
    document.add(new NumericDocValuesField(SEQ, message.seq()));
    document.add(new StringField(USER, message.userId().toString(), Field.Store.NO));
    document.add(new LongField(TIME, message.timestamp().toEpochMilli(), Field.Store.NO));
    Kind.of(message)
        .forEach(kind -> document.add(new StringField(HAS, kind.name(), Field.Store.NO)));
    List<String> texts = textsOf(message);
    List<Segment> segments = new ArrayList<>();
    texts.forEach(text -> segments.addAll(TextSegmenter.split(text)));
    int length = 0;
    for (Segment segment : segments) {
      length += segment.isUnsegmented() ? segment.text().length() : 1;
    }
    document.add(new NumericDocValuesField(LENGTH, length));
    texts.forEach(text -> segments.addAll(JoinedText.segmentsOf(text)));
    document.add(
        new Field(
            TEXT, tokenStream.withTokens(IndexTokens.of(segments).iterator()), TEXT_FIELD_TYPE));
    document.add(
        new Field(
            COMPOUND,
            compoundStream.withTokens(IndexTokens.ofCompounds(segments).iterator()),
            COMPOUND_FIELD_TYPE));
    if (hasVersion(message)) {
      document.add(new StringField(VERSION, version(message).bytes(), Field.Store.NO));
    }
    return document;
  }

  private static List<String> textsOf(Message message) {
    // The content of a file message already consists of the file names.
    List<String> secondary =
        message.messageType().equals(Message.FILE_TYPE) ? List.of() : SecondaryTexts.of(message);
    return secondary.isEmpty()
        ? List.of(message.content())
        : Stream.concat(Stream.of(message.content()), secondary.stream()).toList();
  }
}
