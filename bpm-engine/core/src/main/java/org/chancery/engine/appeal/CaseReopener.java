package org.chancery.engine.appeal;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.documents.DefaultDocumentService;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.persistence.AppealRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.waiting.ExternalTaskStep;
import org.chancery.ledger.Sha256;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the case that follows an upheld appeal, and copies the applicant's documents into it. Runs on the leader, and
 * is safe to repeat.
 *
 * <p>The new case starts at the beginning of the service's current version, so a reviewer grants nothing. If it needs
 * the applicant's consent, second factor or new answers, the applicant has to send it.
 */
public record CaseReopener(EngineComponents engine, FormInputValidator input, DefaultDocumentService documents)
        implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CaseReopener.class);

    /** The new cases that have received their documents, on a shared ledger. */
    private static final String COPIED = "appeal-documents";

    private record OpenStep(String executionId, String appeal) {}

    @Override
    public void run() {
        for (String template : List.of(AppealsModule.REOPEN, AppealsModule.AWAIT_APPLICATION)) {
            List<OpenStep> steps = engine.transactions()
                    .run(connection -> ExternalTaskStep.findOfAllMembers(connection, template).stream()
                            .filter(step -> !step.blocked())
                            .map(step -> new OpenStep(step.executionId(), step.caseNumber()))
                            .toList());
            for (OpenStep step : steps) {
                try {
                    advance(step, template);
                } catch (EngineException.Failed failure) { // the other appeals must go on
                    LOG.warn("The case that follows an appeal could not be opened", failure);
                    withStep(step, template, waiting -> waiting.fail(failure.code()));
                }
            }
        }
    }

    private void advance(OpenStep step, String template) {
        Optional<AppealRepository.Link> link = findUpheld(step.appeal());
        if (link.isEmpty()) {
            withStep(step, template, waiting -> waiting.fail("appeal.not-upheld"));
            return;
        }
        // On a shared ledger, the owner of the original opens the new case, and the owner of the appeal ends its step.
        boolean ownsOriginal = owns(link.get().original());
        if (!ownsOriginal && !owns(step.appeal())) {
            return;
        }
        if (link.get().newCase().isEmpty() && template.equals(AppealsModule.REOPEN)) {
            try {
                open(link.get(), ownsOriginal);
            } catch (EngineException.NotPermitted | EngineException.NotFound | EngineException.InvalidInput refusal) {
                withStep(step, template, waiting -> {
                    if (waiting.isCaught(AppealsModule.CONFIRM)) {
                        waiting.throwError(AppealsModule.CONFIRM);
                    } else {
                        waiting.fail(refusal.code());
                    }
                });
                return;
            }
            link = findUpheld(step.appeal());
        }
        link.ifPresent(found -> found.newCase().ifPresent(newCase -> {
            if (ownsOriginal) {
                documents.copyApplicantDocuments(found.original(), newCase);
                engine.transactions()
                        .run(connection -> !engine.ledger().memberScope().isShared()
                                || new KeyValueRepository(connection).putIfAbsent(COPIED, newCase, step.appeal()));
            }
            if (ownsOriginal
                    || engine.transactions()
                            .run(connection -> new KeyValueRepository(connection).find(COPIED, newCase))
                            .isPresent()) {
                withStep(step, template, WaitingStep::complete);
            }
        }));
    }

    private boolean owns(String caseNumber) {
        return engine.transactions().run(connection -> OwnedRows.ownsCase(connection, caseNumber));
    }

    private Optional<AppealRepository.Link> findUpheld(String appeal) {
        return engine.transactions()
                .run(connection -> new CaseRepository(connection)
                        .findSummary(appeal)
                        .filter(found -> found.status() == CaseService.Status.GRANTED)
                        .flatMap(found -> new AppealRepository(connection).find(appeal)));
    }

    private void withStep(OpenStep step, String template, Consumer<WaitingStep> action) {
        engine.transactions().runWithRetry(connection -> {
            WaitingStep.find(connection, step.executionId(), template)
                    .filter(_ -> OwnedRows.ownsCase(connection, step.appeal()))
                    .ifPresent(action);
            return step;
        });
    }

    /** @param ownsOriginal if false, it only checks that the case can be opened */
    private void open(AppealRepository.Link link, boolean ownsOriginal) {
        TransactionRunner transactions = engine.transactions();
        engine.shard().replicateModels();
        CaseEntity original = transactions
                .run(connection -> new CaseRepository(connection).findByNumber(link.original()))
                .orElseThrow();
        ProcessDefinition version = engine.models().requireLatestActive(original.service());
        engine.runtime().requireNotSuspended(original.service());
        FormSchema form = OriginalAnswers.startForm(engine, version.getId());
        OriginalAnswers answers =
                transactions.run(connection -> OriginalAnswers.read(connection, engine, original, form));
        Actor applicant = new Actor(original.applicant(), original.org(), Set.of(Actor.Role.APPLICANT), Set.of());
        boolean edited = engine.cases().auditTrail(applicant, original.number()).stream()
                .anyMatch(step -> step.transition().equals("edited"));
        if (!answers.complete() || edited || original.status() != CaseService.Status.REFUSED) {
            throw new EngineException.NotPermitted("appeal.needs-applicant", Map.of());
        }
        Map<String, Object> values = input.validateWithoutDocuments(form, answers.values());
        if (!ownsOriginal) {
            return;
        }
        Function<Connection, String> start = engine.cases()
                .starter()
                .prepareOpening(
                        new Actor(original.applicant(), original.org(), Set.of(), Set.of()),
                        version,
                        form,
                        values,
                        original.idempotencyKey()
                                + link.appeal()
                                + engine.ledger()
                                        .memberSecret()
                                        .map(Sha256::hex)
                                        .orElse(""), // unpredictable to other members
                        (connection, number) -> {
                            if (!new AppealRepository(connection).linkNewCase(link.appeal(), number)) {
                                throw EngineTransaction.conflict("the appeal has a new case already");
                            }
                            // What a clerk has typed at the counter must not look verified now.
                            CaseRepository cases = new CaseRepository(connection);
                            cases.findByNumber(original.number())
                                    .flatMap(loaded -> cases.findFiler(loaded.number()))
                                    .ifPresent(clerk -> cases.updateFiler(number, clerk));
                        });
        String routingCode = engine.models().process(version.getId()).routingCodeOf(values);
        engine.shard().submit(transactions, routingCode, connection -> {
            CaseEntity opened = new CaseRepository(connection)
                    .findByNumber(start.apply(connection))
                    .orElseThrow();
            CaseEventRecorder events = new CaseEventRecorder(connection, opened.rootId());
            events.add(events.newTransition("reopened").withPerson("for", opened.applicant()));
            return opened;
        });
    }
}
