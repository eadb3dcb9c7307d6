package io.kodama.feature.signin.passkey;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.exception.DataConversionException;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.authenticator.AuthenticatorData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.attestation.statement.NoneAttestationStatement;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.verifier.exception.VerificationException;
import io.kodama.core.auth.AccountName;
import io.kodama.core.auth.Tickets;
import io.kodama.core.auth.Tickets.Purpose;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.oidc.IdentityStore.Unlinked;
import io.kodama.feature.signin.passkey.PasskeyStore.Known;
import io.kodama.feature.signin.passkey.PasskeyStore.NewPasskey;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.model.UserId;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers and verifies passkeys. The challenge is a hash of the ticket that the browser returns,
 * so no state is stored for unfinished ceremonies. No attestation is requested, so any
 * authenticator is allowed. Thread-safe; blocks on the store.
 */
public final class Passkeys {

  private static final Logger LOG = LoggerFactory.getLogger(Passkeys.class);
  private static final String USER = "user";
  private static final String NAME = "name";
  private static final String SHOWN = "displayName";
  private static final String CHALLENGE = "challenge";
  private static final String REQUIRED = "required";

  /**
   * The signature algorithms in order of preference. Every authenticator supports one of the last
   * two.
   */
  private static final List<COSEAlgorithmIdentifier> ALGORITHMS =
      List.of(
          COSEAlgorithmIdentifier.EdDSA,
          COSEAlgorithmIdentifier.ES256,
          COSEAlgorithmIdentifier.RS256);

  private final PasskeyStore store;
  private final Tickets tickets;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final ObjectConverter converter = new ObjectConverter();
  private final WebAuthnManager manager = WebAuthnManager.createNonStrictWebAuthnManager(converter);
  private final AttestedCredentialDataConverter keys =
      new AttestedCredentialDataConverter(converter);

  public Passkeys(PasskeyStore store, Tickets tickets, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.tickets = tickets;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Returns the options for adding a passkey to an account.
   *
   * @param server the public origin, such as {@code https://chat.example}
   * @param team the relying party name that the device shows
   */
  public Ceremony toMake(User user, String server, String team) {
    String ticket =
        tickets.issue(Purpose.NEW_PASSKEY, Map.of(USER, user.userId().toString()), user.userId());
    AccountName profile = new AccountName(user.username(), user.displayName());
    return toMake(ticket, user.userId(), profile, store.of(user.userId()), server, team);
  }

  /** Returns the options for creating the passkey of a new account. */
  public Ceremony toBegin(AccountName profile, String server, String team) {
    UserId id = new UserId(ids.getAsLong());
    String ticket =
        tickets.issue(
            Purpose.FIRST_PASSKEY,
            Map.of(USER, id.toString(), NAME, profile.username(), SHOWN, profile.displayName()));
    return toMake(ticket, id, profile, List.of(), server, team);
  }

  private Ceremony toMake(
      String ticket,
      UserId id,
      AccountName profile,
      List<Passkey> known,
      String server,
      String team) {
    Map<String, Object> options =
        Map.of(
            CHALLENGE,
            Tickets.derived(ticket, CHALLENGE),
            "rp",
            Map.of("id", host(server), NAME, team),
            USER,
            Map.of(
                "id",
                base64(id.toString().getBytes(StandardCharsets.UTF_8)),
                NAME,
                profile.username(),
                SHOWN,
                profile.displayName()),
            "pubKeyCredParams",
            ALGORITHMS.stream()
                .map(one -> Map.of("type", "public-key", "alg", one.getValue()))
                .toList(),
            "excludeCredentials",
            known.stream()
                .map(passkey -> Map.of("type", "public-key", "id", passkey.credentialId()))
                .toList(),
            "authenticatorSelection",
            Map.of("residentKey", REQUIRED, "userVerification", REQUIRED),
            "attestation",
            "none");
    return new Ceremony(json(options), ticket);
  }

  /** Returns the options for signing in with any user's passkey. */
  public Ceremony toUse(String server) {
    String ticket = tickets.issue(Purpose.PASSKEY, Map.of());
    Map<String, Object> options =
        Map.of(
            CHALLENGE,
            Tickets.derived(ticket, CHALLENGE),
            "rpId",
            host(server),
            "userVerification",
            REQUIRED);
    return new Ceremony(json(options), ticket);
  }

  private String json(Map<String, Object> options) {
    return converter.getJsonMapper().writeValueAsString(options);
  }

  private static String host(String server) {
    return Objects.requireNonNullElse(URI.create(server).getHost(), "");
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static ServerProperty expected(String server, String ticket) {
    byte[] challenge = Base64.getUrlDecoder().decode(Tickets.derived(ticket, CHALLENGE));
    return ServerProperty.builder()
        .origin(new Origin(server))
        .rpId(host(server))
        .challenge(new DefaultChallenge(challenge))
        .build();
  }

  /**
   * Verifies and stores a user's new passkey.
   *
   * @param credential the JSON from {@code credential.toJSON()}
   * @param name a label by which the user can recognize it
   * @return false if the credential is invalid or does not match the ticket
   */
  public boolean add(
      UserId user, String server, String ticket, String credential, String name, Actor by) {
    Object whose = tickets.read(Purpose.NEW_PASSKEY, ticket).orElse(Map.of()).get(USER);
    return user.toString().equals(whose)
        && made(server, ticket, credential)
            .map(key -> store.add(user, ids.getAsLong(), key, name, by, clock.instant()))
            .orElse(false);
  }

  /**
   * Verifies the passkey for a new account. Returns empty if the credential is invalid, does not
   * match the ticket, or is already registered.
   */
  public Optional<Newcomer> newcomer(String server, String ticket, String credential, String name) {
    Map<String, Object> claims = tickets.read(Purpose.FIRST_PASSKEY, ticket).orElse(Map.of());
    return UserId.parse(String.valueOf(claims.get(USER)))
        .flatMap(
            id ->
                made(server, ticket, credential)
                    .filter(key -> store.find(key.credentialId()).isEmpty())
                    .map(
                        key ->
                            new Newcomer(
                                id,
                                new AccountName(
                                    String.valueOf(claims.get(NAME)),
                                    String.valueOf(claims.get(SHOWN))),
                                new NewPasskey(ids.getAsLong(), key, name))));
  }

  /** An account that is yet to be created, and its passkey. */
  public record Newcomer(UserId userId, AccountName profile, NewPasskey passkey) {}

  /** Verifies a new credential and consumes its ticket. */
  private Optional<PasskeyStore.Key> made(String server, String ticket, String credential) {
    if (!tickets.spend(ticket)) {
      return Optional.empty();
    }
    List<PublicKeyCredentialParameters> algorithms =
        ALGORITHMS.stream()
            .map(one -> new PublicKeyCredentialParameters(PublicKeyCredentialType.PUBLIC_KEY, one))
            .toList();
    try {
      RegistrationData data =
          manager.verifyRegistrationResponseJSON(
              credential,
              new RegistrationParameters(expected(server, ticket), algorithms, true, true));
      AuthenticatorData<?> made =
          Objects.requireNonNull(data.getAttestationObject()).getAuthenticatorData();
      AttestedCredentialData key = Objects.requireNonNull(made.getAttestedCredentialData());
      return Optional.of(
          new PasskeyStore.Key(
              base64(key.getCredentialId()),
              base64(keys.convert(key)),
              made.getSignCount(),
              made.isFlagBE()));
    } catch (DataConversionException | VerificationException | NullPointerException e) {
      LOG.info("a new passkey was refused: {}", e.toString());
      return Optional.empty();
    }
  }

  /**
   * Returns the user whose passkey signed the challenge, or empty. Never throws for invalid input.
   */
  public Optional<UserId> verify(String server, String ticket, String credential) {
    if (tickets.read(Purpose.PASSKEY, ticket).isEmpty() || !tickets.spend(ticket)) {
      return Optional.empty();
    }
    try {
      AuthenticationData data = manager.parseAuthenticationResponseJSON(credential);
      Optional<Known> known = store.find(base64(data.getCredentialId()));
      if (known.isEmpty()) {
        return Optional.empty();
      }
      manager.verify(
          data,
          new AuthenticationParameters(
              expected(server, ticket), record(known.get().key()), null, true, true));
      long count = Objects.requireNonNull(data.getAuthenticatorData()).getSignCount();
      store.used(known.get().id(), count, clock.instant());
      return Optional.of(known.get().userId());
    } catch (DataConversionException | VerificationException | NullPointerException e) {
      LOG.info("a passkey was refused: {}", e.toString());
      return Optional.empty();
    }
  }

  private CredentialRecordImpl record(PasskeyStore.Key key) {
    return new CredentialRecordImpl(
        new NoneAttestationStatement(),
        true,
        key.backupEligible(),
        null,
        key.signCount(),
        keys.convert(Base64.getUrlDecoder().decode(key.data())),
        null,
        null,
        null,
        null);
  }

  /** Returns a user's passkeys, oldest first. */
  public List<Passkey> of(UserId user) {
    return store.of(user);
  }

  public Unlinked remove(UserId user, long id, Actor by) {
    return store.remove(user, id, by, clock.instant());
  }
}
