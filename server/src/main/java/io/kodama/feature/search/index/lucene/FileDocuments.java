package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.IndexedFile;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.Term;

/**
 * Converts the text of a file to Lucene documents, its chunks. Lucene can flush its buffer only
 * between documents, so the size of a chunk bounds the memory for indexing. A chunk has none of the
 * fields that select messages, and {@link FileChunks} finds its message.
 */
final class FileDocuments {

  /** The ID of a chunk's message. */
  static final String MESSAGE_ID = "chunk_message_id";

  /** Holds the terms that identify the room, the message, the file and the text of a chunk. */
  private static final String OWNER = "chunk_owner";

  /** Each character can be a new term, which takes about 100 bytes of the buffer. */
  private static final int CHUNK_CHARS = 16 * 1024;

  private FileDocuments() {}

  static Term chunksOf(RoomId room) {
    return new Term(OWNER, room.toString());
  }

  static Term chunksOf(MessagePosition message) {
    return new Term(OWNER, message.roomId() + "/" + message.seq());
  }

  static Term chunksOf(IndexedFile file) {
    return new Term(
        OWNER, chunksOf(MessagePosition.of(file.message())).text() + "/" + file.index());
  }

  /** Only the last chunk has this term, so a file that was written in part lacks it. */
  static Term version(IndexedFile file) {
    return new Term(OWNER, chunksOf(file).text() + "/" + file.version());
  }

  /** Returns the exclusive end of the chunk that starts at a passage. */
  static int endOfChunk(List<String> passages, int from) {
    int end = from;
    for (int chars = 0; end < passages.size() && chars < CHUNK_CHARS; end++) {
      chars += passages.get(end).length();
    }
    return end;
  }

  static Document toChunk(IndexedFile file, List<String> passages, int from, int to) {
    Message message = file.message();
    Document chunk = new Document();
    chunk.add(new NumericDocValuesField(MESSAGE_ID, message.messageId().value()));
    addTerm(chunk, chunksOf(message.roomId()));
    addTerm(chunk, chunksOf(MessagePosition.of(message)));
    addTerm(chunk, chunksOf(file));
    if (to == passages.size()) {
      addTerm(chunk, version(file));
    }
    chunk.add(
        new Field(
            MessageDocuments.FILE_TEXT,
            new ListTokenStream().withTokens(FileTokens.of(file.index(), passages, from, to)),
            MessageDocuments.TEXT_FIELD_TYPE));
    return chunk;
  }

  private static void addTerm(Document chunk, Term term) {
    chunk.add(new StringField(term.field(), term.bytes(), Field.Store.NO));
  }
}
