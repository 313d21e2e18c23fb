package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.notification.ContactRepository.AddressCase;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Manages notifications and contact addresses. Its records have no case, so clerks cannot see when an applicant reads a
 * notification.
 */
public record DefaultNotificationService(
        TransactionRunner transactions,
        SubjectKeyStore keys,
        MandatePolicy mandates,
        List<NotificationChannel> senders,
        InstantSource clock,
        Duration retention)
        implements NotificationService {

    /** Maximum length of an e-mail address (RFC 5321 §4.5.3.1.3). */
    private static final int MAX_ADDRESS_LENGTH = 254;

    /** Short, because a user is waiting. A slower send continues in the background. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(3);

    @Override
    public List<CaseNotification> list(Actor actor, int limit) {
        int most = Math.clamp(limit, 1, MAX_RESULTS);
        return transactions.run(connection -> findWithCompanies(
                        connection,
                        actor,
                        recipient ->
                                new NotificationRepository(connection).findByApplicant(recipient, oldestListed(), most))
                .sorted(NEWEST_FIRST)
                .limit(most)
                .toList());
    }

    private Stream<CaseNotification> findWithCompanies(
            Connection connection, Actor actor, Function<String, List<CaseNotification>> byRecipient) {
        return Stream.concat(
                byRecipient.apply(actor.personId()).stream(), findForCompanies(connection, actor, byRecipient));
    }

    /** A company has no account, so those who may act for it share its notifications. */
    private Stream<CaseNotification> findForCompanies(
            Connection connection, Actor actor, Function<String, List<CaseNotification>> byRecipient) {
        return mandates.listPrincipals(actor).stream()
                .filter(Principal::isCompany)
                .flatMap(company -> byRecipient.apply(company.id()).stream()
                        .filter(notification -> new CaseRepository(connection)
                                .findSummary(notification.caseNumber())
                                .filter(file -> MandatePolicy.covers(connection, company, file))
                                .isPresent()));
    }

    @Override
    public int unreadCount(Actor actor) {
        return transactions.run(connection -> {
            NotificationRepository notifications = new NotificationRepository(connection);
            return notifications.countUnread(actor.personId(), oldestListed())
                    + (int) findForCompanies(
                                    connection, actor, company -> notifications.findUnread(company, oldestListed()))
                            .count();
        });
    }

    private Instant oldestListed() {
        return clock.instant().minus(retention);
    }

    @Override
    public void markRead(Actor actor, Set<String> ids) {
        runAs(actor, connection -> {
            NotificationRepository notifications = new NotificationRepository(connection);
            List<CaseNotification> read = findWithCompanies(
                            connection, actor, recipient -> notifications.findUnread(recipient, oldestListed()))
                    .filter(notification -> ids.contains(notification.id()))
                    .toList();
            read.forEach(notification -> notifications.markRead(notification, clock.instant()));
            if (!read.isEmpty()) {
                CaseEventRecorder.annotate(
                        connection,
                        new BusinessTransition("notifications-read", clock.instant()).with("count", read.size()));
            }
            return read;
        });
    }

    @Override
    public List<String> channels() {
        return senders.stream().map(NotificationChannel::name).toList();
    }

    @Override
    public List<Contact> contacts(Actor actor) {
        return transactions.run(
                connection -> new ContactRepository(connection).findByApplicant(actor.personId(), keys));
    }

    @Override
    public List<Contact> unverifiedContacts(Actor actor) {
        return transactions.run(connection -> findOldestCase(connection, actor).stream()
                .flatMap(oldestCase -> channels().stream()
                        .flatMap(channel -> findValidVerification(connection, oldestCase, channel).stream()))
                .filter(verification -> !verification.confirmed())
                .map(ContactVerification::contact)
                .toList());
    }

    @Override
    public void requestVerification(Actor actor, Contact contact) {
        NotificationChannel sender = validateContact(contact);
        ContactVerification verification = withApplicantLock(actor, (connection, oldestCase) -> {
            ContactRepository contacts = new ContactRepository(connection);
            ContactVerification next = ContactVerification.next(
                    contacts.findVerification(oldestCase, sender.name(), keys), contact, clock.instant());
            contacts.put(oldestCase, next, keys);
            recordTransition(connection, "contact-offered", sender.name());
            return next;
        });
        Outcome outcome = CompletableFuture.supplyAsync(
                        () -> sender.sendCode(contact, verification.code(), clock.instant()),
                        Thread::startVirtualThread)
                .exceptionally(failure -> Outcome.UNKNOWN) // its message may quote the address
                .completeOnTimeout(Outcome.UNKNOWN, SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (outcome == Outcome.REFUSED || outcome == Outcome.RETRY_LATER) {
            throw new NotPermitted("notification.code-not-sent", Map.of());
        }
    }

    @Override
    public void confirmContact(Actor actor, String channel, String code) {
        boolean verified = withApplicantLock(actor, (connection, oldestCase) -> {
            ContactVerification verification = findValidVerification(connection, oldestCase, channel)
                    .orElseThrow(() -> new InvalidInput("code", "notification.no-code", Map.of()));
            boolean correct = verification.matches(code);
            new ContactRepository(connection)
                    .put(oldestCase, correct ? verification.confirm() : verification.recordFailedAttempt(), keys);
            if (correct) {
                activateContact(connection, oldestCase, verification.contact());
            } else {
                recordTransition(connection, "contact-code-missed", channel);
            }
            return correct;
        });
        if (!verified) { // throw after the commit, so that the attempt is counted
            throw new InvalidInput("code", "notification.code", Map.of());
        }
    }

    @Override
    public void replicateContact(Actor actor, Contact contact) {
        validateContact(contact);
        withApplicantLock(actor, (connection, oldestCase) -> {
            activateContact(connection, oldestCase, contact);
            return contact;
        });
    }

    private void activateContact(Connection connection, AddressCase oldestCase, Contact contact) {
        new ContactRepository(connection).put(oldestCase, contact, keys);
        NotificationRepository notifications = new NotificationRepository(connection);
        for (CaseEntity file : new CaseRepository(connection).findByApplicant(oldestCase.person())) {
            if (file.endedAt().isEmpty()) { // sends the latest state and the notices since
                IntStream.range(
                                Math.max(
                                        1,
                                        notifications.findLatest(file.number()).number()),
                                notifications.nextNumber(file))
                        .filter(number -> notifications
                                .findRecipient(file.number(), number)
                                .equals(oldestCase.person()))
                        .forEach(number -> new NotificationOutboxRepository(connection)
                                .enqueue(file.number(), number, contact.channel(), clock.instant()));
            }
        }
        recordTransition(connection, "contact-set", contact.channel());
    }

    /** Serialises a person's concurrent requests by locking their oldest case, which stores their addresses. */
    private <T> T withApplicantLock(Actor actor, BiFunction<Connection, AddressCase, T> work) {
        AddressCase oldestCase = transactions
                .run(connection -> findOldestCase(connection, actor))
                .orElseThrow(() -> new NotPermitted(
                        transactions.run(connection -> EngineTransaction.of(connection)
                                        .memberScope()
                                        .isShared())
                                ? "notification.no-own-case"
                                : "notification.no-case",
                        Map.of()));
        new CaseKeyProvider(keys).getOrCreate(List.of(actor.personId()));
        return runAs(actor, connection -> {
            new NotificationRepository(connection).lockCase(oldestCase.file().number());
            return work.apply(connection, oldestCase);
        });
    }

    /** Prefers the person's own applications to the cases that they have joined. */
    private static Optional<AddressCase> findOldestCase(Connection connection, Actor actor) {
        CaseRepository cases = new CaseRepository(connection);
        List<CaseEntity> own = cases.findByApplicant(actor.personId());
        return (own.isEmpty() ? cases.findByParty(actor.personId()) : own)
                .stream()
                        .filter(file -> OwnedRows.ownsCase(connection, file.number()))
                        .min(Comparator.comparing(CaseEntity::startedAt).thenComparing(CaseEntity::number))
                        .map(file -> new AddressCase(file, actor.personId()));
    }

    private Optional<ContactVerification> findValidVerification(
            Connection connection, AddressCase oldestCase, String channel) {
        return new ContactRepository(connection)
                .findVerification(oldestCase, channel, keys)
                .filter(verification -> verification.isValid(clock.instant()));
    }

    private NotificationChannel validateContact(Contact contact) {
        NotificationChannel sender = senders.stream()
                .filter(one -> one.name().equals(contact.channel()))
                .findFirst()
                .orElseThrow(() -> new InvalidInput("channel", "notification.channel", Map.of()));
        if (contact.address().length() > MAX_ADDRESS_LENGTH || !sender.accepts(contact.address())) {
            throw new InvalidInput("address", "notification.address", Map.of());
        }
        if (!LANGUAGES.contains(contact.language())) {
            throw new InvalidInput("language", "notification.language", Map.of());
        }
        return sender;
    }

    @Override
    public void unsubscribe(Actor actor, String channel) {
        runAs(actor, connection -> {
            ContactRepository contacts = new ContactRepository(connection);
            Optional<AddressCase> oldestCase = findOldestCase(connection, actor);
            oldestCase.ifPresent(in ->
                    new NotificationRepository(connection).lockCase(in.file().number()));
            Optional<ContactVerification> verification =
                    oldestCase.flatMap(file -> findValidVerification(connection, file, channel));
            verification.ifPresent(open -> contacts.put(oldestCase.orElseThrow(), open.invalidate(), keys));
            boolean known = channels().contains(channel) || contacts.hasRow(actor.personId(), channel);
            if (known && contacts.turnOff(actor.personId(), channel) || verification.isPresent()) {
                recordTransition(connection, "contact-removed", channel);
            }
            return channel;
        });
    }

    private <T> T runAs(Actor actor, Function<Connection, T> work) {
        return transactions.runAs(actor, work::apply);
    }

    private void recordTransition(Connection connection, String type, String channel) {
        CaseEventRecorder.annotate(connection, new BusinessTransition(type, clock.instant()).with("channel", channel));
    }
}
