package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.feature.CoreServices;
import io.kodama.feature.ldap.DirectoryException.Step;
import io.kodama.feature.signin.PasswordDirectory;
import io.kodama.feature.signin.PasswordDirectory.Result;
import io.kodama.feature.signin.password.PasswordHasher;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.Requester;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a password by finding the user's entry and binding as it, on a new connection.
 *
 * <p>The server keeps a <em>fallback hash</em> of each administrator's last verified password. It
 * is accepted only while the directory is unavailable and no administrator has a local password.
 */
final class LdapSignIn implements PasswordDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(LdapSignIn.class);

  /** Keeps a hanging directory from occupying all request slots. Further sign-ins get 503. */
  private static final int MAX_CONNECTIONS = 32;

  /** Directory servers close the connection on an oversized request. */
  private static final int MAX_PASSWORD_LENGTH = 1024;

  private interface Lookup {
    Optional<DirectoryUser> find(DirectoryReader reader) throws DirectoryException;
  }

  private final CoreServices core;
  private final LdapConfig config;
  private final PasswordHasher hasher;
  private final LdapConnector connector;
  private final LdapAccountStore accounts;
  private final FairShare connections =
      new FairShare("sign-ins", Limits.withoutQueue(MAX_CONNECTIONS, MAX_CONNECTIONS * 3 / 4));

  LdapSignIn(CoreServices core, LdapConfig config, PasswordHasher hasher) {
    this.core = core;
    this.config = config;
    this.hasher = hasher;
    this.connector = new LdapConnector(config.server());
    this.accounts = new LdapAccountStore(core.database());
  }

  @Override
  public boolean manages(UserId user) {
    return accounts.find(user).isPresent();
  }

  @Override
  public Result authenticate(String login, String password, Consumer<String> rateLimit) {
    String name = login.strip();
    return EntryMapper.isValidKey(name)
        ? check(name, password, rateLimit, reader -> findByName(reader, name))
        : new Result.Rejected(null);
  }

  @Override
  public Result verify(UserId user, String password) {
    return accounts
        .find(user)
        .map(
            account ->
                check(
                    account.username(),
                    password,
                    _ -> {},
                    reader -> reader.findById(account.externalId())))
        .filter(
            result ->
                !(result instanceof Result.Accepted(UserId accepted)) || accepted.equals(user))
        .orElse(new Result.Rejected(null));
  }

  /** The username differs from the login if that was taken or is not a valid username. */
  private Optional<DirectoryUser> findByName(DirectoryReader reader, String name)
      throws DirectoryException {
    Optional<DirectoryUser> entry = reader.findByLogin(name);
    if (entry.isPresent()) {
      return entry;
    }
    Optional<LinkedAccount> account = AccountRules.username(name).flatMap(accounts::findByUsername);
    return account.isPresent() ? reader.findById(account.get().externalId()) : Optional.empty();
  }

  private Result check(String name, String password, Consumer<String> rateLimit, Lookup lookup) {
    // A bind with an empty password succeeds as an anonymous one (RFC 4513, 5.1.2). Some servers
    // end a password at NUL.
    if (password.isEmpty() || password.indexOf(0) >= 0 || password.length() > MAX_PASSWORD_LENGTH) {
      return new Result.Rejected(null);
    }
    FairShare.Permit permit = connections.poll(Requester.current().owner());
    if (permit == null && accounts.findFallbackAdmin(name).isEmpty()) {
      return new Result.Unavailable();
    }
    try (permit;
        LDAPConnection connection = connector.open()) {
      DirectoryUser entry =
          lookup
              .find(new DirectoryReader(connection, config, core.clock().instant(), _ -> {}))
              .filter(DirectoryUser::isComplete)
              .orElse(null);
      if (entry == null) {
        return new Result.Rejected(null);
      }
      Optional<LinkedAccount> account = accounts.findByExternalId(entry.id());
      rateLimit.accept(account.map(LinkedAccount::username).orElse(entry.login()));
      return entry.enabled() && bind(connection, entry, password)
          ? admit(entry, account, password)
          : new Result.Rejected(account.map(LinkedAccount::username).orElse(null));
    } catch (DirectoryException e) {
      LOG.warn("Cannot verify a password in the LDAP directory. {}", e.explanation());
      return checkFallback(name, password, rateLimit);
    }
  }

  /**
   * Returns whether the password is correct. Servers report locked accounts with various result
   * codes.
   */
  private static boolean bind(LDAPConnection connection, DirectoryUser entry, String password)
      throws DirectoryException {
    try {
      connection.bind(entry.dn(), password);
      return true;
    } catch (LDAPException e) {
      ResultCode code = e.getResultCode();
      if (code.isClientSideResultCode()
          || List.of(
                  ResultCode.BUSY,
                  ResultCode.UNAVAILABLE,
                  ResultCode.STRONG_AUTH_REQUIRED,
                  ResultCode.CONFIDENTIALITY_REQUIRED)
              .contains(code)) {
        throw DirectoryException.of(Step.BIND, "bind as a user", e);
      }
      return false;
    }
  }

  /**
   * Creates or updates the account. Only a sync links accounts, because only it sees duplicate
   * entries.
   */
  private Result admit(DirectoryUser entry, Optional<LinkedAccount> known, String password) {
    if (known.isEmpty() && accounts.listAdmins().isEmpty()) {
      LOG.warn("Rejected an LDAP sign-in, because the server has no administrator yet");
      return new Result.Rejected(null);
    }
    if (known.isEmpty() && config.sync().relinkBy() != LdapConfig.LinkBy.NONE) {
      LOG.warn(
          "Rejected a first LDAP sign-in until the next sync, because ldap.users.relink-by is set");
      new SyncStateStore(core.database()).requestSync();
      return new Result.Rejected(null);
    }
    UserPlan plan =
        new UserPlan(
            List.of(entry),
            known.stream().toList(),
            accounts,
            config.sync(),
            core.clock().instant(),
            problem -> LOG.warn("Rejected an LDAP sign-in. {}", problem.detail()));
    // Only a sync knows whether the holder of the new username was renamed too.
    if (plan.update.removeIf(
        match ->
            match.needsNewUsername() && accounts.findByUsername(entry.usernameKey()).isPresent())) {
      new SyncStateStore(core.database()).requestSync();
    }
    if (plan.link.isEmpty()) {
      new UserPlanWriter(core.database(), core.ids(), core.clock(), DirectorySync.ACTOR)
          .apply(plan);
    }
    if (!plan.create.isEmpty() || !plan.link.isEmpty() || !plan.reactivate.isEmpty()) {
      core.revocations().refresh();
      new SyncStateStore(core.database()).requestSync(); // adds the user to groups
    }
    LinkedAccount account = accounts.findByExternalId(entry.id()).orElse(null);
    if (account == null || account.deactivated()) {
      return new Result.Rejected(account == null ? null : account.username());
    }
    if (account.admin()) {
      hasher.hash(password).ifPresent(hash -> accounts.setFallbackHash(account.id(), hash));
    }
    return new Result.Accepted(account.id());
  }

  private Result checkFallback(String name, String password, Consumer<String> rateLimit) {
    LinkedAccount admin = accounts.findFallbackAdmin(name).orElse(null);
    if (admin == null) {
      return new Result.Unavailable();
    }
    rateLimit.accept(admin.username());
    return switch (hasher.verify(password, admin.fallbackHash())) {
      case MATCHES -> {
        LOG.atWarn()
            .addKeyValue("userId", admin.id())
            .log("Accepted an administrator's last known password during an LDAP outage");
        yield new Result.Accepted(admin.id());
      }
      case DIFFERS -> new Result.Rejected(admin.username());
      case BUSY -> new Result.Unavailable();
    };
  }
}
