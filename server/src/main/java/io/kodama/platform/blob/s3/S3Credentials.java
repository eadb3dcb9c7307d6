package io.kodama.platform.blob.s3;

import io.kodama.platform.blob.s3.S3Config.CredentialSource;
import io.kodama.platform.config.ConfigException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.IoUtils;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The credentials from the one source that {@code files.s3.credentials} selects. The SDK's default
 * provider chain is never used, so a metadata service is contacted only when it is selected. The
 * SDK's providers cache role credentials and renew them on the calling thread. Thread-safe.
 */
final class S3Credentials implements AwsCredentialsProvider, SdkAutoCloseable {

  private final CredentialSource source;
  private final AwsCredentialsProvider provider;
  private final @Nullable StsClient sts;
  private volatile @Nullable AwsCredentials latest;

  /**
   * Contacts nothing yet.
   *
   * @throws ConfigException if the environment lacks a variable that the source requires
   */
  S3Credentials(S3Config config) {
    source = config.credentials();
    requireEnvironment(source);
    sts = source == CredentialSource.WEB_IDENTITY ? sts(config) : null;
    provider =
        switch (source) {
          case KEYS -> StaticCredentialsProvider.create(keys(config));
          case WEB_IDENTITY ->
              StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts).build();
          case CONTAINER -> ContainerCredentialsProvider.builder().build();
          case INSTANCE_PROFILE ->
              InstanceProfileCredentialsProvider.builder()
                  .profileFile(S3ClientFactory.NO_PROFILES)
                  .build();
        };
  }

  private static AwsCredentials keys(S3Config config) {
    return config.sessionToken().isEmpty()
        ? AwsBasicCredentials.create(config.accessKey(), config.secretKey())
        : AwsSessionCredentials.create(
            config.accessKey(), config.secretKey(), config.sessionToken());
  }

  private static StsClient sts(S3Config config) {
    return StsClient.builder()
        .region(Region.of(config.region()))
        .credentialsProvider(AnonymousCredentialsProvider.create())
        .overrideConfiguration(S3ClientFactory.overrideConfiguration(config))
        .httpClientBuilder(S3ClientFactory.httpClient(config))
        .build();
  }

  private static void requireEnvironment(CredentialSource source) {
    if (source == CredentialSource.WEB_IDENTITY
        && !(isSet(SdkSystemSetting.AWS_ROLE_ARN)
            && isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE))) {
      throw new ConfigException(
          "files.s3.credentials: web-identity requires the variables AWS_ROLE_ARN and"
              + " AWS_WEB_IDENTITY_TOKEN_FILE. On EKS, annotate the pod's service account with"
              + " eks.amazonaws.com/role-arn",
          null);
    }
    if (source == CredentialSource.CONTAINER
        && !isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
        && !isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)) {
      throw new ConfigException(
          "files.s3.credentials: container requires the variable AWS_CONTAINER_CREDENTIALS_FULL_URI"
              + " or AWS_CONTAINER_CREDENTIALS_RELATIVE_URI. Create an EKS Pod Identity association"
              + " or assign an ECS task role",
          null);
    }
  }

  private static boolean isSet(SdkSystemSetting setting) {
    return setting.getStringValue().filter(value -> !value.isBlank()).isPresent();
  }

  /** Blocks while role credentials are fetched. */
  @Override
  public AwsCredentials resolveCredentials() {
    try {
      AwsCredentials credentials = provider.resolveCredentials();
      latest = credentials;
      return credentials;
    } catch (RuntimeException e) {
      // Providers also throw exceptions that callers would not recognize as an unavailable store.
      throw SdkClientException.create(
          "cannot obtain S3 credentials from %s: %s"
              .formatted(source.settingValue(), e.getMessage()),
          e);
    }
  }

  /**
   * Returns the most recently used credentials, unless they are a role's and may expire before the
   * given time. Does not block.
   */
  Optional<AwsCredentials> validUntil(Instant time) {
    return Optional.ofNullable(latest)
        .filter(
            credentials ->
                source == CredentialSource.KEYS
                    || credentials.expirationTime().filter(time::isBefore).isPresent());
  }

  @Override
  public void close() {
    IoUtils.closeIfCloseableV2(provider, null);
    IoUtils.closeIfCloseableV2(sts, null);
  }
}
