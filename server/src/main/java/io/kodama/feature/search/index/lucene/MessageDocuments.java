package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.feature.search.index.SecondaryTexts;
import io.kodama.feature.search.index.TextSegmenter;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.Message;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.Term;

/** Converts messages to Lucene documents. Not thread-safe. */
final class MessageDocuments {

  static final String ID = "id";
  static final String KEY = "key";
  static final String ROOM = "room";
  static final String ROOM_VALUE = "room_value";
  static final String SEQ = "seq";
  static final String USER = "user";
  static final String TIME = "time";
  static final String HAS = "has";
  static final String TEXT = "text";
  static final String COMPOUND = "compound";

  private static final FieldType TEXT_FIELD_TYPE = new FieldType();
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

  static Term key(Message message) {
    return new Term(KEY, message.messageId().toString());
  }

  Document toDocument(Message message) {
    Document document = new Document();
    document.add(new LongField(ID, message.messageId().value(), Field.Store.NO));
    document.add(new StringField(KEY, message.messageId().toString(), Field.Store.NO));
    document.add(new StringField(ROOM, message.roomId().toString(), Field.Store.NO));
    document.add(new NumericDocValuesField(ROOM_VALUE, message.roomId().value()));
    document.add(new NumericDocValuesField(SEQ, message.seq()));
    document.add(new StringField(USER, message.userId().toString(), Field.Store.NO));
    document.add(new LongField(TIME, message.timestamp().toEpochMilli(), Field.Store.NO));
    Kind.of(message)
        .forEach(kind -> document.add(new StringField(HAS, kind.name(), Field.Store.NO)));
    List<Segment> segments = segments(message);
    document.add(
        new Field(TEXT, tokenStream.withTokens(IndexTokens.of(segments)), TEXT_FIELD_TYPE));
    document.add(
        new Field(
            COMPOUND,
            compoundStream.withTokens(IndexTokens.ofCompounds(segments)),
            COMPOUND_FIELD_TYPE));
    return document;
  }

  private static List<Segment> segments(Message message) {
    List<Segment> segments = new ArrayList<>(TextSegmenter.split(message.content()));
    // The content of a file message already consists of the file names.
    if (!message.messageType().equals(Message.FILE_TYPE)) {
      for (String text : SecondaryTexts.of(message)) {
        segments.addAll(TextSegmenter.split(text));
      }
    }
    return segments;
  }
}
