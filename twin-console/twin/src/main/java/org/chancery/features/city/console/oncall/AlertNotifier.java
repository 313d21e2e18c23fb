package org.chancery.features.city.console.oncall;

import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.AccountStore;
import org.chancery.console.delivery.MailSender;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.city.twin.DigitalTwin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.stereotype.Service;

/** Runs an {@link AlertDispatcher} for each configured channel, on its own thread, while this node is the leader. */
@Service
@ConditionalOnBooleanProperty("chancery.city.enabled")
class AlertNotifier implements AutoCloseable {

    private static final int INTERVAL_SECONDS = 3;

    private final List<ScheduledExecutorService> schedulers = new ArrayList<>();

    AlertNotifier(
            Engine engine,
            DigitalTwin twin,
            ObjectProvider<MailSender> mail,
            @Value("${chancery.mail.console:}") String consoleUrl,
            AlertWebhookProperties webhook,
            AccountStore accounts,
            MessageBundles texts,
            Clock clock) {
        AlertNoticeFormatter formatter = new AlertNoticeFormatter(texts, twin, consoleUrl);
        if (!webhook.url().isEmpty()) {
            start(
                    engine,
                    new AlertWebhookChannel(URI.create(webhook.url()), webhook.readSecret(), formatter, clock),
                    clock);
        }
        mail.ifAvailable(server -> start(engine, new AlertMailChannel(server, accounts, formatter, clock), clock));
    }

    private void start(Engine engine, AlertChannel channel, Clock clock) {
        AlertDispatcher dispatcher = new AlertDispatcher(engine.service(OnCallService.class), channel, clock);
        schedulers.add(DaemonThreads.scheduler("alert-notifier"));
        schedulers
                .getLast()
                .scheduleWithFixedDelay(
                        () -> {
                            if (engine.availability() == EngineAvailability.OPEN) {
                                dispatcher.run();
                            }
                        },
                        INTERVAL_SECONDS,
                        INTERVAL_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** Does not interrupt, which would close a database file that is being read. */
    @Override
    public void close() {
        schedulers.forEach(ScheduledExecutorService::shutdown);
    }
}
