package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.PasskeySigner;
import org.chancery.console.account.ReplicatedAccountStore;
import org.chancery.console.account.SecondFactorPrompt;
import org.chancery.console.delivery.MailSender;
import org.chancery.console.delivery.SmsSender;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.notifications.SmsProperties;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.FeatureApi;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.MemberScope;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;
import org.springframework.security.crypto.password.PasswordEncoder;
import tools.jackson.core.JacksonException;

/** Beans shared by all login methods. */
@Configuration(proxyBeanMethods = false)
class LoginConfiguration {

    @Bean
    PeerBroadcaster peerBroadcaster(Engine engine) {
        Ledger ledger = engine.ledger();
        return new PeerBroadcaster(
                ledger.messaging(),
                () -> ledger.status().peers().stream()
                        .map(LedgerStatus.Peer::id)
                        .toList(),
                () -> ledger.memberScope().isShared());
    }

    @Bean
    LoginAuditBuffer loginAuditBuffer(Engine engine, Clock clock) {
        String node = engine.ledger().messaging().map(ClusterMessaging::self).orElse("engine-1");
        return new LoginAuditBuffer(report -> record(report, engine), node, clock);
    }

    @Bean
    AccountStore accounts(Engine engine, LoginAuditBuffer auditBuffer) {
        return new ReplicatedAccountStore(
                engine,
                person -> auditBuffer
                        .findFederatedAccount(person)
                        .or(() -> engine.logins().findFederatedAccount(person))
                        .flatMap(json -> parseFederated(person, json)));
    }

    /** On a shared ledger, another organisation may have stored anything. */
    private static Optional<UserAccount> parseFederated(String person, String json) {
        try {
            return Optional.of(FederatedAccounts.fromJson(json))
                    .filter(account -> account.actor().personId().equals(person));
        } catch (JacksonException | NullPointerException unreadable) {
            return Optional.empty();
        }
    }

    /** Also enrols federated users as staff, as they have no local account. Both commands are idempotent. */
    private static void record(LoginService.Report report, Engine engine) {
        engine.logins().record(report);
        if (!report.federatedAccounts().isEmpty()) {
            engine.organisation()
                    .enrol(report.federatedAccounts().stream()
                            .map(federated -> FederatedAccounts.fromJson(federated.account())
                                    .actor())
                            .toList());
        }
    }

    @Bean
    LoginTicketService loginTicketService(
            Engine engine,
            PeerBroadcaster peers,
            AccountStore accounts,
            LoginProperties settings,
            @Qualifier("clock") Clock clock, // not a demo's, whose jumps would end every session
            Environment environment,
            @Value("${server.servlet.session.timeout}") Duration idle) {
        LoginService logins = engine.logins();
        return new LoginTicketService(
                new LoginTicketCipher(engine.ledger()),
                accounts,
                new FederatedAccounts(
                        settings.provider(),
                        id -> toPersonId(id, engine.ledger().memberScope(), accounts)),
                new LoginStatusTracker(
                        peers, ticket -> hasStarted(logins, ticket), ticket -> hasEnded(logins, ticket), clock, idle),
                clock,
                new LoginTicketService.Limits(idle, settings.maxLifetime()),
                environment.acceptsProfiles(Profiles.of("demo")));
    }

    /** A user who had signed in before the ledger was shared keeps their id. */
    private static String toPersonId(UUID hash, MemberScope scope, AccountStore accounts) {
        String earlier = MemberScope.ALL.personId(hash);
        return scope.isPortal()
                        || accounts.findLocal(earlier)
                                .filter(account ->
                                        scope.ownsDepartment(account.access().organisation()))
                                .isPresent()
                ? earlier
                : scope.personId(hash);
    }

    private static boolean hasStarted(LoginService logins, LoginTicket ticket) {
        try {
            return logins.hasStarted(ticket.login().toString());
        } catch (EngineException unreadable) {
            return false;
        }
    }

    /** Without its database, a node relies on revocations from its peers. It then serves only an error page. */
    private static boolean hasEnded(LoginService logins, LoginTicket ticket) {
        try {
            return logins.hasEnded(ticket.login().toString())
                    || ticket.passkey()
                            .filter(id -> logins.findPasskey(id).isEmpty())
                            .isPresent();
        } catch (EngineException unreadable) {
            return false;
        }
    }

    @Bean
    LoginSessionRegistry loginSessionRegistry(
            LoginTicketService tickets, PeerBroadcaster peers, LoginAuditBuffer auditBuffer, LoginProperties settings) {
        return new LoginSessionRegistry(tickets, peers, auditBuffer, settings.maxSessions());
    }

    @Bean
    LoginMaintenanceScheduler loginMaintenanceScheduler(
            LoginAuditBuffer auditBuffer, LoginSessionRegistry sessionRegistry, LoginProperties settings) {
        return new LoginMaintenanceScheduler(auditBuffer, sessionRegistry, settings.auditInterval());
    }

    @Bean
    FailedLoginRecorder failedLoginRecorder(AccountStore accounts, LoginAuditBuffer auditBuffer) {
        return new FailedLoginRecorder(accounts, auditBuffer);
    }

    @Bean
    PasskeyService passkeys(
            Engine engine,
            AccountStore accounts,
            LoginTicketService tickets,
            LoginSessionRegistry sessionRegistry,
            List<PasskeySigner.Blocklist> blocklists,
            Clock clock) {
        return new PasskeyService(engine.logins(), accounts, tickets, sessionRegistry, blocklists, clock);
    }

    @Bean
    SecondFactorService secondFactorService(LoginProperties settings, PeerBroadcaster peers, Clock clock) {
        return new SecondFactorService(settings.secondFactorRoles(), peers, clock);
    }

    @Bean
    ContactVerifier contactVerifier(
            Optional<MailSender> mail,
            Optional<SmsSender> sms,
            SmsProperties smsSettings,
            PeerBroadcaster peers,
            MessageBundles texts,
            Clock clock,
            Environment environment) {
        return new ContactVerifier(
                mail, sms, smsSettings, peers, texts, clock, environment.acceptsProfiles(Profiles.of("demo")));
    }

    @Bean
    PasswordReauthenticator passwordReauthenticator(
            PasswordAuthenticationProvider passwords, PasskeyService passkeys, Engine engine, Clock clock) {
        return new PasswordReauthenticator(passwords, passkeys, engine, clock);
    }

    @Bean
    SecondFactorPrompt secondFactorPrompt(
            Engine engine, SecondFactorService secondFactor, PasskeyService passkeys, ErrorMessages errors) {
        return onConfirmed -> new SecondFactorPanel(
                AccountPrefill.currentAccount(engine), secondFactor, passkeys, errors, onConfirmed);
    }

    @Bean
    PasswordPolicy passwordPolicy(PasswordEncoder encoder) {
        return new PasswordPolicy(encoder);
    }

    @Bean
    ApiTokenIssuer apiTokenIssuer(Engine engine, Clock clock) {
        return new ApiTokenIssuer(engine.accounts(), clock);
    }

    @Bean
    ApiAuthenticationManager apiAuthenticationManager(
            AccountStore accounts,
            PasswordAuthenticationProvider passwords,
            SecondFactorService secondFactor,
            List<FeatureApi> apis,
            Clock clock) {
        return new ApiAuthenticationManager(accounts, passwords, secondFactor, apis, clock);
    }

    @Bean
    NodeTokenVerifier nodeTokenVerifier(OperatorToken token, Environment environment) {
        return new NodeTokenVerifier(token, !environment.acceptsProfiles(Profiles.of("demo")));
    }
}
