package io.kodama.core.call;

import java.util.Collection;
import java.util.List;

/** A gateway's access to the stored calls. Methods block, and throw if the database is down. */
public interface CallDirectory {

  /** Returns the current version of every call that has not ended, read from the primary. */
  List<Call> listCalls();

  /**
   * Records that these participants are connected now. A participant for whom no gateway does this
   * expires, whether the connection closed or its gateway was killed. Unknown ids are ignored.
   */
  void renewParticipants(Collection<String> sessionIds);
}
