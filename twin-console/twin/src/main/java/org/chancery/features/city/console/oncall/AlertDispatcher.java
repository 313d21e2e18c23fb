package org.chancery.features.city.console.oncall;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.alerts.OnCallService.Notice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the due alerts through one channel. Unlike notifications to applicants, they are recorded after they are sent: a
 * crash may repeat an alert, but cannot lose it. Not thread-safe.
 */
final class AlertDispatcher implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertDispatcher.class);
    private static final int MAX_NOTICES_PER_SEND = 100;
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(10);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

    private record Backoff(Instant failedAt, Duration delay) {}

    private final OnCallService onCall;
    private final AlertChannel channel;
    private final InstantSource clock;
    private final Map<String, Backoff> backoffs = new HashMap<>();

    /** A webhook may reject one notice and accept the next, so each notice waits on its own. */
    private final Map<OnCallService.NoticeKey, Backoff> webhookBackoffs = new HashMap<>();

    /** Sent but not yet committed, for example for lack of a quorum. Nothing more is sent until they are. */
    private final List<OnCallService.NoticeKey> unrecorded = new ArrayList<>();

    private int webhookBatches;

    AlertDispatcher(OnCallService onCall, AlertChannel channel, InstantSource clock) {
        this.onCall = onCall;
        this.channel = channel;
        this.clock = clock;
    }

    @Override
    public void run() {
        try {
            recordSent();
            Set<String> reachable = new HashSet<>(channel.recipients());
            // The next level stands in for an operator whose mail fails.
            reachable.removeIf(recipient -> isRunning(backoffs.get(recipient)));
            List<String> failed = new ArrayList<>();
            onCall.findDue(Actor.TWIN, reachable).stream()
                    .collect(Collectors.groupingBy(notice -> notice.key().recipient()))
                    .forEach((recipient, due) -> {
                        if (recipient.equals(OnCallService.WEBHOOK)) {
                            sendToWebhook(due);
                        } else if (send(recipient, due)) {
                            backoffs.remove(recipient);
                        } else {
                            failed.add(recipient);
                        }
                    });
            // Only now, or one would end during the next recipient's timeout.
            failed.forEach(recipient -> backoffs.put(recipient, extend(backoffs.get(recipient))));
            recordSent();
        } catch (EngineException e) {
            LOG.info("Sending alerts is delayed: {}", e.code());
        } catch (RuntimeException e) {
            LOG.error("Sending alerts failed and will be retried", e);
        }
    }

    private void sendToWebhook(List<Notice> due) {
        webhookBackoffs.keySet().retainAll(due.stream().map(Notice::key).collect(Collectors.toSet()));
        List<Notice> batch = due.stream()
                .filter(notice -> !isRunning(webhookBackoffs.get(notice.key())))
                .limit(MAX_NOTICES_PER_SEND)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!batch.isEmpty()) {
            Collections.rotate(batch, -webhookBatches++); // a timeout ends the batch, so no notice may always be first
            send(OnCallService.WEBHOOK, batch); // accepted notices are not due again
            batch.forEach(notice -> webhookBackoffs.compute(notice.key(), (key, before) -> extend(before)));
        }
    }

    private boolean isRunning(Backoff backoff) {
        return backoff != null
                && Duration.between(backoff.failedAt(), clock.instant()).abs().compareTo(backoff.delay()) < 0;
    }

    private boolean send(String recipient, List<Notice> due) {
        List<Notice> batch = due.stream().limit(MAX_NOTICES_PER_SEND).toList();
        List<Notice> accepted = channel.send(recipient, batch);
        accepted.forEach(notice -> unrecorded.add(notice.key()));
        return !accepted.isEmpty();
    }

    private Backoff extend(Backoff before) {
        Duration delay = before == null
                ? MIN_BACKOFF
                : Collections.min(List.of(before.delay().multipliedBy(2), MAX_BACKOFF));
        return new Backoff(clock.instant(), delay);
    }

    private void recordSent() {
        if (!unrecorded.isEmpty()) {
            onCall.recordDelivered(Actor.TWIN, List.copyOf(unrecorded));
            unrecorded.clear();
        }
    }
}
