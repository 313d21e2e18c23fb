package org.chancery.features.city.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommand.Stage;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Tracks the device commands that callers are waiting for. A command's number is the time it was first sent, and is
 * higher than that of every earlier command to the device. A device therefore needs to remember only one number to
 * avoid duplicates, and the journal holds all that the next leader needs. Not thread-safe; valid only while this node
 * leads.
 */
final class DeviceCommandTracker {

    private static final Set<String> STAGES = Set.of("acknowledged", "applied", "refused");

    /** A call of {@link org.chancery.features.city.twin.DeviceCommandService#execute}. */
    record Request(
            String id,
            String caseNumber,
            String device,
            String attribute,
            String value,
            Duration timeout,
            CompletableFuture<DeviceCommand> result) {}

    private final TwinReadModel readModel;
    private final DeviceKeyCache keys;
    private final InstantSource clock;

    /** By device, oldest first. */
    private final Map<String, List<PendingDeviceCommand>> pending = new HashMap<>();

    private final Map<String, List<CompletableFuture<DeviceCommand>>> callersById = new HashMap<>();
    private final List<DeviceCommand> created = new ArrayList<>();

    DeviceCommandTracker(TwinReadModel readModel, DeviceKeyCache keys, InstantSource clock) {
        this.readModel = readModel;
        this.keys = keys;
        this.clock = clock;
    }

    void submit(Request request) {
        List<CompletableFuture<DeviceCommand>> callers =
                callersById.computeIfAbsent(request.id(), id -> new ArrayList<>());
        callers.add(request.result());
        if (callers.size() > 1) {
            return;
        }
        List<DeviceCommand> history = readModel.commands(request.caseNumber()).stream()
                .filter(command -> command.id().equals(request.id()))
                .toList();
        if (history.isEmpty()) {
            history = List.of(createCommand(request));
            created.addAll(history);
        }
        pending.computeIfAbsent(history.getLast().device(), device -> new ArrayList<>())
                .add(new PendingDeviceCommand(history.getFirst().at(), history.getLast(), request.timeout(), clock));
    }

    private DeviceCommand createCommand(Request request) {
        Instant at = Stream.concat(
                        readModel.now().desired(request.device()).values().stream(),
                        pendingFor(request.device()).stream().map(PendingDeviceCommand::command))
                .map(before -> before.at().plusMillis(1))
                .reduce(Instant.ofEpochMilli(clock.millis()), (one, other) -> one.isAfter(other) ? one : other);
        DeviceCommand sent = new DeviceCommand(
                request.id(),
                request.caseNumber(),
                request.device(),
                request.attribute(),
                request.value(),
                Stage.SENT,
                at,
                "");
        return keys.find(request.device()).isPresent() ? sent : sent.withStage(Stage.NOT_APPLIED, at, "not-enrolled");
    }

    /** @return whether the response is well-formed; a response to a finished command is valid but has no effect */
    boolean onResponse(DeviceMessage response) {
        Optional<Map<String, Object>> content = response.content()
                .filter(fields -> fields.get("stage") instanceof String stage && STAGES.contains(stage));
        content.ifPresent(
                fields -> pendingFor(response.device()).forEach(command -> command.onResponse(response, fields)));
        return content.isPresent();
    }

    void onReading(SensorReading reading) {
        pendingFor(reading.device()).forEach(command -> command.onReading(reading));
    }

    /**
     * @param processedUntil all earlier arrivals have been processed, so no command expires while its response is
     *     queued
     */
    List<DeviceCommand> drainUpdates(Instant processedUntil) {
        List<DeviceCommand> updates = new ArrayList<>(created);
        created.clear();
        pending.values().stream().flatMap(List::stream).forEach(command -> {
            command.expireIfDue(processedUntil);
            updates.addAll(command.drainUpdates());
        });
        return updates;
    }

    /**
     * Sends due commands and completes finished ones after a commit. Each device gets one command at a time, or a
     * higher number could make it skip one.
     */
    void onCommitted(IngestBroker broker) {
        for (List<PendingDeviceCommand> commands : pending.values()) {
            commands.stream()
                    .filter(PendingDeviceCommand::isAwaitingResponse)
                    .findFirst()
                    .flatMap(PendingDeviceCommand::pollMessage)
                    .ifPresent(message -> keys.find(message.device())
                            .ifPresent(device -> broker.send(device.commandRecipient(), message.sign(device.key()))));
            commands.stream()
                    .map(PendingDeviceCommand::command)
                    .filter(command -> command.stage().isFinal())
                    .forEach(command -> callersById.remove(command.id()).forEach(caller -> caller.complete(command)));
            commands.removeIf(command -> command.command().stage().isFinal());
        }
        pending.values().removeIf(List::isEmpty);
    }

    void failAll(RuntimeException cause) {
        callersById.values().stream().flatMap(List::stream).forEach(caller -> caller.completeExceptionally(cause));
    }

    private List<PendingDeviceCommand> pendingFor(String device) {
        return pending.getOrDefault(device, List.of());
    }
}
