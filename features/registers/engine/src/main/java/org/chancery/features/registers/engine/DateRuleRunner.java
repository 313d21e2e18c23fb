package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.registers.DateRule;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.engine.DeclarationRepository.Declared;
import org.chancery.features.registers.engine.DueRuleRepository.DueRule;
import org.chancery.ledger.MemberScope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A background task of the leader that applies the date rules whose day has come, each in its own record. */
final class DateRuleRunner {

    private static final Logger LOG = LoggerFactory.getLogger(DateRuleRunner.class);

    /** Leaves time for the leader's other tasks. */
    private static final int MAX_PER_RUN = 100;

    private static final Duration HELD_DELAY = Duration.ofHours(1);
    private static final Duration RETRY_DELAY = Duration.ofDays(1);

    private final ModuleContext context;

    DateRuleRunner(ModuleContext context) {
        this.context = context;
    }

    void run() {
        Instant now = context.clock().instant();
        for (DueRule due : context.transactions().run(connection -> findDue(connection, now))) {
            try {
                whileLocked(due, connection -> apply(connection, due));
            } catch (EngineException.NotPermitted
                    | EngineException.InvalidInput
                    | EngineException.NotFound
                    | EngineException.Failed refused) {
                LOG.warn(
                        "The date rule {} of the register {} will be tried again in a day: {}",
                        due.rule(),
                        due.register(),
                        refused.code());
                whileLocked(due, connection -> new DueRuleRepository(connection).postpone(due, now.plus(RETRY_DELAY)));
            }
        }
    }

    private List<DueRule> findDue(Connection connection, Instant now) {
        MemberScope member = context.ledger().memberScope();
        for (int limit = MAX_PER_RUN; ; limit *= 4) {
            List<DueRule> due = new DueRuleRepository(connection).findDue(now, limit);
            List<DueRule> own = due.stream()
                    .filter(one -> !member.isShared()
                            || new DeclarationRepository(connection)
                                    .find(one.register()).stream()
                                            .map(Declared::declaration)
                                            .allMatch(register -> applies(
                                                    member,
                                                    register,
                                                    register.dateRule(one.rule())
                                                            .orElseThrow())))
                    .limit(MAX_PER_RUN)
                    .toList();
            if (own.size() == MAX_PER_RUN || due.size() < limit) {
                return own;
            }
        }
    }

    /** On a shared ledger, a rule is applied by the organisation that owns what it changes. */
    static boolean applies(MemberScope member, RegisterDeclaration register, DateRule rule) {
        return switch (rule.action()) {
            case DateRule.Remind _ -> member.isPortal();
            case DateRule.OpenCase open -> member.ownsService(open.service());
            case DateRule.Update _ -> member.ownsDepartment(register.custodian());
        };
    }

    private void whileLocked(DueRule due, Consumer<Connection> work) {
        context.transactions().runWithRetry(connection -> {
            new EntryRepository(connection, due.register()).lock(due.key());
            if (new DueRuleRepository(connection).isQueued(due)) {
                work.accept(connection);
            }
            return due;
        });
    }

    private void apply(Connection connection, DueRule due) {
        Declared register =
                new DeclarationRepository(connection).find(due.register()).orElseThrow();
        DateRule rule = register.declaration().dateRule(due.rule()).orElseThrow();
        EntryRepository entries = new EntryRepository(connection, due.register());
        EntryVersion entry = entries.findLatest(due.key()).orElseThrow();
        EntryFactory factory = new EntryFactory(register.declaration(), context.config(), rule.name());
        DueRuleRepository queue = new DueRuleRepository(connection);
        if (rule.findDueDay(entry.values()).filter(factory.today()::isBefore).isPresent()) {
            return; // a case has moved the date since it was found due
        }
        if (rule.action() instanceof DateRule.Update
                && entries.findHolder(due.key()).isPresent()) {
            queue.postpone(due, factory.now().plus(HELD_DELAY));
            return;
        }
        queue.delete(due);
        BusinessTransition event = new BusinessTransition("date-rule-applied", factory.now())
                .with("register", due.register())
                .with("rule", rule.name())
                .with("keyHash", EntryVersion.keyHash(due.register(), due.key()));
        if (rule.applies(entry.values(), factory.today())) {
            switch (rule.action()) {
                case DateRule.Remind remind -> remind(connection, register, rule, entry);
                case DateRule.OpenCase open -> openCase(connection, register.declaration(), open.service(), entry);
                case DateRule.Update update -> update(entries, factory, update, entry, event);
            }
        }
        CaseEventRecorder.annotate(connection, event);
    }

    /** A holder without an account gets no message, and sees the reminder if they sign up in time. */
    private void remind(Connection connection, Declared register, DateRule rule, EntryVersion entry) {
        EngineServices services = context.services().direct();
        FormField holder = register.declaration()
                .holder()
                .flatMap(found -> register.declaration().field(found.field()))
                .orElseThrow();
        HolderIndex.findHolder(entry, holder.key())
                .flatMap(number -> holder.identifiesPerson()
                        ? services.service(AccountService.class)
                                .findByIdentifier(number)
                                .map(UserAccount::personId)
                        : services.service(MandateService.class).findLegalRepresentative(Principal.companyId(number)))
                .ifPresent(person -> services.service(IdentityBindingService.class)
                        .addReminder(
                                person,
                                new ReminderComposer(context.models(), connection, register).compose(rule, entry)));
    }

    private void openCase(Connection connection, RegisterDeclaration register, String service, EntryVersion entry) {
        context.runtime().requireNotSuspended(service);
        ProcessMetadata process = context.models().process(context.models().requireActiveDefinition(service));
        FormSchema form = new FormSchema(
                service,
                Stream.concat(Stream.of(register.key()), process.messaging().fieldsAt(service).stream())
                        .distinct()
                        .sorted()
                        .map(key -> FormField.officeInput(key, key.equals(register.key())))
                        .toList());
        context.runtime()
                .open(
                        connection,
                        service,
                        form,
                        entry.values(),
                        UUID.randomUUID().toString());
    }

    private static void update(
            EntryRepository entries,
            EntryFactory factory,
            DateRule.Update update,
            EntryVersion latest,
            BusinessTransition event) {
        if (update.value().equals(latest.values().get(update.field()))) {
            return;
        }
        EntryVersion entry = factory.next(
                latest.key(),
                Optional.of(latest),
                RegisterService.Change.DATE_RULE,
                Map.of(update.field(), update.value()),
                Optional.of(latest.validFrom()).filter(factory.today()::isBefore));
        entries.insert(factory.declaration(), Optional.of(latest), entry);
        new ChangeRepository(entries.connection(), entry.register())
                .append(EntryRepository.stripe(entry.key()), List.of(entry.key()));
        entry.toPublic().forEach(event::with);
        if (factory.declaration().open()) {
            event.publish();
        }
    }
}
