package org.chancery.features.city.twin.alerting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;

/** Loads a pack's rule tables as the twin would, so that a table which raises no alerts is not released. */
public final class AlertRuleChecker {

    private AlertRuleChecker() {}

    /** Returns the codes of the rules about a device itself, which no domain can declare. */
    public static Stream<String> deviceRuleCodes() {
        return AlertRule.DEVICE_RULES.stream().map(AlertRule::code);
    }

    /** Returns whether the service's table holds those rules, and so no others. */
    public static boolean isDeviceService(String service) {
        return service.equals(AlertRule.INSPECTION);
    }

    /**
     * @param domains the built-in ones and the pack's, which must be valid
     * @param decide evaluates one of the pack's decisions as version 1
     */
    public static List<Finding> checkTables(
            ModelFiles pack, CityDomains domains, BiFunction<String, Map<String, Object>, DecisionResult> decide) {
        List<Finding> findings = new ArrayList<>();
        pack.filterBySuffix(CityDomain.SUFFIX)
                .forEach((file, text) -> CityDomain.parse(text)
                        .orElseThrow()
                        .alerts()
                        .forEach((code, alert) -> {
                            AlertCaseType service = AlertCaseType.of(domains).stream()
                                    .filter(one -> one.key().equals(alert.service()))
                                    .findFirst()
                                    .orElseThrow();
                            String path = "domain.alerts." + code;
                            try {

                                AlertRuleTables.Table loaded =
                                        AlertRuleTables.load(decide, service, 1).orElseThrow();
                                alert.types().stream()
                                        .filter(type -> loaded.rows().get(type).stream()
                                                .noneMatch(
                                                        row -> row.rule().code().equals(code)))
                                        .forEach(type -> findings.add(new Finding(
                                                file,
                                                path,
                                                "domain.no-row",
                                                Map.of("name", service.decision(), "rule", code, "type", type))));
                                findings.addAll(checkDirection(file, code, loaded, domains));
                            } catch (IllegalArgumentException | EngineException unusable) {
                                findings.add(new Finding(
                                        file,
                                        path,
                                        "domain.table",
                                        Map.of(
                                                "name",
                                                service.decision(),
                                                "reason",
                                                String.valueOf(unusable.getMessage()))));
                            }
                        }));
        return findings;
    }

    /**
     * Finds the rows that raise an alert on the side that the map shows as good. A table may do so only in addition to
     * watching the bad side, as for a pH that is too low or too high.
     */
    private static List<Finding> checkDirection(
            String file, String code, AlertRuleTables.Table table, CityDomains domains) {
        return table.rows().values().stream()
                .flatMap(rows -> rows.stream()
                        .filter(row -> row.rule().code().equals(code))
                        .filter(row -> rows.stream()
                                .filter(other -> other.attribute().equals(row.attribute()))
                                .allMatch(other -> contradictsLayers(other, domains))))
                .map(row -> new Finding(
                        file,
                        "domain.alerts." + code,
                        raisesOnLowValues(row) ? "domain.raises-low" : "domain.raises-high",
                        Map.of("name", table.service().decision(), "rule", code, "attribute", row.attribute())))
                .distinct()
                .toList();
    }

    private static boolean contradictsLayers(AlertRuleConfig row, CityDomains domains) {
        List<Boolean> lowIsWorse = domains.all().layers().values().stream()
                .filter(layer -> layer.attribute().equals(row.attribute()))
                .filter(layer -> layer.lowIsWorse()
                        || !layer.neutralColours() && !layer.limits().isEmpty())
                .map(CityDomain.Layer::lowIsWorse)
                .toList();
        return !lowIsWorse.isEmpty() && !lowIsWorse.contains(raisesOnLowValues(row));
    }

    private static boolean raisesOnLowValues(AlertRuleConfig row) {
        return row.threshold().raise() < row.threshold().clear();
    }
}
