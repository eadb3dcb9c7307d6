package io.kodama.platform.blob.s3;

import java.io.IOException;
import software.amazon.awssdk.services.s3.S3Client;

/** What all files of a store lie in. */
final class Bucket {

  private Bucket() {}

  /**
   * Looks whether it is there, and makes it if it is not.
   *
   * @throws RefusedException when the keys do not allow it
   */
  static void prepare(S3Client client, Calls calls, String name) throws IOException {
    try {
      look(client, calls, name);
    } catch (Calls.Absent absent) {
      try {
        calls.ask(() -> client.createBucket(bucket -> bucket.bucket(name)));
      } catch (RefusedException e) {
        lookAgain(client, calls, name, e); // another server may have made it first
      }
    }
  }

  private static void look(S3Client client, Calls calls, String name) throws IOException {
    calls.ask(() -> client.headBucket(bucket -> bucket.bucket(name)));
  }

  private static void lookAgain(S3Client client, Calls calls, String name, RefusedException refusal)
      throws IOException {
    try {
      look(client, calls, name);
    } catch (Calls.Absent absent) {
      throw refusal;
    }
  }
}
