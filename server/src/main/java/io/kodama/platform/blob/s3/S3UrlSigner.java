package io.kodama.platform.blob.s3;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.S3Utilities;

/**
 * Creates presigned S3 URLs that are valid for one to two hours. A file's URL stays the same within
 * an hour, so that browsers can cache it. The SDK's {@code S3Presigner} cannot do this, because it
 * signs with the current time regardless of its clock. Thread-safe; makes no network calls.
 */
final class S3UrlSigner {

  private static final Duration URL_LIFETIME = Duration.ofHours(2);
  private static final Duration MINIMUM_LIFETIME = Duration.ofHours(1);
  private static final String CACHE_CONTROL = "private, max-age=86400, immutable";

  private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
  private final S3Utilities utilities;
  private final S3Credentials credentials;
  private final String bucket;
  private final String region;
  private final InstantSource clock;

  /**
   * @param endpoint the store's URL for browsers
   */
  S3UrlSigner(S3Config config, S3Credentials credentials, URI endpoint, InstantSource clock) {
    this.bucket = config.bucket();
    this.region = config.region();
    this.clock = clock;
    this.credentials = credentials;
    this.utilities =
        S3Utilities.builder()
            .region(Region.of(region))
            .endpoint(endpoint)
            .s3Configuration(
                S3Configuration.builder()
                    .pathStyleAccessEnabled(config.pathStyle())
                    .profileFile(S3ClientFactory.NO_PROFILES)
                    .build())
            .build();
  }

  /** Empty if the credentials expire within an hour, because a link expires with them. */
  Optional<URI> sign(String key, String contentType, String disposition) {
    return credentials
        .validUntil(clock.instant().plus(MINIMUM_LIFETIME))
        .map(identity -> sign(identity, key, contentType, disposition));
  }

  private URI sign(
      AwsCredentialsIdentity identity, String key, String contentType, String disposition) {
    Instant hour = clock.instant().truncatedTo(ChronoUnit.HOURS);
    SdkHttpRequest request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.GET)
            .uri(URI.create(utilities.getUrl(file -> file.bucket(bucket).key(key)).toString()))
            .putRawQueryParameter("response-cache-control", CACHE_CONTROL)
            .putRawQueryParameter("response-content-disposition", disposition)
            .putRawQueryParameter("response-content-type", contentType)
            .build();
    return signer
        .sign(
            signing ->
                signing
                    .identity(identity)
                    .request(request)
                    .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(hour, ZoneOffset.UTC))
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                    .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "s3")
                    .putProperty(AwsV4FamilyHttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
                    .putProperty(AwsV4FamilyHttpSigner.EXPIRATION_DURATION, URL_LIFETIME)
                    .putProperty(AwsV4FamilyHttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                    .putProperty(AwsV4FamilyHttpSigner.DOUBLE_URL_ENCODE, false)
                    .putProperty(AwsV4FamilyHttpSigner.NORMALIZE_PATH, false))
        .request()
        .getUri();
  }
}
