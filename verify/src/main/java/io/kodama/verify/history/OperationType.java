package io.kodama.verify.history;

/** The operations that users perform on messages. */
public enum OperationType {
  SEND,
  EDIT,
  DELETE,
  REACT,
  TAKE_BACK,
  PIN,
  UNPIN,
  /** Sends a message with files. */
  SEND_FILES,
  /** Deletes a file that is unattached or whose message is still being sent. */
  TAKE_BACK_FILE
}
