package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Reads and commands the devices of any declared type. A step names the type and the attribute, and applies to the
 * devices that observe its case's subject, or are that subject. Household devices are left out, and
 * the result then counts as incomplete.
 */
record DeclaredDeviceHandler(
        TwinReadModel readModel, CaseSubjectLocks locks, DeviceCommandIssuer commands, Clock clock) {

    private static final int MAX_DEVICES = 50;

    /** A device may miss this many reports in a row. */
    private static final int MAX_MISSED_REPORTS = 2;

    /**
     * Sets {@code measured}, whether there is a trusted reading; {@code highest} and {@code lowest}, which are 0 without
     * one; and {@code reliable}, whether every device reported throughout the window, with nothing but trusted values.
     */
    Map<String, Object> read(TwinJobContext context) {
        String service = locks.requireService(context);
        String attribute = context.property("attribute");
        List<CityEntity> all = findDevices(context);
        List<CityEntity> devices = withoutHouseholds(all);
        ReadingWindow window = ReadingWindow.last(context.duration("window"), clock);
        DoubleSummaryStatistics values = devices.stream()
                .flatMap(device -> window.trustedNumbers(readModel, device, attribute))
                .mapToDouble(reading -> reading.number().orElseThrow())
                .summaryStatistics();
        boolean measured = values.getCount() > 0;
        Map<String, Object> variables = new HashMap<>(Map.of(
                "held",
                locks.acquireOrDetectConflict(service, context),
                "measured",
                measured,
                "highest",
                measured ? values.getMax() : 0.0,
                "lowest",
                measured ? values.getMin() : 0.0,
                "reliable",
                measured
                        && devices.equals(all)
                        && devices.stream().allMatch(device -> isReliable(device, attribute, window))));
        readModel
                .now()
                .entity(context.subject())
                .filter(subject -> !readModel.isPersonal(subject.id()))
                .ifPresent(subject -> variables.put(CityCaseService.PLACE, TwinJobContext.nameOf(subject)));
        return variables;
    }

    private boolean isReliable(CityEntity device, String attribute, ReadingWindow window) {
        if (!(device.value(CityVocabulary.PERIOD).orElse(null) instanceof Number period)) {
            return false; // nothing tells whether it has stopped
        }
        Duration longestGap = Duration.ofSeconds(period.longValue() * (MAX_MISSED_REPORTS + 1));
        List<SensorReading> readings = window.readings(readModel, device.id(), attribute);
        Instant last = window.from();
        for (SensorReading reading : readings) {
            if (reading.quality() != ReadingQuality.TRUSTED || reading.at().isAfter(last.plus(longestGap))) {
                return false;
            }
            last = reading.at();
        }
        return !readings.isEmpty() && !window.until().isAfter(last.plus(longestGap));
    }

    /** Sets the results of {@link DeviceCommandIssuer}, and {@code applied}: there are devices, and all confirmed. */
    Map<String, Object> command(TwinJobContext context) {
        String service = locks.requireService(context);
        String attribute = context.property("attribute");
        String value = context.property("value");
        List<CityEntity> all = findDevices(context);
        List<CityEntity> devices = withoutHouseholds(all);
        CityDomains domains = readModel.now().domains();
        if (!domains.reading(context.property("deviceType"), attribute)
                        .orElseThrow()
                        .setBy()
                        .equals(service)
                || !domains.attribute(attribute).orElseThrow().values().containsKey(value)) {
            throw new IllegalStateException("no domain lets " + service + " set " + attribute + " to " + value);
        }
        if (locks.acquireOrDetectConflict(service, context)) {
            throw new IllegalStateException("another open case of this service acts on the same subject");
        }
        List<DeviceCommand> issued = commands.issue(
                context,
                devices.stream()
                        .map(device -> new DeviceCommandIssuer.DesiredSetting(device.id(), attribute, value, false))
                        .toList());
        Map<String, Object> variables = commands.recordResults(context, issued, false);
        variables.put(
                "applied",
                !issued.isEmpty() && devices.equals(all) && issued.stream().noneMatch(DeviceCommandIssuer::hasFailed));
        return variables;
    }

    private List<CityEntity> withoutHouseholds(List<CityEntity> devices) {
        return devices.stream()
                .filter(device -> !readModel.isPersonal(device.id()))
                .toList();
    }

    private List<CityEntity> findDevices(TwinJobContext context) {
        String type = context.property("deviceType");
        CityState city = readModel.now();
        if (city.domains().reading(type, context.property("attribute")).isEmpty()) {
            throw new IllegalStateException(
                    "no domain gives " + type + " the attribute " + context.property("attribute"));
        }
        List<CityEntity> devices = city.ofType(type).stream()
                .filter(device -> device.id().equals(context.subject())
                        || device.links(CityVocabulary.OBSERVES).contains(context.subject()))
                .toList();
        if (devices.size() > MAX_DEVICES) {
            throw new IllegalStateException("more than " + MAX_DEVICES + " devices observe the subject");
        }
        return devices;
    }
}
