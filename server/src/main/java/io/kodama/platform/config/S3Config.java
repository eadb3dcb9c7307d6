package io.kodama.platform.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A store that speaks S3, for the files that people send.
 *
 * @param endpoint empty for Amazon's own
 * @param prefix before the names of all files there; empty or with a slash at its end
 * @param sessionToken empty unless the keys are temporary
 * @param timeout for a connection, and for an answer to a short question
 * @param publicEndpoint where browsers reach it; empty where files pass through this server
 * @param drafts folder for files on their way there
 * @param isFirst whether new files go there; otherwise it is only read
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
    boolean isFirst) {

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

  /** Whether what is sent there carries a checksum that the store holds it to. */
  public enum Checksums {
    ON,
    /** Only where S3 demands one; for stores that do not know the newer ways. */
    REQUIRED
  }

  /** Where new files go when there are two places. */
  public enum Place {
    FOLDER,
    S3
  }

  /** What a page has to let its pictures come from; empty where they come from this server. */
  public Optional<String> publicOrigin() {
    return publicEndpoint.map(
        place ->
            pathStyle
                ? place.toString()
                : place.getScheme() + "://" + bucket + "." + place.getAuthority());
  }

  /** Without the keys. */
  @Override
  public String toString() {
    return "S3Config[%s, %s, %s]"
        .formatted(endpoint.map(URI::toString).orElse("Amazon"), bucket, prefix);
  }
}
