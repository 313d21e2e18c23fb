package org.chancery.console.access;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.Workplace;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Members;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/** Beans shared by all login methods. */
@Configuration(proxyBeanMethods = false)
class LoginParts {

    @Bean
    OtherNodes otherNodes(Engine engine) {
        Ledger ledger = engine.ledger();
        return new OtherNodes(
                ledger.members(),
                () -> ledger.status().peers().stream()
                        .map(LedgerStatus.Peer::id)
                        .toList());
    }

    @Bean
    LoginJournal loginJournal(Engine engine, Accounts accounts, Clock clock) {
        Logins logins = engine.workplace().logins();
        String node = engine.ledger().members().map(Members::self).orElse("engine-1");
        LoginJournal journal = new LoginJournal(report -> record(report, engine.workplace()), node, clock);
        accounts.knowGuests(
                person -> journal.guest(person).or(() -> guest(logins, person)).map(Guests::read));
        return journal;
    }

    /** Also enrols federated users as staff, as they are not in the accounts file. Both commands are idempotent. */
    private static void record(Logins.Report report, Workplace workplace) {
        workplace.logins().note(report);
        if (!report.guests().isEmpty()) {
            workplace
                    .duties()
                    .enrol(report.guests().stream()
                            .map(guest -> Guests.read(guest.account()).actor())
                            .toList());
        }
    }

    /** Ignores errors, so that no view fails because a name is unavailable. */
    private static Optional<String> guest(Logins logins, String person) {
        try {
            return logins.guest(person);
        } catch (EngineException unreadable) {
            return Optional.empty();
        }
    }

    @Bean
    LoginTickets loginTickets(
            Engine engine,
            OtherNodes others,
            Accounts accounts,
            LoginSettings settings,
            Clock clock,
            Environment environment,
            @Value("${server.servlet.session.timeout}") Duration idle) {
        Logins logins = engine.workplace().logins();
        return new LoginTickets(
                engine.ledger().cipher(),
                accounts,
                new Guests(settings.provider()),
                new EndedLogins(others, ticket -> hasEnded(logins, ticket), clock, idle),
                clock,
                new LoginTickets.Limits(idle, settings.longest()),
                environment.acceptsProfiles(Profiles.of("demo")));
    }

    /** Without its database, a node relies on revocations from its peers. It then serves only an error page. */
    private static boolean hasEnded(Logins logins, LoginTicket ticket) {
        try {
            return logins.hasEnded(ticket.login().toString())
                    || ticket.passkey()
                            .filter(id -> logins.passkey(id).isEmpty())
                            .isPresent();
        } catch (EngineException unreadable) {
            return false;
        }
    }

    @Bean
    OpenLogins openLogins(LoginTickets tickets, OtherNodes others, LoginJournal journal, LoginSettings settings) {
        return new OpenLogins(tickets, others, journal, settings.atOnce());
    }

    @Bean
    LoginRounds loginRounds(LoginJournal journal, OpenLogins open, LoginSettings settings) {
        return new LoginRounds(journal, open, settings.recordEach());
    }

    @Bean
    FailedLogins failedLogins(Accounts accounts, LoginJournal journal) {
        return new FailedLogins(accounts, journal);
    }

    @Bean
    Passkeys passkeys(Engine engine, Accounts accounts, LoginTickets tickets, OpenLogins open, Clock clock) {
        return new Passkeys(engine.workplace().logins(), accounts, tickets, open, clock);
    }
}
