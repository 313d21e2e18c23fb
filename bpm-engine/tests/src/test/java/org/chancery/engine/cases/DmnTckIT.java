package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.expression.DmnDom;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.DecisionDefinition;
import org.w3c.dom.Element;

/**
 * {@code ./chancery bench tck DIR}: deploys and evaluates the {@code TestCases} of the DMN TCK, which is not part of this
 * repository. Every case that does not plainly pass is listed in {@code target/dmn-tck.txt}.
 */
@Tag(Suite.BENCHMARK)
class DmnTckIT {

    /** The suite's expected numbers are rounded; its own runners use this tolerance. */
    private static final BigDecimal TOLERANCE = new BigDecimal("0.00000001");

    /** From best to worst. Only the first counts as a pass. */
    private enum Verdict {
        PASSED,
        REFUSED_AND_ERROR_EXPECTED,
        REFUSED,
        SERVICE_CALL,
        ERROR_INSTEAD_OF_NULL,
        ERROR,
        DIFFERENT
    }

    private final Map<String, String> definitionIds = new HashMap<>();
    private final List<String> report = new ArrayList<>();

    @Test
    void passesTheTck() throws IOException {
        try (SharedEngine fixture = SharedEngine.borrow()) {
            Map<Verdict, Integer> second = runLevel(fixture, 2);
            Map<Verdict, Integer> third = runLevel(fixture, 3);
            Files.write(Path.of("target/dmn-tck.txt"), report);
            assertThat(second).containsOnlyKeys(Verdict.PASSED);
            assertThat(third.get(Verdict.PASSED)).isGreaterThanOrEqualTo(3_100);
        }
    }

    private Map<Verdict, Integer> runLevel(SharedEngine fixture, int level) throws IOException {
        Map<Verdict, Integer> counts = new TreeMap<>();
        try (Stream<Path> files =
                Files.walk(Path.of(System.getProperty("chancery.tck"), "compliance-level-" + level))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".xml"))
                    .sorted()
                    .toList()) {
                runFile(fixture, file).forEach(verdict -> counts.merge(verdict, 1, Integer::sum));
            }
        }
        report.add("level " + level + ": " + counts);
        System.out.println(report.getLast());
        return counts;
    }

    private List<Verdict> runFile(SharedEngine fixture, Path file) throws IOException {
        Element tests = DmnDom.parse(Files.readAllBytes(file));
        String name =
                DmnDom.child(tests, "modelName").orElseThrow().getTextContent().strip();
        byte[] model = Files.readAllBytes(file.resolveSibling(name));
        List<Element> cases = DmnDom.children(tests, "testCase");
        try {
            fixture.models().deploy(TestActors.ANALYST, name, Map.of(name, model));
        } catch (EngineException.ModelRefused refused) {
            report.add("REFUSED %s, %d cases: %s"
                    .formatted(
                            name,
                            cases.size(),
                            refused.findings().stream()
                                    .map(finding -> finding.code() + finding.details())
                                    .toList()));
            return cases.stream()
                    .map(test -> DmnDom.children(test, "resultNode").stream().allMatch(DmnTckIT::expectsError)
                            ? Verdict.REFUSED_AND_ERROR_EXPECTED
                            : Verdict.REFUSED)
                    .toList();
        }
        Map<String, Element> decisions = new HashMap<>();
        DmnDom.children(DmnDom.parse(model), "decision")
                .forEach(decision -> decisions.put(decision.getAttribute("name"), decision));
        RepositoryService repository = fixture.engine.getRepositoryService();
        List<DecisionDefinition> deployed = repository
                .createDecisionDefinitionQuery()
                .decisionDefinitionResourceName(name)
                .list();
        deployed.forEach(definition -> definitionIds.put(definition.getKey(), definition.getId()));
        List<Verdict> verdicts = cases.stream()
                .map(test -> DmnDom.children(test, "resultNode").stream()
                        .map(result -> run(fixture, name, test, result, decisions.get(result.getAttribute("name"))))
                        .max(Comparator.naturalOrder())
                        .orElseThrow())
                .toList();
        // Operaton's queries slow down with thousands of decisions.
        deployed.stream()
                .findFirst()
                .ifPresent(definition -> repository.deleteDeployment(definition.getDeploymentId()));
        return verdicts;
    }

    private Verdict run(SharedEngine fixture, String file, Element test, Element result, Element decision) {
        if (test.hasAttribute("invocableName")) {
            report.add("SERVICE_CALL " + file + " " + test.getAttribute("id"));
            return Verdict.SERVICE_CALL;
        }
        Object expected =
                DmnDom.child(result, "expected").map(DmnTckIT::valueOf).orElse(null);
        Object actual;
        Verdict verdict;
        try {
            actual = toValue(
                    decision,
                    fixture.engine
                            .getDecisionService()
                            .evaluateDecisionById(definitionIds.get(DmnDom.key(decision)))
                            .variables(entries(test, "inputNode"))
                            .evaluate()
                            .getResultList());
            verdict = matches(expected, CaseValues.normalize(actual)) ? Verdict.PASSED : Verdict.DIFFERENT;
        } catch (ProcessEngineException e) {
            assertThat(e).hasCauseInstanceOf(EngineException.class);
            actual = e.getCause().getMessage();
            verdict = expectsError(result)
                    ? Verdict.PASSED
                    : expected == null ? Verdict.ERROR_INSTEAD_OF_NULL : Verdict.ERROR;
        }
        if (verdict != Verdict.PASSED) {
            report.add("%s %s %s: %s gave %s, not %s"
                    .formatted(
                            verdict,
                            file,
                            test.getAttribute("id"),
                            DmnDom.child(decision, "literalExpression")
                                    .map(DmnDom::text)
                                    .orElse("boxed"),
                            actual,
                            expected)
                    .replaceAll("\\s+", " "));
        }
        return verdict;
    }

    private static boolean expectsError(Element result) {
        return result.getAttribute("errorResult").equals("true");
    }

    /** Converts the rows that the API returns to the decision's value. */
    private static Object toValue(Element decision, List<Map<String, Object>> rows) {
        Optional<Element> table = DmnDom.child(decision, "decisionTable");
        List<?> values = table.filter(found -> DmnDom.children(found, "output").size() > 1)
                        .isPresent()
                ? rows
                : rows.stream().flatMap(row -> row.values().stream()).toList();
        boolean many = table.filter(found -> (found.getAttribute("hitPolicy") + found.getAttribute("aggregation"))
                        .matches("COLLECT|.* ORDER"))
                .isPresent();
        return many ? values : values.isEmpty() ? null : values.getFirst();
    }

    private static Map<String, Object> entries(Element parent, String kind) {
        Map<String, Object> entries = new TreeMap<>();
        DmnDom.children(parent, kind).forEach(entry -> entries.put(entry.getAttribute("name"), valueOf(entry)));
        return entries;
    }

    private static Object valueOf(Element holder) {
        Element value = DmnDom.child(holder, "value")
                .or(() -> DmnDom.child(holder, "list"))
                .orElse(holder);
        if (value.getAttributeNS(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "nil")
                .equals("true")) {
            return null;
        }
        if (value == holder) {
            return entries(holder, "component");
        }
        if (value.getLocalName().equals("list")) {
            return DmnDom.children(value, "item").stream()
                    .map(DmnTckIT::valueOf)
                    .toList();
        }
        String text = value.getTextContent().strip();
        try {
            return switch (value.getAttributeNS(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "type")
                    .replaceFirst(".*:", "")) {
                case "decimal", "double", "integer" -> new BigDecimal(text);
                case "boolean" -> Boolean.valueOf(text);
                case "date" -> CaseValues.parse(ValueKind.DATE, text);
                case "time" -> CaseValues.parse(ValueKind.TIME, text);
                case "dateTime" -> CaseValues.parse(ValueKind.DATE_TIME, text);
                case "duration" -> CaseValues.parse(ValueKind.DURATION, text);
                default -> value.getTextContent();
            };
        } catch (EngineException notACaseValue) {
            return text;
        }
    }

    private static boolean matches(Object expected, Object actual) {
        return switch (expected) {
            case BigDecimal number
            when actual instanceof BigDecimal other ->
                number.subtract(other).abs().compareTo(TOLERANCE) < 0;
            case List<?> list
            when actual instanceof List<?> other ->
                list.size() == other.size()
                        && IntStream.range(0, list.size()).allMatch(i -> matches(list.get(i), other.get(i)));
            case Map<?, ?> context
            when actual instanceof Map<?, ?> other ->
                context.keySet().equals(other.keySet())
                        && context.keySet().stream().allMatch(key -> matches(context.get(key), other.get(key)));
            case null, default -> CaseValues.areEqual(expected, actual);
        };
    }
}
