package org.chancery.engine.signing;

import static org.chancery.engine.signing.MismatchException.require;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.CaseStarter;
import org.chancery.engine.cluster.CommandSigner;
import org.chancery.engine.command.AuthorizationInterceptor;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.documents.AuthoredRowReader;
import org.chancery.engine.documents.DefaultStandardActionService;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.persistence.FormSubmission;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.validation.AuthoredTables;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Decides whether a record from another organisation does what this node's user has asked for. It repeats the command's
 * authorisation, and compares the case, the task, the form and its values. Unlike the ledger's validator, it can use the
 * clock and personal data, and a wrong refusal fails only one command. Thread-safe.
 */
public record CommandRecordMatcher(
        TransactionRunner transactions,
        CaseStarter starter,
        DefaultUserTaskService tasks,
        DefaultStandardActionService actions,
        PartyService parties,
        MandatePolicy mandates,
        SubjectKeyStore keys,
        EngineConfig config)
        implements CommandSigner.RecordMatcher {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    /** The events whose validity depends on who has acted, each with a pattern for the commands that cause it. */
    private static final Map<String, String> PERSONAL_ACTS = Map.ofEntries(
            Map.entry("application-withdrawn", "cases.withdraw"),
            Map.entry("filed-on-behalf", "cases.start-on-behalf"),
            Map.entry("reopened", ""),
            Map.entry("party-joined", "parties.join"),
            Map.entry("invitation-replaced", "parties.replace-invitation"),
            Map.entry("sent-back", "standard-actions.send-back"),
            Map.entry("request-opened", "standard-actions.ask-.*"),
            Map.entry("request-closed", "standard-actions.(answer.*|withdraw-request)"),
            Map.entry("message-posted", "standard-actions.send-message"),
            Map.entry("clock-extended", "sla.extend"),
            Map.entry("retried", "admin.retry"),
            Map.entry("case-suspended", "admin.set-case-suspended"),
            Map.entry("case-resumed", "admin.set-case-suspended"),
            Map.entry("erasure-requested", "erasures.request"),
            Map.entry("erasure-confirmed", "erasures.confirm"),
            Map.entry("erasure-declined", "erasures.decline"),
            Map.entry("deviation-proposed", "certifications.propose"),
            Map.entry("deviation-recorded", "certifications.confirm"));

    private static final Map<String, RowRuleExtension.PersonalAct> MODULE_ACTS = EngineModules.installed().stream()
            .filter(RowRuleExtension.class::isInstance)
            .flatMap(module -> ((RowRuleExtension) module).personalActs().entrySet().stream())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    @Override
    public Optional<String> findMismatch(UUID commandId, ServiceCall command, OpenedRecord record) {
        try {
            new AuthorizationInterceptor(config.clock(), _ -> null).invoke(command);
            match(commandId, command, record);
            return Optional.empty();
        } catch (MismatchException e) {
            return Optional.of(command + ": " + e.getMessage());
        } catch (EngineException e) {
            return Optional.of(command + ": this node would refuse the command with " + e.code());
        }
    }

    private void match(UUID commandId, ServiceCall command, OpenedRecord record) {
        String name = command.command().orElseThrow().value();
        Instant time = Instant.parse(record.header().path("time").asString(""));
        require(
                Duration.between(time, config.clock().instant()).abs().compareTo(MAX_CLOCK_SKEW) <= 0,
                "its time is wrong");
        for (ParsedTransition event : record.transitions()) {
            String causes = PERSONAL_ACTS.get(event.type());
            RowRuleExtension.PersonalAct act = MODULE_ACTS.get(event.type());
            require(
                    causes == null && act == null
                            || record.id().equals(commandId)
                                    && (act == null
                                            ? name.matches(causes)
                                            : name.equals(act.command())
                                                    && act.matches().test(command.arguments(), event)),
                    "it has the event " + event.type());
        }
        Map<String, List<RowImage>> authored = record.part().images().stream()
                .filter(row -> !row.isLock()
                        && !AuthoredTables.findCommands(row.table().name()).isEmpty())
                .collect(Collectors.groupingBy(row -> row.table().name()));
        authored.keySet()
                .forEach(table -> require(
                        AuthoredTables.findCommands(table).stream().anyMatch(name::startsWith)
                                && record.id().equals(commandId),
                        "it writes to " + table));
        require(
                record.decisions().size() == (name.equals("tasks.complete") ? 1 : 0),
                "it completes other tasks than the command");
        List<RowImage> newCases = record.images("CH_CASE_SALT").toList();
        if (name.startsWith("cases.start")) {
            require(record.id().equals(commandId) && newCases.size() == 1, "it repeats the application");
            matchApplication(command, record, newCases.getFirst());
            return;
        }
        require(newCases.stream().noneMatch(salt -> isApplication(record, salt)), "it opens a case");
        Optional<CaseEntity> file = transactions.run(connection -> CommandServiceFinder.findCase(connection, command));
        Actor user = command.actor().orElseThrow();
        Actor acting = file.map(found -> transactions.run(connection -> mandates.resolve(connection, user, found)))
                .orElse(user);
        require(
                acting.agent().isPresent() || record.actor("agent").isEmpty(),
                "it acts under a mandate that its user does not have");
        require(
                file.isEmpty()
                        || record.part().cases().isEmpty()
                        || newCases.stream()
                                .anyMatch(salt -> record.part().cases().equals(List.of(salt.value("NUMBER_"))))
                        || record.part().cases().getFirst().equals(file.get().number()),
                "it is about another case");
        if (name.equals("tasks.complete")) {
            require(file.isPresent(), "this node does not know the task");
            matchDecision(command, acting, file.get(), record);
        } else if (!authored.isEmpty() || !personalActs(record).isEmpty()) {
            require(file.isPresent(), "this node does not know the case");
            matchAction(
                    new ActionMatcher(command, acting, file.get(), findSalt(file.get()), record), authored.values());
        }
    }

    private static List<ParsedTransition> personalActs(OpenedRecord record) {
        return record.transitions().stream()
                .filter(event -> PERSONAL_ACTS.containsKey(event.type()) || MODULE_ACTS.containsKey(event.type()))
                .toList();
    }

    private void matchAction(ActionMatcher action, Collection<List<RowImage>> authored) {
        OpenedRecord record = action.record();
        List<Object> arguments = action.command().arguments();
        for (ParsedTransition event : personalActs(record)) {
            if (event.type().matches("request-opened|sent-back")) {
                require(personalActs(record).size() == 1, "it repeats the action");
                action.matchEvent(event, Optional.of(findActivityInstance((String) arguments.get(1))));
            } else if (event.type().equals("party-joined")) {
                String party = parties.preview(action.acting(), action.file().number(), (String) arguments.get(2))
                        .party();
                require(event.text("party").equals(party), "it names another party");
                action.matchEvent(event, Optional.empty());
            } else if (!event.type().startsWith("erasure-")) { // an erasure covers several cases
                action.matchEvent(event, Optional.empty());
            }
        }
        authored.forEach(images -> action.matchRows(images, new AuthoredRowReader(keys)));
        if (record.has("request-closed")) {
            new SubmissionMatcher(record, action.salt(), keys, config.zone())
                    .matchCorrections(
                            arguments.getLast() instanceof Map<?, ?> corrections && !corrections.isEmpty()
                                    ? actions.previewCorrections(
                                            action.acting(),
                                            action.file().number(),
                                            mapAt(action.command(), arguments.size() - 1))
                                    : SubmittedPersonalData.none(CaseSubjectIds.of(action.file())));
        }
    }

    private String findActivityInstance(String taskId) {
        return transactions
                .run(connection -> Jdbc.first(
                        connection,
                        "select e.ACT_INST_ID_ from ACT_RU_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.EXECUTION_ID_"
                                + " where t.ID_ = ?",
                        row -> row.getString(1),
                        taskId))
                .orElseThrow(() -> new EngineException.NotFound("task", taskId));
    }

    private byte[] findSalt(CaseEntity file) {
        return transactions.run(connection -> Jdbc.query(
                        connection,
                        "select SALT_ from CH_CASE_SALT where ROOT_ = ?",
                        row -> row.getBytes(1),
                        file.rootId())
                .getFirst());
    }

    /** Any command may open a case for which nobody applies, such as the follow-up of a rating. */
    private boolean isApplication(OpenedRecord record, RowImage saltRow) {
        String pseudonym = RecordDigests.pseudonym((byte[]) saltRow.value("SALT_"), (String) saltRow.value("NUMBER_"));
        return record.transitions().stream()
                .filter(event -> event.inherited("case").equals(pseudonym)
                        && event.type().matches("started|passed"))
                .findFirst()
                .map(start -> starter.hasStartForm(start.inherited("process")))
                .orElse(true);
    }

    private void matchDecision(ServiceCall command, Actor acting, CaseEntity file, OpenedRecord record) {
        DefaultUserTaskService.Completion expected =
                tasks.previewCompletion(acting, (String) command.arguments().get(1), mapAt(command, 2));
        byte[] salt = findSalt(file);
        ParsedTransition decision =
                record.transitions().get(record.decisions().iterator().next());
        require(
                decision.inherited("case").equals(RecordDigests.pseudonym(salt, file.number()))
                        && decision.text("instance")
                                .equals(RecordDigests.activityTag(salt, expected.activityInstance())),
                "it completes another task");
        require(record.actor("key").equals(RecordDigests.personKey(salt, acting.personId())), "it names another user");
        require(decision.text("form").equals(expected.formHash()), "it names another form");
        new SubmissionMatcher(record, salt, keys, config.zone()).match(expected.submission());
    }

    /** The last three arguments of each way to apply are the service, the form and the idempotency key. */
    private void matchApplication(ServiceCall command, OpenedRecord record, RowImage saltRow) {
        Actor user = command.actor().orElseThrow();
        List<Object> arguments = command.arguments();
        int last = arguments.size() - 1;
        String service = (String) arguments.get(last - 2);
        Actor applicant = switch (arguments.get(last - 3)) {
            case String principal ->
                mandates.requirePrincipal(user, principal, service).representedBy(user);
            case Object named -> (Actor) named;
        };
        if (command.method().getName().equals("startOnBehalf")) {
            user.requireCounter();
        }
        byte[] salt = (byte[]) saltRow.value("SALT_");
        List<String> named = record.transitions().stream()
                .filter(event -> event.members().has("for"))
                .map(event -> event.text("for"))
                .toList();
        require(
                (named.isEmpty() ? List.of(record.actor("key")) : named)
                                .equals(List.of(RecordDigests.personKey(salt, applicant.personId())))
                        && applicant.agent().isPresent()
                                != record.actor("agent").isEmpty(),
                "it names another applicant");
        require(record.part().cases().equals(List.of(saltRow.value("NUMBER_"))), "it is about another case");
        require(
                record.transitions().stream()
                        .filter(event -> event.type().matches("started|passed"))
                        .findFirst()
                        .filter(start -> start.inherited("process").equals(service))
                        .isPresent(),
                "it applies for another service");
        FormSubmission expected =
                starter.preview(user, applicant, service, mapAt(command, last - 1), (String) arguments.get(last));
        new SubmissionMatcher(record, salt, keys, config.zone()).match(expected);
    }

    @SuppressWarnings("unchecked") // the command's signature says so
    private static <T> Map<String, T> mapAt(ServiceCall command, int position) {
        return (Map<String, T>) command.arguments().get(position);
    }
}
