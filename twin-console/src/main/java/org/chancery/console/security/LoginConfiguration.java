package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.LoginService;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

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
                        .toList());
    }

    @Bean
    LoginAuditBuffer loginAuditBuffer(Engine engine, AccountStore accounts, Clock clock) {
        LoginService logins = engine.logins();
        String node = engine.ledger().messaging().map(ClusterMessaging::self).orElse("engine-1");
        LoginAuditBuffer auditBuffer = new LoginAuditBuffer(report -> record(report, engine), node, clock);
        accounts.setFederatedLookup(person -> auditBuffer
                .findFederatedAccount(person)
                .or(() -> findFederatedAccount(logins, person))
                .map(FederatedAccounts::fromJson));
        return auditBuffer;
    }

    /** Also enrols federated users as staff, as they are not in the accounts file. Both commands are idempotent. */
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

    /** Ignores errors, so that no view fails because a name is unavailable. */
    private static Optional<String> findFederatedAccount(LoginService logins, String person) {
        try {
            return logins.findFederatedAccount(person);
        } catch (EngineException unreadable) {
            return Optional.empty();
        }
    }

    @Bean
    LoginTicketService loginTicketService(
            Engine engine,
            PeerBroadcaster peers,
            AccountStore accounts,
            LoginProperties settings,
            Clock clock,
            Environment environment,
            @Value("${server.servlet.session.timeout}") Duration idle) {
        LoginService logins = engine.logins();
        return new LoginTicketService(
                engine.ledger().cipher(),
                accounts,
                new FederatedAccounts(settings.provider()),
                new LoginRevocationList(peers, ticket -> hasEnded(logins, ticket), clock, idle),
                clock,
                new LoginTicketService.Limits(idle, settings.maxLifetime()),
                environment.acceptsProfiles(Profiles.of("demo")));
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
            Clock clock) {
        return new PasskeyService(engine.logins(), accounts, tickets, sessionRegistry, clock);
    }
}
