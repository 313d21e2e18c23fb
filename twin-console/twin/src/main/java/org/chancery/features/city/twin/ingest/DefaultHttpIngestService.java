package org.chancery.features.city.twin.ingest;

import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.HttpIngestService.Message;
import org.chancery.features.city.twin.HttpIngestService.Result;
import org.chancery.features.city.twin.TwinJournal;

/** Puts a message from HTTP into the same queue as those from MQTT. */
record DefaultHttpIngestService(
        TwinJournal journal,
        DeviceKeyCache keys,
        IngestQueue queue,
        Function<String, Optional<GatewayMapping>> mappings,
        InstantSource clock)
        implements HttpIngestService {

    private static final int TIMEOUT_SECONDS = 15;
    private static final Result COMMITTED = new Result(204, "");
    private static final Result RETRY = new Result(503, "The message may not have been saved. Send it again.");

    @Override
    public Optional<Result> submit(Message message) {
        if (!isWritable()) {
            return Optional.empty();
        }
        keys.refresh();
        if (keys.find(message.login())
                .filter(sender -> DeviceKey.constantTimeEquals(sender.key().password(), message.password()))
                .isEmpty()) {
            return Optional.of(new Result(401, "The user name or password is wrong. Nothing was saved."));
        }
        CompletableFuture<Result> result = new CompletableFuture<>();
        var delivery = new IngestQueue.Delivery(
                message.login(), "", message.payload(), false, 0, clock.instant(), () -> result.complete(COMMITTED));
        Optional<String> problem = findProblem(delivery);
        if (problem.isPresent()) {
            return Optional.of(new Result(422, problem.get() + " Nothing was saved."));
        }
        if (queue.isOverflowing()) {
            return Optional.of(RETRY);
        }
        queue.put(delivery);
        return Optional.of(result.completeOnTimeout(RETRY, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join());
    }

    /** Explains why no part of a message is usable. Problems with single reports become faults, as with MQTT. */
    private Optional<String> findProblem(IngestQueue.Delivery delivery) {
        Optional<GatewayMapping> mapping = mappings.apply(delivery.sender());
        if (mapping.isEmpty() || !delivery.isJson()) {
            return Optional.of("Send JSON, after declaring a mapping for this gateway.");
        }
        GatewayMapping.MappedMessage message = mapping.get().apply(delivery);
        if (message.reports().isEmpty()) {
            return Optional.of(
                    message.problems().stream().findFirst().orElse("The message has none of the mapping's values."));
        }
        boolean anyKnown = message.reports().stream()
                .anyMatch(report -> keys.findBehind(delivery.sender(), report.candidateIds())
                        .isPresent());
        return anyKnown ? Optional.empty() : Optional.of("The device is not enrolled with this gateway.");
    }

    @Override
    public boolean isWritable() {
        return journal.isWritable();
    }

    @Override
    public boolean shouldForward() {
        return true;
    }
}
