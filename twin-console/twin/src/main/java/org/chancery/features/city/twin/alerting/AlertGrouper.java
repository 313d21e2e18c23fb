package org.chancery.features.city.twin.alerting;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.rules.ThresholdWindow.Status;

/**
 * Decides, for one per-device rule, which devices get their own alert. When many fail together, the cause is shared, so
 * they are grouped by district. Devices about to breach count too, and grouping persists for a while, so neither the
 * first to fail nor the last to recover opens a case.
 */
final class AlertGrouper {

    /** The placeholder for devices without a district. */
    private static final String NO_DISTRICT = CityVocabulary.id(CityVocabulary.DISTRICT, "none");

    /** The times until which recent individual alerts count towards the limit. */
    private final Deque<Instant> recentAlertExpiries = new ArrayDeque<>();

    private Instant groupingUntil = Instant.MIN;

    /**
     * Assigns an alert subject to each device in breach.
     *
     * @param active must not be empty
     */
    void assignSubjects(List<DeviceRuleTracker> active, Instant now) {
        recentAlertExpiries.removeIf(now::isAfter);
        List<DeviceRuleTracker> candidates =
                active.stream().filter(tracker -> !hasOwnAlert(tracker)).toList();
        if (candidates.isEmpty()) {
            return;
        }
        int limit = candidates.stream()
                .mapToInt(tracker -> tracker.config.maxIndividualAlerts())
                .min()
                .orElseThrow();
        if (candidates.size() + recentAlertExpiries.size() > limit) {
            extendGrouping(candidates.getFirst(), now);
        }
        for (DeviceRuleTracker tracker : candidates) {
            if (tracker.status() != Status.BREACHED) {
                continue;
            }
            CityEntity device = tracker.device.entity();
            if (now.isAfter(groupingUntil)) {
                tracker.subject = device.id();
                recentAlertExpiries.add(now.plus(tracker.threshold.lookback()));
            } else {
                tracker.subject = device.links(CityVocabulary.IN_DISTRICT).stream()
                        .findFirst()
                        .orElse(NO_DISTRICT);
            }
        }
    }

    /** Keeps grouping active for the lookback period of this tracker's window. */
    void extendGrouping(DeviceRuleTracker tracker, Instant now) {
        groupingUntil = now.plus(tracker.threshold.lookback());
    }

    static boolean hasOwnAlert(DeviceRuleTracker tracker) {
        return tracker.device.entity().id().equals(tracker.subject);
    }
}
