package io.kodama.platform.blob.s3;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * An S3-compatible store for uploaded files.
 *
 * @param endpoint empty for Amazon S3
 * @param prefix the prefix of all object keys; empty, or ends with a slash
 * @param sessionToken empty unless the keys are temporary
 * @param timeout the limit for connecting and for a small request
 * @param publicEndpoint the URL that browsers use; empty if downloads pass through this server
 * @param drafts the folder for temporary files that await upload
 * @param isPrimary whether new files are written there; otherwise it is only read
 */
public record S3Config(
    Optional<URI> endpoint,
    String region,
    String bucket,
    String prefix,
    CredentialSource credentials,
    String accessKey,
    String secretKey,
    String sessionToken,
    boolean pathStyle,
    Checksums checksums,
    Duration timeout,
    Optional<URI> publicEndpoint,
    Path drafts,
    boolean isPrimary) {

  /** Where the credentials that sign requests come from. */
  public enum CredentialSource {
    /** The configured keys. */
    KEYS,
    /** An IAM role assumed with a token file, as with IAM roles for service accounts (IRSA). */
    WEB_IDENTITY,
    /** The container credentials endpoint of EKS Pod Identity or an ECS task role. */
    CONTAINER,
    /** The EC2 instance metadata service. */
    INSTANCE_PROFILE;

    /** Returns the value of {@code files.s3.credentials} that selects this source. */
    public String settingValue() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Whether uploads carry a checksum that the store verifies. */
  public enum Checksums {
    ON,
    /** Only where S3 requires one, for stores that do not support the newer checksums. */
    REQUIRED
  }

  /** Where new files are written when both a folder and a bucket are configured. */
  public enum PrimaryStorage {
    FOLDER,
    S3
  }

  /**
   * Returns the origin from which the web app must allow images, or empty if this server serves
   * them.
   */
  public Optional<String> publicOrigin() {
    return publicEndpoint.map(
        url ->
            pathStyle
                ? url.toString()
                : url.getScheme() + "://" + bucket + "." + url.getAuthority());
  }

  /** Returns the configuration of another location in the same service. */
  public S3Config withLocation(String otherBucket, String otherPrefix) {
    return new S3Config(
        endpoint,
        region,
        otherBucket,
        otherPrefix,
        credentials,
        accessKey,
        secretKey,
        sessionToken,
        pathStyle,
        checksums,
        timeout,
        publicEndpoint,
        drafts,
        isPrimary);
  }

  /** Omits the keys. */
  @Override
  public String toString() {
    return "S3Config[%s, %s, %s]"
        .formatted(endpoint.map(URI::toString).orElse("Amazon"), bucket, prefix);
  }
}
