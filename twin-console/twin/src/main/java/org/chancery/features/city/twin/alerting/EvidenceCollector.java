package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.AlertEvidence.Series;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/** Collects the {@link AlertEvidence} for a breach. Its size is limited, because it is stored as one journal event. */
record EvidenceCollector(TwinReadModel readModel, KnowledgeGraph graph) {

    private static final int MAX_DEVICES = 8;
    private static final int MAX_ATTRIBUTES = 6;
    private static final int MAX_READINGS = 400;
    private static final int MAX_NEIGHBOUR_READINGS = 200;
    private static final int MAX_FAULTS = 24;
    private static final int MAX_AFFECTED = 50;

    /** A device's clock may be a little ahead. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    AlertEvidence collect(RuleBreach breach, Instant now) {
        Instant from = now.minus(breach.lookback());
        Instant until = now.plus(CLOCK_TOLERANCE);
        List<CityEntity> members = findEntities(breach.members());
        List<CityEntity> neighbours = findEntities(members.stream()
                .flatMap(member -> member.links(CityVocabulary.NEIGHBOURS).stream())
                .filter(id -> !breach.members().contains(id))
                .distinct()
                .toList());
        List<IngestFault> faults = members.stream()
                .flatMap(member -> readModel.faults(member.id(), from, until, MAX_FAULTS / members.size()).stream())
                .toList();
        SortedMap<String, List<String>> affected = new TreeMap<>();
        graph.findAffected(breach.key().subject())
                .forEach((type, ids) -> affected.put(type, ids.subList(0, Math.min(ids.size(), MAX_AFFECTED))));
        String attribute = breach.config().attribute();
        return new AlertEvidence(
                breach.key().rule(),
                breach.key().subject(),
                now,
                breach.config().source(),
                loadSeries(members, attribute, from, until, MAX_READINGS),
                loadSeries(neighbours, attribute, from, until, MAX_NEIGHBOUR_READINGS),
                faults,
                affected);
    }

    private List<CityEntity> findEntities(List<String> ids) {
        return ids.stream()
                .map(readModel.now()::entity)
                .flatMap(Optional::stream)
                .limit(MAX_DEVICES)
                .toList();
    }

    /** @param attribute empty for all reported attributes */
    private List<Series> loadSeries(
            List<CityEntity> devices, String attribute, Instant from, Instant until, int totalLimit) {
        List<Series> all = new ArrayList<>();
        for (CityEntity device : devices.stream().filter(it -> !it.isPersonal()).toList()) {
            List<String> attributes = attribute.isEmpty()
                    ? readModel.now().reported(device.id()).keySet().stream()
                            .sorted()
                            .limit(MAX_ATTRIBUTES)
                            .toList()
                    : attribute.equals(CityVocabulary.POWER)
                            ? List.of(attribute, CityVocabulary.SWITCH)
                            : List.of(attribute);
            for (String name : attributes) {
                int limit = totalLimit / devices.size() / attributes.size();
                List<SensorReading> found = readModel.readings(device.id(), name, from, until, limit + 1);
                boolean truncated = found.size() > limit;
                all.add(new Series(device.id(), name, truncated ? found.subList(1, found.size()) : found, truncated));
            }
        }
        return all;
    }
}
