package io.kodama.platform.blob.s3;

import java.io.IOException;
import software.amazon.awssdk.services.s3.S3Client;

/** Creates the S3 bucket on demand. */
final class Bucket {

  private Bucket() {}

  /**
   * Creates the bucket if it does not exist.
   *
   * @throws RefusedException if the credentials do not permit it
   */
  static void prepare(S3Client client, Calls calls, String name) throws IOException {
    try {
      look(client, calls, name);
    } catch (Calls.Absent absent) {
      try {
        calls.ask(() -> client.createBucket(bucket -> bucket.bucket(name)));
      } catch (RefusedException e) {
        lookAgain(client, calls, name, e); // another server may have created it first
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
