package org.chancery.twin.rules;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.time.Instant;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.Alerts;
import org.chancery.rules.Window.Standing;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Reading;

/**
 * Detects breaches in events, using one version of the rule tables. Needs no clock or engine, and never blocks. Not
 * thread-safe.
 */
final class Lookout {

    private final Tables tables;
    private final Function<String, Optional<Entity>> entities;
    private final ZoneId zone;
    private final Instant since;

    private final Map<String, List<Row>> rows = new HashMap<>();
    private final Map<String, Device> devices = new HashMap<>();
    private final Map<Rule, Crowd> crowds = new EnumMap<>(Rule.class);
    private final Set<Track> changed = new LinkedHashSet<>();
    private final Set<Track> troubled = new LinkedHashSet<>();

    /** Alerts that a member has left because its readings recovered. */
    private final Set<Finding.Key> recovered = new HashSet<>();

    private Map<Finding.Key, Finding> findings = Map.of();
    private boolean stale = true;
    private Instant latest = Instant.MIN;

    /**
     * @param judged the services with a loaded table; alerts of other services must be left unchanged
     * @param recovered breaches that ended because readings recovered; any other absent breach ended for lack of data
     */
    record Sight(Set<Service> judged, Map<Finding.Key, Finding> findings, Set<Finding.Key> recovered) {

        /** Returns whether both snapshots have the same devices in the same alerts. */
        boolean isLike(Sight other) {
            return findings == other.findings || members().equals(other.members());
        }

        private Map<Finding.Key, List<String>> members() {
            return findings.values().stream().collect(toMap(Finding::key, Finding::members));
        }
    }

    Lookout(Tables tables, Function<String, Optional<Entity>> entities, ZoneId zone, Instant since) {
        this.tables = tables;
        this.entities = entities;
        this.zone = zone;
        this.since = since;
    }

    /** Resumes an active alert: its members stay in breach until readings show otherwise. */
    void resume(Alerts.Alert alert) {
        Rule.of(alert.rule())
                .ifPresent(rule -> alert.members()
                        .forEach(member -> device(member)
                                .flatMap(device -> device.track(rule))
                                .ifPresent(track -> {
                                    track.resume(alert.subject(), since);
                                    changed.add(track);
                                    if (isInCrowd(track)) {
                                        crowd(rule).hold(track, since);
                                    }
                                })));
    }

    void see(Event event, Instant now) {
        switch (event) {
            case Reading reading -> device(reading.device()).ifPresent(it -> it.see(reading, now, changed::add));
            case Fault fault -> device(fault.device()).ifPresent(it -> it.see(fault, changed::add));
            case Event.Described(Entity entity)
            when devices.containsKey(entity.id()) -> {
                devices.get(entity.id()).describe(entity, rows(entity));
                stale = true;
            }
            case Event.Removed(String id)
            when devices.containsKey(id) -> {
                Device gone = devices.remove(id);
                gone.describe(gone.entity(), List.of());
                stale = true;
            }
            default -> {}
        }
    }

    /** Evaluates time-based changes: silent devices, and readings that have left their window. */
    void sweep(Instant now) {
        for (Device device : devices.values()) {
            for (Track track : device.tracks()) {
                if (track.isTroubled() || track.row.rule() == Rule.SILENT) {
                    judge(track, now);
                }
            }
        }
        stale = true;
    }

    /** Evaluates the events since the last call and returns the current breaches. */
    Sight sight(Instant now) {
        changed.forEach(track -> judge(track, now));
        changed.clear();
        if (stale) {
            stale = false;
            findings = find(now);
        }
        return new Sight(tables.good().keySet(), findings, Set.copyOf(recovered));
    }

    /** Drops the recovery status of alerts that have been cleared. */
    void forget(Set<Finding.Key> ended) {
        recovered.removeAll(ended);
    }

    private void judge(Track track, Instant now) {
        Standing before = track.standing();
        latest = now.isAfter(latest) ? now : latest;
        track.judge(latest, since);
        if (track.standing() != Standing.BREACHED && track.subject != null) {
            if (track.standing() != Standing.MISSING) {
                recovered.add(key(track));
            }
            track.subject = null;
        }
        stale |= track.isTroubled() ? troubled.add(track) || track.standing() != before : troubled.remove(track);
    }

    private Map<Finding.Key, Finding> find(Instant now) {
        troubled.removeIf(track -> !track.device.has(track));
        troubled.stream().collect(groupingBy(track -> track.row.rule())).forEach((rule, tracks) -> {
            if (rule.service() == Service.IOT) {
                crowd(rule).place(tracks, now);
            } else {
                tracks.stream()
                        .filter(track -> track.standing() == Standing.BREACHED)
                        .forEach(track -> track.subject = rule.subject(track.device.entity()));
            }
        });
        Map<Finding.Key, Finding> found = new LinkedHashMap<>();
        troubled.stream()
                .filter(track -> track.subject != null)
                .collect(groupingBy(Lookout::key, LinkedHashMap::new, toList()))
                .forEach((key, tracks) -> found.put(key, finding(key, tracks)));
        recovered.removeAll(found.keySet());
        return found;
    }

    private static Finding finding(Finding.Key key, List<Track> tracks) {
        Track first = tracks.getFirst();
        List<String> members = tracks.stream()
                .limit(Alerts.MOST_MEMBERS)
                .map(track -> track.device.entity().id())
                .toList();
        return new Finding(
                key, first.row, members, first.value(), first.limit(), isInCrowd(first), first.threshold.reach());
    }

    private static boolean isInCrowd(Track track) {
        return track.row.rule().service() == Service.IOT && !Crowd.isAlone(track);
    }

    private static Finding.Key key(Track track) {
        return new Finding.Key(track.row.rule().code(), track.subject);
    }

    private Crowd crowd(Rule rule) {
        return crowds.computeIfAbsent(rule, first -> new Crowd());
    }

    /** Returns the monitored device; empty if there is no such entity. */
    Optional<Device> device(String id) {
        return Optional.ofNullable(devices.computeIfAbsent(
                id,
                first -> entities.apply(id)
                        .filter(entity -> id.length() <= Alerts.LONGEST_ID)
                        .map(entity -> {
                            Device device = new Device(zone);
                            device.describe(entity, rows(entity));
                            return device;
                        })
                        .orElse(null)));
    }

    private List<Row> rows(Entity entity) {
        return rows.computeIfAbsent(entity.type(), tables::rows);
    }
}
