package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;

/**
 * A service for which alerts open cases. Its decision table has the thresholds of its rules.
 *
 * @param deviceTypes the types for which the table is evaluated
 * @param silenceLimits by device type, for those that declare their own
 */
record AlertCaseType(String key, List<String> deviceTypes, List<AlertRule> rules, Map<String, Duration> silenceLimits) {

    /** Returns the services of the declared rules, and then the one that inspects every type of device. */
    static List<AlertCaseType> of(CityDomains domains) {
        Map<String, List<AlertRule>> byService = domains.all().alerts().entrySet().stream()
                .map(alert -> AlertRule.of(alert.getKey(), alert.getValue()))
                .collect(Collectors.groupingBy(AlertRule::service, LinkedHashMap::new, Collectors.toList()));
        List<AlertCaseType> all = new ArrayList<>();
        byService.forEach((service, rules) -> all.add(new AlertCaseType(
                service,
                rules.stream().flatMap(rule -> rule.types().stream()).distinct().toList(),
                rules,
                Map.of())));
        List<String> devices = domains.all().types().keySet().stream()
                .filter(type -> domains.isFrom(type, CityDomain.Source.DEVICE))
                .toList();
        Map<String, Duration> limits = new HashMap<>();
        domains.all()
                .types()
                .forEach((name, type) ->
                        type.silentAfterMinutes().ifPresent(minutes -> limits.put(name, Duration.ofMinutes(minutes))));
        all.add(new AlertCaseType(AlertRule.INSPECTION, devices, AlertRule.DEVICE_RULES, limits));
        return all;
    }

    String decision() {
        return key + "-watch";
    }

    Optional<AlertRule> rule(String code) {
        return rules.stream().filter(rule -> rule.code().equals(code)).findFirst();
    }
}
