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
 * Makes and checks passkeys. The challenge is a hash of the ticket that the browser brings back, so
 * nothing is kept of who begins. Whoever made or bought the authenticator is not asked for: people
 * may use any. Thread-safe; blocks on the store.
 */
public final class Passkeys {

  private static final Logger LOG = LoggerFactory.getLogger(Passkeys.class);
  private static final String USER = "user";
  private static final String NAME = "name";
  private static final String SHOWN = "displayName";
  private static final String CHALLENGE = "challenge";
  private static final String REQUIRED = "required";

  /** What authenticators sign with, the best first: every one knows one of the last two. */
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
   * What a browser makes a passkey by.
   *
   * @param server as people reach it, such as {@code https://chat.example}
   * @param team what the device calls it
   */
  public Ceremony toMake(User user, String server, String team) {
    String ticket =
        tickets.issue(Purpose.NEW_PASSKEY, Map.of(USER, user.userId().toString()), user.userId());
    AccountName profile = new AccountName(user.username(), user.displayName());
    return toMake(ticket, user.userId(), profile, store.of(user.userId()), server, team);
  }

  /** The same for somebody who is to have an account with it. */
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

  /** What a browser uses one by, whosever it is. */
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
   * Keeps a new passkey of a user.
   *
   * @param credential JSON as browsers make it ({@code credential.toJSON()})
   * @param name for the person to know it again
   * @return false when it is none, or none that was asked for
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
   * Who somebody is to be who has made a passkey for a new account. Nothing for what is none, was
   * not asked for, or is somebody's already.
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

  /** Somebody without an account, and what they will sign in with. */
  public record Newcomer(UserId userId, AccountName profile, NewPasskey passkey) {}

  /** What a browser has made by a ticket, which is used up by that. */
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

  /** Whose passkey signed the challenge. Nothing for anything else; never throws for it. */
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

  /** Those of a user, the oldest first. */
  public List<Passkey> of(UserId user) {
    return store.of(user);
  }

  public Unlinked remove(UserId user, long id, Actor by) {
    return store.remove(user, id, by, clock.instant());
  }
}
