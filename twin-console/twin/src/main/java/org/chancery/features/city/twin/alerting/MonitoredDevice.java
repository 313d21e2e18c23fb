package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/** A monitored device. Routes its readings and faults to the rules that they count towards. */
final class MonitoredDevice {

    private final Map<AlertRule, AlertRuleConfig> configs = new LinkedHashMap<>();

    /** Created lazily, on first use. */
    private final Map<AlertRule, DeviceRuleTracker> trackers = new LinkedHashMap<>();

    private final ZoneId zone;
    private CityEntity entity;
    private Instant lastSeen;
    private SensorReading lastSwitchReading;
    private SensorReading lastEnergyReading;

    MonitoredDevice(ZoneId zone) {
        this.zone = zone;
    }

    /** Replaces the entity, keeping the state of the rules that still apply. */
    void update(CityEntity updated, List<AlertRuleConfig> typeConfigs) {
        entity = updated;
        configs.clear();
        typeConfigs.stream()
                .filter(config -> config.rule().appliesTo(updated))
                .forEach(config -> configs.put(config.rule(), config));
        trackers.values().removeIf(tracker -> tracker.config != configs.get(tracker.config.rule()));
    }

    /** Returns a copy without any observed data. */
    MonitoredDevice emptyCopy() {
        MonitoredDevice copy = new MonitoredDevice(zone);
        copy.update(entity, List.copyOf(configs.values()));
        return copy;
    }

    /** @param onChange called for each tracker that must be re-evaluated */
    void accept(SensorReading reading, Instant now, Consumer<DeviceRuleTracker> onChange) {
        if (reading.quality() == ReadingQuality.LATE) {
            return; // not counted for liveness either, or a gateway that delays everything would silently disable the
            // rules
        }
        markSeen(reading.at().isBefore(now) && reading.quality().isTimely() ? reading.at() : now, onChange);
        if (checkMeterDecrease(reading, onChange)) {
            return;
        }
        switch (reading.quality()) {
            case TRUSTED -> acceptTrusted(reading, onChange);
            case NEIGHBOURS_DISAGREE -> count(AlertRule.SPOOFED, reading, onChange);
            case DRIFTING -> count(AlertRule.DRIFTING, reading, onChange);
            case STUCK -> count(AlertRule.STUCK, reading, onChange);
            case IMPOSSIBLE -> count(AlertRule.IMPOSSIBLE, reading, onChange);
            case SEALED -> {} // rules may use only the fact that the device reported
            case CLOCK_SHIFTED -> {} // counted through its fault, which has the node's time
        }
    }

    void accept(IngestFault fault, Consumer<DeviceRuleTracker> onChange) {
        if (fault.kind() == IngestFault.Kind.REPLAY) {
            add(AlertRule.REPLAYED, fault.at(), fault.count(), onChange);
        } else if (fault.kind() == IngestFault.Kind.CLOCK_SHIFT) {
            markSeen(fault.at(), onChange);
            add(AlertRule.CLOCK_SHIFTED, fault.at(), fault.count(), onChange);
        }
    }

    private void markSeen(Instant at, Consumer<DeviceRuleTracker> onChange) {
        if (lastSeen == null || at.isAfter(lastSeen)) {
            lastSeen = at;
            tracker(AlertRule.SILENT)
                    .filter(DeviceRuleTracker::isPendingOrBreached)
                    .ifPresent(onChange);
        }
    }

    private void acceptTrusted(SensorReading reading, Consumer<DeviceRuleTracker> onChange) {
        if (reading.attribute().equals(CityVocabulary.SWITCH) && isNewer(reading, lastSwitchReading)) {
            lastSwitchReading = reading;
        }
        if (reading.value() instanceof Double value) {
            for (AlertRuleConfig config : configs.values()) {
                if (config.rule() != AlertRule.METER_BACKWARDS
                        && config.attribute().equals(reading.attribute())) {
                    add(config.rule(), reading.at(), value, onChange);
                }
            }
        }
    }

    /** Detects a decreasing meter total. It is rejected as impossible, but has its own rule here. */
    private boolean checkMeterDecrease(SensorReading reading, Consumer<DeviceRuleTracker> onChange) {
        if (!configs.containsKey(AlertRule.METER_BACKWARDS)
                || !reading.attribute().equals(CityVocabulary.ENERGY)
                || !reading.quality().isTimely()
                || !(reading.value() instanceof Double value && value >= 0)
                || !isNewer(reading, lastEnergyReading)) {
            return false;
        }
        double decrease = lastEnergyReading == null ? 0 : (Double) lastEnergyReading.value() - value;
        if (decrease > 0 || reading.quality() != ReadingQuality.IMPOSSIBLE) {
            lastEnergyReading = reading;
        }
        if (decrease > 0) {
            add(AlertRule.METER_BACKWARDS, reading.at(), decrease, onChange);
        }
        return decrease > 0;
    }

    private void add(AlertRule rule, Instant at, double amount, Consumer<DeviceRuleTracker> onChange) {
        applicableTracker(rule, at).ifPresent(tracker -> {
            tracker.add(at, amount);
            onChange.accept(tracker);
        });
    }

    private void count(AlertRule rule, SensorReading reading, Consumer<DeviceRuleTracker> onChange) {
        applicableTracker(rule, reading.at()).ifPresent(tracker -> {
            tracker.count(reading.at());
            onChange.accept(tracker);
        });
    }

    /**
     * Returns the tracker if the rule applies at this time. A lamp switched on should be lit at any hour, and one
     * switched off at none.
     */
    private Optional<DeviceRuleTracker> applicableTracker(AlertRule rule, Instant at) {
        AlertRuleConfig config = configs.get(rule);
        if (config == null) {
            return Optional.empty();
        }
        boolean inHours = config.isAllDay() || config.covers(at.atZone(zone).getHour());
        Object switched = lastSwitchReading == null ? "auto" : lastSwitchReading.value();
        boolean applies = rule == AlertRule.LAMP_DARK
                ? switched.equals("on") || switched.equals("auto") && inHours
                : inHours && !(rule == AlertRule.LAMP_BY_DAY && switched.equals("on"));
        return applies ? tracker(rule) : Optional.empty();
    }

    private static boolean isNewer(SensorReading reading, SensorReading last) {
        return last == null || reading.at().isAfter(last.at());
    }

    /** Returns the rule's tracker; empty if the rule does not apply to this device. */
    Optional<DeviceRuleTracker> tracker(AlertRule rule) {
        AlertRuleConfig config = configs.get(rule);
        return Optional.ofNullable(
                config == null ? null : trackers.computeIfAbsent(rule, same -> new DeviceRuleTracker(this, config)));
    }

    boolean has(DeviceRuleTracker tracker) {
        return trackers.get(tracker.config.rule()) == tracker;
    }

    Collection<DeviceRuleTracker> trackers() {
        return trackers.values();
    }

    Collection<AlertRuleConfig> configs() {
        return configs.values();
    }

    CityEntity entity() {
        return entity;
    }

    /**
     * Returns when the device was last seen. Null if it has never reported, in which case it cannot count as silent.
     */
    Instant lastSeen() {
        return lastSeen;
    }

    Duration period() {
        return entity.value(CityVocabulary.PERIOD).orElse(null) instanceof Number seconds
                ? Duration.ofSeconds(seconds.intValue())
                : Duration.ZERO;
    }
}
