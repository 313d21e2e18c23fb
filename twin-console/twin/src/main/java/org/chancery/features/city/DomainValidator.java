package org.chancery.features.city;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.alerting.AlertRuleChecker;
import org.chancery.features.city.twin.ngsi.NgsiVocabulary;

/**
 * Checks what the schema of a pack's domain files cannot: that names are free, and that references resolve. A domain
 * may refer only to the built-in domains and its own pack, so that no release can break another pack.
 */
final class DomainValidator {

    private static final int MAX_DOMAINS = 40;

    /** The base map and the wall's own figures. */
    private static final Set<String> RESERVED =
            Set.of("layers.base", "layers.alerts", "figures.alerts", "figures.cases", "figures.devices");

    private final ModelFiles pack;
    private final Map<String, ModelFiles> others;
    private final CityDomains visible;
    private final List<Finding> findings = new ArrayList<>();
    private String file = "";

    /** @param deployed the domain files of the deployed packs, by main process */
    DomainValidator(ModelFiles pack, Map<String, ModelFiles> deployed) {
        this.pack = pack;
        others = new TreeMap<>(deployed);
        pack.manifest().map(PackManifest::process).ifPresent(others::remove);
        visible = CityDomains.of(List.of(pack));
    }

    List<Finding> check() {
        Map<String, String> owners = new HashMap<>();
        Stream.concat(RESERVED.stream(), paths(CityDomains.BUILT_IN.all()))
                .forEach(path -> owners.put(path, "Chancery"));
        AlertRuleChecker.deviceRuleCodes().forEach(code -> owners.put("alerts." + code, "Chancery"));
        others.forEach((process, files) ->
                paths(CityDomains.of(List.of(files)).all()).forEach(path -> owners.putIfAbsent(path, process)));
        Map<String, String> files = pack.filterBySuffix(CityDomain.SUFFIX);
        int count = files.size()
                + others.values().stream()
                        .mapToInt(other -> other.texts().size())
                        .sum();
        files.forEach((name, text) -> {
            file = name;
            Optional<CityDomain> domain = CityDomain.parse(text);
            require(pack.format() > PackManifest.FIRST_FORMAT, "", "domain.format", "");
            require(count <= MAX_DOMAINS, "", "domain.too-many", MAX_DOMAINS);
            require(domain.isPresent(), "", "domain.unreadable", CityDomain.MAX_FILE_LENGTH);
            domain.ifPresent(declared -> {
                paths(declared).forEach(path -> {
                    String owner = owners.putIfAbsent(path, name);
                    require(owner == null, path, "domain.taken", String.valueOf(owner));
                });
                declared.attributes().forEach(this::checkAttribute);
                declared.types().forEach(this::checkType);
                declared.layers().forEach(this::checkLayer);
                declared.figures().forEach(this::checkFigure);
                declared.alerts().forEach(this::checkAlert);
                declared.walls().forEach(this::checkWall);
            });
        });
        if (findings.isEmpty() && !files.isEmpty()) {
            Map<String, CompiledDecision> tables = new HashMap<>();
            findings.addAll(AlertRuleChecker.checkTables(
                    pack,
                    visible,
                    (decision, inputs) -> evaluate(tables.computeIfAbsent(decision, this::findTable), inputs)));
        }
        return findings;
    }

    private CompiledDecision findTable(String decision) {
        return pack.filterBySuffix(".dmn").values().stream()
                .flatMap(dmn -> Stream.ofNullable(CompiledDecision.parseAll(dmn.getBytes(StandardCharsets.UTF_8))
                        .get(decision)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the pack has no decision with this id"));
    }

    private static DecisionResult evaluate(CompiledDecision table, Map<String, Object> inputs) {
        CompiledDecision.Result result = table.evaluate(inputs::get, ZoneOffset.UTC, Instant.EPOCH);
        return new DecisionResult(1, "", result.rules(), result.rows());
    }

    private static Stream<String> paths(CityDomain domain) {
        return new TreeMap<>(domain.sections())
                .entrySet().stream()
                        .flatMap(section ->
                                section.getValue().keySet().stream().map(name -> section.getKey() + "." + name));
    }

    private void checkAttribute(String name, CityDomain.Attribute attribute) {
        String path = "attributes." + name;
        require(
                !NgsiVocabulary.isReserved(name) && !NgsiVocabulary.isStaticTerm(name),
                path,
                "domain.taken",
                "Chancery");
        require(
                attribute.min().orElse(-Double.MAX_VALUE) < attribute.max().orElse(Double.MAX_VALUE),
                path + ".max",
                "domain.order",
                "");
        requireOptional(attribute.usual(), attribute.values().keySet(), path + ".usual");
    }

    private void checkType(String name, CityDomain.Type type) {
        String path = "types." + name;
        requireKnown(type.layer(), visible.all().layers().keySet(), path + ".layer");
        type.observes()
                .forEach(target -> requireKnown(target, visible.all().types().keySet(), path + ".observes"));
        requireService(type.service(), path + ".service");
        require(
                type.silentAfterMinutes().isEmpty() || type.isFrom(CityDomain.Source.DEVICE),
                path + ".silentAfterMinutes",
                "schema.misplaced",
                "");
        require(type.source().isPresent() != type.attributes().isEmpty(), path, "domain.source", "");
        require(
                !type.isFrom(CityDomain.Source.REPORTS)
                        || type.observes().size() == 1 && type.attributes().size() == 1,
                path,
                "domain.reports",
                "");
        type.attributes().forEach((attribute, reading) -> {
            String at = path + ".attributes." + attribute;
            requireKnown(attribute, visible.all().attributes().keySet(), at);
            requireService(reading.setBy(), at + ".setBy");
            boolean number = numbers().contains(attribute);
            boolean device = type.isFrom(CityDomain.Source.DEVICE);
            boolean pushed = type.isFrom(CityDomain.Source.NGSI_LD);
            require(reading.setBy().isEmpty() || device && !number, at + ".setBy", "schema.misplaced", "");
            require(reading.quality().isEmpty() || device && number, at + ".quality", "schema.misplaced", "");
            require(reading.from().isEmpty() || pushed, at + ".from", "schema.misplaced", "");
            require(reading.curve().isEmpty() || pushed && number, at + ".curve", "schema.misplaced", "");
            require(number || !type.isFrom(CityDomain.Source.REPORTS), at, "domain.reports", "");
            requireAscending(reading.curve().stream().map(CityDomain.Point::x).toList(), at + ".curve");
        });
    }

    private void checkLayer(String name, CityDomain.Layer layer) {
        String path = "layers." + name;
        requireOptional(layer.attribute(), numbers(), path + ".attribute");
        requireOptional(layer.districtsCount(), visible.all().types().keySet(), path + ".districtsCount");
        List<Double> severities = layer.limits().stream().map(layer::severity).toList();
        require(
                severities.equals(severities.stream().distinct().sorted().toList()),
                path + ".limits",
                "domain.limits",
                "");
        require(
                layer.attribute().isEmpty()
                        ? layer.limits().isEmpty()
                        : layer.grades().size() == layer.limits().size() + 1,
                path + ".grades",
                "domain.grades",
                "");
    }

    private void checkFigure(String name, CityDomain.Figure figure) {
        String path = "figures." + name;
        requireKnown(figure.layer(), visible.all().layers().keySet(), path + ".layer");
        figure.types().forEach(type -> requireKnown(type, visible.all().types().keySet(), path + ".types"));
        requireKnown(figure.attribute(), numbers(), path + ".attribute");
    }

    private void checkAlert(String name, CityDomain.Alert alert) {
        String path = "alerts." + name;
        requireService(alert.service(), path + ".service");
        require(!AlertRuleChecker.isDeviceService(alert.service()), path + ".service", "domain.taken", "Chancery");
        for (String type : alert.types()) {
            requireKnown(type, visible.all().types().keySet(), path + ".types");
            visible.type(type).ifPresent(declared -> {
                List<String> reported = declared.attributes().keySet().stream()
                        .filter(numbers()::contains)
                        .toList();
                alert.attributes().forEach(attribute -> requireKnown(attribute, reported, path + ".attributes"));
                require(
                        !alert.subject().equals(CityVocabulary.OBSERVES)
                                || !declared.observes().isEmpty(),
                        path + ".subject",
                        "schema.misplaced",
                        "");
            });
        }
    }

    private void checkWall(String name, CityDomain.Wall wall) {
        String path = "walls." + name;
        CityDomain all = visible.all();
        List<String> figures = Stream.concat(Stream.of("alerts", "cases", "devices"), all.figures().keySet().stream())
                .toList();
        List<String> measured = all.layers().keySet().stream()
                .filter(layer -> !all.layers().get(layer).attribute().isEmpty())
                .toList();
        wall.layers().forEach(layer -> requireKnown(layer, all.layers().keySet(), path + ".layers"));
        wall.figures().forEach(figure -> requireKnown(figure, figures, path + ".figures"));
        wall.trends().forEach(layer -> requireKnown(layer, measured, path + ".trends"));
    }

    private List<String> numbers() {
        return visible.all().attributes().entrySet().stream()
                .filter(attribute -> attribute.getValue().isNumber())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Keeps a pack from opening the cases of another, or from letting another command its devices. */
    private void requireService(String service, String path) {
        require(
                service.isEmpty()
                        || ProcessMetadata.of(pack, service)
                                .filter(ProcessMetadata::exOfficio)
                                .isPresent(),
                path,
                "domain.service",
                service);
    }

    private void requireAscending(List<Double> values, String path) {
        require(values.equals(values.stream().distinct().sorted().toList()), path, "domain.order", "");
    }

    private void requireOptional(String name, Collection<String> known, String path) {
        if (!name.isEmpty()) {
            requireKnown(name, known, path);
        }
    }

    private void requireKnown(String name, Collection<String> known, String path) {
        if (!known.contains(name)) {
            report(path, "domain.unknown", name, String.join(", ", known));
        }
    }

    private void require(boolean valid, String path, String code, Object name) {
        if (!valid) {
            report(path, code, name, "");
        }
    }

    private void report(String path, String code, Object name, String allowed) {
        String full = path.isEmpty() ? "" : "domain." + path;
        findings.add(new Finding(file, full, code, Map.of("path", full, "name", name.toString(), "allowed", allowed)));
    }
}
