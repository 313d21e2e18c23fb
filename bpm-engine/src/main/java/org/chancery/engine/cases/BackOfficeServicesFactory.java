package org.chancery.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.CaseCertificationService;
import org.chancery.engine.DocumentService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.NotificationService;
import org.chancery.engine.OrganisationService;
import org.chancery.engine.ProcessAdminService;
import org.chancery.engine.RatingService;
import org.chancery.engine.SlaService;
import org.chancery.engine.StatisticsService;
import org.chancery.engine.admin.DefaultProcessAdminService;
import org.chancery.engine.admin.MigrationDeviationRecorder;
import org.chancery.engine.admin.NonPersonalTextValidator;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.delegation.DefaultOrganisationService;
import org.chancery.engine.documents.DefaultDocumentService;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.inbox.DefaultInboxService;
import org.chancery.engine.login.DefaultLoginService;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.notification.DefaultNotificationService;
import org.chancery.engine.notification.MissedDeadlineNotifier;
import org.chancery.engine.notification.OutboxDispatcher;
import org.chancery.engine.persistence.ExceptionTranslator;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.rating.DefaultRatingService;
import org.chancery.engine.rating.RatedCaseLookup;
import org.chancery.engine.rating.RatingFollowUpHandler;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.sla.DefaultSlaService;
import org.chancery.engine.sla.SlaEscalationTask;
import org.chancery.engine.statistics.DefaultStatisticsService;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link BackOfficeServices} for one engine.
 *
 * @param leaderTasks collects the services' background tasks, which run on the leader
 */
record BackOfficeServicesFactory(
        EngineConfig config,
        ShardContext shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> decryptor,
        SubjectKeyStore keys,
        ProcessEngine engine,
        TransactionRunner transactions,
        DefaultModelService models,
        CaseAccessPolicy rights,
        DefaultCaseService cases,
        DefaultUserTaskService tasks,
        CachePrefetcher prefetcher,
        CaseCertificationService certifications,
        List<Runnable> leaderTasks) {

    BackOfficeServices create() {
        DefaultInboxService inboxes = inboxes();
        return new BackOfficeServices(
                        inboxes,
                        documents(),
                        sla(inboxes),
                        organisation(),
                        processAdmin(),
                        statistics(),
                        notifications(),
                        ratings(),
                        new DefaultLoginService(transactions, keys, config.clock()))
                .decorate(ExceptionTranslator::wrap);
    }

    private DefaultInboxService inboxes() {
        DefaultInboxService service = new DefaultInboxService(
                engine, transactions, ledger, keys, models.files(), tasks, organisation(), rights, config.clock());
        prefetcher.add(service::warmUp);
        return service;
    }

    private DocumentService documents() {
        return new DefaultDocumentService(config, ledger, decryptor, keys, transactions, models, rights, tasks);
    }

    private SlaService sla(DefaultInboxService inboxes) {
        leaderTasks.add(new SlaEscalationTask(transactions, config.clock()));
        return new DefaultSlaService(
                transactions, rights, models.files(), config.businessCalendar(), inboxes::countAhead, config.clock());
    }

    private OrganisationService organisation() {
        return new DefaultOrganisationService(transactions, shard, tasks, models, config.clock());
    }

    private ProcessAdminService processAdmin() {
        PublicReasonValidator reasonValidator = new PublicReasonValidator(keys);
        NonPersonalTextValidator textValidator = (connection, caseEntities, text) -> {
            caseEntities.forEach(caseEntity -> reasonValidator.validate(connection, caseEntity, text));
            return PublicReasonValidator.validateFormat(text);
        };
        DefaultProcessAdminService service = new DefaultProcessAdminService(
                config,
                shard,
                engine,
                transactions,
                models.files(),
                keys,
                textValidator,
                new MigrationDeviationRecorder(certifications, cases));
        leaderTasks.add(service.backgroundTask());
        return service;
    }

    private StatisticsService statistics() {
        return new DefaultStatisticsService(transactions, models, config.clock());
    }

    private NotificationService notifications() {
        leaderTasks.add(new MissedDeadlineNotifier(transactions, config.clock()));
        config.channels()
                .forEach(channel ->
                        leaderTasks.add(new OutboxDispatcher(channel, transactions, models, keys, config.clock())));
        return new DefaultNotificationService(transactions, keys, config.channels(), config.clock());
    }

    private RatingService ratings() {
        RatingFollowUpHandler followUps =
                new RatingFollowUpHandler(engine.getRuntimeService(), models, keys, shard, config.clock());
        RatedCaseLookup rated = new RatedCaseLookup(tasks, cases::fieldsForReviewer);
        return new DefaultRatingService(transactions, followUps, rated, keys, shard, config.clock());
    }
}
