package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Pieces;
import io.kodama.feature.search.index.Pieces.Piece;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.Attachment;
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
final class Documents {

  static final String ID = "id";
  static final String KEY = "key";
  static final String ROOM = "room";
  static final String ROOM_VALUE = "room_value";
  static final String SEQ = "seq";
  static final String USER = "user";
  static final String TIME = "time";
  static final String HAS = "has";
  static final String TEXT = "text";

  private static final FieldType WORDS = new FieldType();

  static {
    WORDS.setTokenized(true);
    WORDS.setOmitNorms(true);
    WORDS.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
    WORDS.freeze();
  }

  private final TokenFeed feed = new TokenFeed();

  static Term key(Message message) {
    return new Term(KEY, message.messageId().toString());
  }

  Document of(Message message) {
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
    document.add(new Field(TEXT, feed.with(Tokens.of(pieces(message))), WORDS));
    return document;
  }

  private static List<Piece> pieces(Message message) {
    List<Piece> pieces = new ArrayList<>(Pieces.of(message.content()));
    if (!message
        .messageType()
        .equals(Message.FILE_TYPE)) { // in a file message, the content already is the file names
      for (Attachment file : message.files()) {
        pieces.addAll(Pieces.of(file.name()));
      }
    }
    return pieces;
  }
}
