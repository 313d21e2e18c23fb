package org.chancery.features.city.twin.alerting;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.rules.ThresholdWindow.Status;

/**
 * Detects breaches in events, using one version of the rule tables. Needs no clock or engine, and never blocks. Not
 * thread-safe.
 */
final class BreachDetector {

    private final AlertRuleTables tables;
    private final Function<String, Optional<CityEntity>> entities;
    private final Map<String, AlertRule> rules;
    private final ZoneId zone;
    private final Instant startedAt;

    private final Map<String, List<AlertRuleConfig>> configsByType = new HashMap<>();
    private final Map<String, MonitoredDevice> devices = new HashMap<>();
    private final Map<AlertRule, AlertGrouper> groupers = new HashMap<>();
    private final Set<DeviceRuleTracker> changed = new LinkedHashSet<>();
    private final Set<DeviceRuleTracker> active = new LinkedHashSet<>();

    /** Alerts that a member has left because its readings recovered. */
    private final Set<RuleBreach.Key> recovered = new HashSet<>();

    private Map<RuleBreach.Key, RuleBreach> breaches = Map.of();
    private boolean stale = true;
    private Instant latest = Instant.MIN;

    /**
     * @param evaluatedRules those with a loaded table, by code; alerts of other declared rules must be left unchanged
     * @param recovered breaches that ended because readings recovered; any other absent breach ended for lack of data
     */
    record Snapshot(
            Map<String, AlertRule> evaluatedRules,
            Map<RuleBreach.Key, RuleBreach> breaches,
            Set<RuleBreach.Key> recovered) {

        /** Returns whether both snapshots have the same devices in the same alerts. */
        boolean hasSameMembers(Snapshot other) {
            return breaches == other.breaches || members().equals(other.members());
        }

        private Map<RuleBreach.Key, List<String>> members() {
            return breaches.values().stream().collect(toMap(RuleBreach::key, RuleBreach::members));
        }
    }

    BreachDetector(
            AlertRuleTables tables, Function<String, Optional<CityEntity>> entities, ZoneId zone, Instant startedAt) {
        this.tables = tables;
        this.rules = tables.rules();
        this.entities = entities;
        this.zone = zone;
        this.startedAt = startedAt;
    }

    /** Resumes an active alert: its members stay in breach until readings show otherwise. */
    void resume(AlertService.Alert alert) {
        Optional.ofNullable(rules.get(alert.rule()))
                .ifPresent(rule -> alert.members()
                        .forEach(member -> device(member)
                                .flatMap(device -> device.tracker(rule))
                                .ifPresent(tracker -> {
                                    tracker.resume(alert.subject(), startedAt);
                                    changed.add(tracker);
                                    if (isGrouped(tracker)) {
                                        grouper(rule).extendGrouping(tracker, startedAt);
                                    }
                                })));
    }

    void accept(TwinEvent event, Instant now) {
        switch (event) {
            case SensorReading reading ->
                device(reading.device()).ifPresent(it -> it.accept(reading, now, changed::add));
            case IngestFault fault -> device(fault.device()).ifPresent(it -> it.accept(fault, changed::add));
            case TwinEvent.EntityUpserted(CityEntity entity)
            when devices.containsKey(entity.id()) -> {
                devices.get(entity.id()).update(entity, configsFor(entity));
                stale = true;
            }
            case TwinEvent.EntityRemoved(String id)
            when devices.containsKey(id) -> {
                MonitoredDevice removed = devices.remove(id);
                removed.update(removed.entity(), List.of());
                stale = true;
            }
            default -> {}
        }
    }

    /** Evaluates time-based changes: silent devices, and readings that have left their window. */
    void sweep(Instant now) {
        for (MonitoredDevice device : devices.values()) {
            for (DeviceRuleTracker tracker : device.trackers()) {
                if (tracker.isPendingOrBreached() || tracker.config.rule() == AlertRule.SILENT) {
                    evaluate(tracker, now);
                }
            }
        }
        stale = true;
    }

    /** Evaluates the events since the last call and returns the current breaches. */
    Snapshot snapshot(Instant now) {
        changed.forEach(tracker -> evaluate(tracker, now));
        changed.clear();
        if (stale) {
            stale = false;
            breaches = findBreaches(now);
        }
        return new Snapshot(rules, breaches, Set.copyOf(recovered));
    }

    /** Drops the recovery status of alerts that have been cleared. */
    void clearRecovered(Set<RuleBreach.Key> ended) {
        recovered.removeAll(ended);
    }

    private void evaluate(DeviceRuleTracker tracker, Instant now) {
        Status before = tracker.status();
        latest = now.isAfter(latest) ? now : latest;
        tracker.evaluate(latest, startedAt);
        if (tracker.status() != Status.BREACHED && tracker.subject != null) {
            if (tracker.status() != Status.MISSING) {
                recovered.add(key(tracker));
            }
            tracker.subject = null;
        }
        stale |= tracker.isPendingOrBreached()
                ? active.add(tracker) || tracker.status() != before
                : active.remove(tracker);
    }

    private Map<RuleBreach.Key, RuleBreach> findBreaches(Instant now) {
        active.removeIf(tracker -> !tracker.device.has(tracker));
        active.stream().collect(groupingBy(tracker -> tracker.config.rule())).forEach((rule, trackers) -> {
            if (rule.isAboutDevice()) {
                grouper(rule).assignSubjects(trackers, now);
            } else {
                trackers.stream()
                        .filter(tracker -> tracker.status() == Status.BREACHED)
                        .forEach(tracker -> tracker.subject = rule.subject(tracker.device.entity()));
            }
        });
        Map<RuleBreach.Key, RuleBreach> found = new LinkedHashMap<>();
        active.stream()
                .filter(tracker -> tracker.subject != null)
                .collect(groupingBy(BreachDetector::key, LinkedHashMap::new, toList()))
                .forEach((key, trackers) -> found.put(key, toBreach(key, trackers)));
        recovered.removeAll(found.keySet());
        return found;
    }

    private static RuleBreach toBreach(RuleBreach.Key key, List<DeviceRuleTracker> trackers) {
        DeviceRuleTracker first = trackers.getFirst();
        List<String> members = trackers.stream()
                .limit(AlertService.MAX_MEMBERS)
                .map(tracker -> tracker.device.entity().id())
                .toList();
        return new RuleBreach(
                key, first.config, members, first.value(), first.limit(), isGrouped(first), first.threshold.lookback());
    }

    private static boolean isGrouped(DeviceRuleTracker tracker) {
        return tracker.config.rule().isAboutDevice() && !AlertGrouper.hasOwnAlert(tracker);
    }

    private static RuleBreach.Key key(DeviceRuleTracker tracker) {
        return new RuleBreach.Key(tracker.config.rule().code(), tracker.subject);
    }

    private AlertGrouper grouper(AlertRule rule) {
        return groupers.computeIfAbsent(rule, first -> new AlertGrouper());
    }

    /** Returns the monitored device; empty if there is no such entity. */
    Optional<MonitoredDevice> device(String id) {
        return Optional.ofNullable(devices.computeIfAbsent(
                id,
                first -> entities.apply(id)
                        .filter(entity -> id.length() <= AlertService.MAX_ID_LENGTH)
                        .map(entity -> {
                            MonitoredDevice device = new MonitoredDevice(zone);
                            device.update(entity, configsFor(entity));
                            return device;
                        })
                        .orElse(null)));
    }

    private List<AlertRuleConfig> configsFor(CityEntity entity) {
        return configsByType.computeIfAbsent(entity.type(), tables::configsFor);
    }
}
