package org.chancery.engine.notification;

import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseTable;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.task.TaskAuthorizationSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies applicants and parties of changes to their cases. */
public final class NotificationsModule implements ServiceExtension, CaseExtension, TemplateExtension {

    static final String ID = "notifications";

    private static final Logger LOG = LoggerFactory.getLogger(NotificationsModule.class);

    @Override
    public String id() {
        return ID;
    }

    @Override
    public void register(ModuleContext context) {
        EngineComponents c = EngineComponents.of(context);
        List<NotificationChannel> channels = c.config().channels();
        c.services()
                .register(
                        NotificationService.class,
                        new DefaultNotificationService(
                                c.transactions(),
                                c.keys(),
                                new MandatePolicy(c.shard()),
                                channels,
                                c.clock(),
                                c.config().retention().notifications()),
                        CrossShardNotificationService.class);
        c.leaderTasks().add(new DeadlineNotifier(c.transactions(), c.models().files(), c.clock()));
        for (NotificationChannel channel : channels) {
            c.leaderTasks().add(new OutboxDispatcher(channel, c.transactions(), c.models(), c.keys(), c.clock()));
        }
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(SendNoticeTask.TEMPLATE);
    }

    @Override
    public void onCaseStarted(String caseNumber, InstantSource clock) {
        new CaseNotificationListener(caseNumber, true, clock).register();
    }

    @Override
    public void onCaseChanged(String caseNumber, InstantSource clock) {
        new CaseNotificationListener(caseNumber, false, clock).register();
    }

    @Override
    public void onMessageToApplicant(String caseNumber, InstantSource clock) {
        new CaseNotifier(
                        CommandTransactionRunner.connection(),
                        TaskAuthorizationSession.files(),
                        caseNumber,
                        clock.instant())
                .notifyApplicant(NotificationService.Kind.MESSAGE);
    }

    @Override
    public void onDocumentDelay(String caseNumber, boolean waits, InstantSource clock) {
        new CaseNotifier(
                        CommandTransactionRunner.connection(),
                        TaskAuthorizationSession.files(),
                        caseNumber,
                        clock.instant())
                .notifyParticipants(
                        waits ? NotificationService.Kind.DOCUMENT_DELAYED : NotificationService.Kind.DOCUMENT_READY);
    }

    /** Copies the applicant's chosen addresses to the new case's shard, if it lacks them. */
    @Override
    public void afterSubmission(ShardRegistry shards, Actor applicant, String caseNumber) {
        if (shards.all().size() == 1) {
            return;
        }
        try {
            NotificationService target =
                    shards.engine(shards.shardOf(caseNumber)).service(NotificationService.class);
            Set<String> present = target.contacts(applicant).stream()
                    .map(NotificationService.Contact::channel)
                    .collect(Collectors.toSet());
            shards.engines().stream()
                    .flatMap(shard -> shard.service(NotificationService.class).contacts(applicant).stream())
                    .filter(contact -> !contact.isDefault() && !present.contains(contact.channel()))
                    .distinct()
                    .toList()
                    .forEach(contact -> target.replicateContact(applicant, contact));
        } catch (EngineException e) {
            LOG.warn(
                    "Notifications for case {} will be shown but not sent until an address is set: {}",
                    caseNumber,
                    e.code());
        }
    }

    @Override
    public List<CaseTable> caseTables() {
        return List.of(
                CaseTable.byNumber("CH_NOTIFICATION", "CASE_NUMBER_"),
                CaseTable.byNumber("CH_NOTIFICATION_OUTBOX", "CASE_NUMBER_").pendingWhile("NEXT_AT_ is not null"));
    }
}
