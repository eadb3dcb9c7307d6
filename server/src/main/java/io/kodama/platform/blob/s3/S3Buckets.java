package io.kodama.platform.blob.s3;

import java.io.IOException;
import software.amazon.awssdk.services.s3.S3Client;

/** Creates the S3 bucket on demand. */
final class S3Buckets {

  private S3Buckets() {}

  /**
   * Creates the bucket if it does not exist.
   *
   * @throws S3RejectedException if the credentials do not permit it
   */
  static void ensureExists(S3Client client, S3RequestExecutor calls, String name)
      throws IOException {
    try {
      requireExists(client, calls, name);
    } catch (S3RequestExecutor.NotFoundException absent) {
      try {
        calls.execute(() -> client.createBucket(bucket -> bucket.bucket(name)));
      } catch (S3RejectedException e) {
        recheck(client, calls, name, e); // another server may have created it first
      }
    }
  }

  private static void requireExists(S3Client client, S3RequestExecutor calls, String name)
      throws IOException {
    calls.execute(() -> client.headBucket(bucket -> bucket.bucket(name)));
  }

  private static void recheck(
      S3Client client, S3RequestExecutor calls, String name, S3RejectedException rejection)
      throws IOException {
    try {
      requireExists(client, calls, name);
    } catch (S3RequestExecutor.NotFoundException absent) {
      throw rejection;
    }
  }
}
