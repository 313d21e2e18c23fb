package org.chancery.twin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.twin.Entity;
import org.chancery.twin.Evidence;
import org.chancery.twin.Evidence.Series;
import org.chancery.twin.Fault;
import org.chancery.twin.Graph;
import org.chancery.twin.Mirror;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/** Collects the {@link Evidence} for a breach. Its size is limited, because it is stored as one journal event. */
record Freezer(Mirror mirror, Graph graph) {

    private static final int MOST_DEVICES = 8;
    private static final int MOST_ATTRIBUTES = 6;
    private static final int MOST_READINGS = 400;
    private static final int MOST_OF_NEIGHBOURS = 200;
    private static final int MOST_FAULTS = 24;
    private static final int MOST_TOUCHED = 50;

    /** A device's clock may be a little ahead. */
    private static final Duration AHEAD = Duration.ofMinutes(10);

    Evidence freeze(Finding finding, Instant now) {
        Instant from = now.minus(finding.reach());
        Instant until = now.plus(AHEAD);
        List<Entity> members = entities(finding.members());
        List<Entity> neighbours = entities(members.stream()
                .flatMap(member -> member.links(Terms.NEIGHBOURS).stream())
                .filter(id -> !finding.members().contains(id))
                .distinct()
                .toList());
        List<Fault> faults = members.stream()
                .flatMap(member -> mirror.faults(member.id(), from, until, MOST_FAULTS / members.size()).stream())
                .toList();
        SortedMap<String, List<String>> touched = new TreeMap<>();
        graph.touched(finding.key().subject())
                .forEach((type, ids) -> touched.put(type, ids.subList(0, Math.min(ids.size(), MOST_TOUCHED))));
        String attribute = finding.row().attribute();
        return new Evidence(
                finding.key().rule(),
                finding.key().subject(),
                now,
                finding.row().source(),
                series(members, attribute, from, until, MOST_READINGS),
                series(neighbours, attribute, from, until, MOST_OF_NEIGHBOURS),
                faults,
                touched);
    }

    private List<Entity> entities(List<String> ids) {
        return ids.stream()
                .map(mirror.now()::entity)
                .flatMap(Optional::stream)
                .limit(MOST_DEVICES)
                .toList();
    }

    /** @param attribute empty for all reported attributes */
    private List<Series> series(List<Entity> devices, String attribute, Instant from, Instant until, int room) {
        List<Series> all = new ArrayList<>();
        for (Entity device : devices.stream().filter(it -> !it.isPersonal()).toList()) {
            List<String> attributes = attribute.isEmpty()
                    ? mirror.now().reported(device.id()).keySet().stream()
                            .sorted()
                            .limit(MOST_ATTRIBUTES)
                            .toList()
                    : attribute.equals(Terms.POWER) ? List.of(attribute, Terms.SWITCH) : List.of(attribute);
            for (String name : attributes) {
                int most = room / devices.size() / attributes.size();
                List<Reading> found = mirror.readings(device.id(), name, from, until, most + 1);
                boolean cut = found.size() > most;
                all.add(new Series(device.id(), name, cut ? found.subList(1, found.size()) : found, cut));
            }
        }
        return all;
    }
}
