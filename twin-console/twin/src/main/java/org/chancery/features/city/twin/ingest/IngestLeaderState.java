package org.chancery.features.city.twin.ingest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.ingest.DeviceKeyCache.EnrolledDevice;
import org.chancery.features.city.twin.ingest.IngestQueue.Delivery;

/**
 * The ingest state held while this node leads. It is one commit ahead of the journal. If that commit fails, the state
 * is discarded and rebuilt from the read model, as on any other node. Not thread-safe.
 */
record IngestLeaderState(
        DeviceKeyCache keys,
        Function<String, Optional<GatewayMapping>> mappings,
        DeviceFaultThrottle faults,
        ReportProcessor reports,
        DeviceCommandTracker commands) {

    /** Converts publishes to readings and the events derived from them. */
    List<TwinEvent> process(List<Delivery> deliveries) {
        List<SensorReading> readings = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            Optional<GatewayMapping> mapping = Optional.of(delivery)
                    .filter(Delivery::isJson)
                    .map(this::enrolledSender)
                    .filter(login -> !login.isEmpty())
                    .flatMap(mappings);
            if (mapping.isPresent()) {
                readings.addAll(map(mapping.get(), delivery));
                continue;
            }
            for (String text : DeviceMessage.split(delivery.payload())) {
                Optional<DeviceMessage.Signed> signed = DeviceMessage.parse(text);
                if (signed.isEmpty()) {
                    recordMalformed(delivery, "line");
                } else {
                    authenticate(signed.get(), delivery)
                            .ifPresent(device -> dispatch(device, signed.get().message(), delivery, readings));
                }
            }
        }
        List<SensorReading> assessed = reports.assess(readings);
        assessed.forEach(commands::onReading);
        List<TwinEvent> events = new ArrayList<>(assessed);
        events.addAll(reports.sequenceMarkers(assessed));
        return events;
    }

    private List<SensorReading> map(GatewayMapping mapping, Delivery delivery) {
        GatewayMapping.MappedMessage message = mapping.apply(delivery);
        message.problems().forEach(problem -> recordMalformed(delivery, "mapping"));
        List<SensorReading> readings = new ArrayList<>();
        for (GatewayMapping.MappedReport report : message.reports()) {
            keys.findBehind(delivery.sender(), report.candidateIds())
                    .ifPresentOrElse(
                            device -> readings.addAll(reports.toReadings(device, report, delivery.arrivedAt())),
                            () -> reports.recordUnknownDevice(delivery.sender(), report));
        }
        return readings;
    }

    private void dispatch(
            EnrolledDevice device, DeviceMessage message, Delivery delivery, List<SensorReading> readings) {
        if (message.kind() == DeviceMessage.Kind.REPORT) {
            readings.addAll(reports.toReadings(device, message, delivery));
        } else if (message.kind() == DeviceMessage.Kind.CLOCK) {
            reports.onClockMessage(device, message, delivery);
        } else if (message.kind() != DeviceMessage.Kind.ANSWER || !commands.onResponse(message)) {
            recordMalformed(delivery, "answer");
        }
    }

    private Optional<EnrolledDevice> authenticate(DeviceMessage.Signed signed, Delivery delivery) {
        String claimed = signed.message().device();
        EnrolledDevice device = keys.find(claimed).orElse(null);
        if (device == null) {
            String id = DeviceService.ID.matcher(claimed).matches() ? claimed : "";
            faults.record(
                    "",
                    IngestFault.Kind.UNKNOWN_DEVICE,
                    1,
                    Map.of("why", "not-enrolled", "id", id, "sender", enrolledSender(delivery)));
            return Optional.empty();
        }
        boolean authorised = !enrolledSender(delivery).isEmpty()
                && (delivery.sender().equals(device.id()) || delivery.sender().equals(device.gateway()));
        if (!authorised) { // attributed to the sender, or any device could discredit another
            faults.record(
                    enrolledSender(delivery), IngestFault.Kind.FORGED, 1, Map.of("why", "other-sender", "id", claimed));
            return Optional.empty();
        }
        if (!signed.isSignedBy(device.key())) {
            faults.record(
                    device.id(), IngestFault.Kind.FORGED, 1, Map.of("why", "mac", "sender", enrolledSender(delivery)));
            return Optional.empty();
        }
        return Optional.of(device);
    }

    private void recordMalformed(Delivery delivery, String reason) {
        faults.record(enrolledSender(delivery), IngestFault.Kind.MALFORMED, 1, Map.of("why", reason));
    }

    /**
     * Returns the sender if enrolled, else an empty string. An external broker may admit any client and is unaware of
     * revocations.
     */
    private String enrolledSender(Delivery delivery) {
        return keys.find(delivery.sender()).map(EnrolledDevice::id).orElse("");
    }
}
