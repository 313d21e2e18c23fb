package org.chancery.engine.model.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.ANALYST;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys each line of {@code models.txt} and checks that it is accepted or rejected exactly as listed. */
class BpmnLinterTest {

    private static final String FORM = "{\"id\":\"f\",\"components\":[]}";

    /** @param found {@code code@element} of each finding */
    record Line(List<String> found, String model) {

        boolean isRejected() {
            return found.stream().anyMatch(finding -> !finding.startsWith("advice."));
        }
    }

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        String called = BpmnShorthandParser.bpmn("start > end").replace("id='p'", "id='licence'");
        fixture = SharedEngine.borrow(
                new ServiceBundle("demo", TestFiles.files("licence.bpmn", called), Map.of("work", context -> {})),
                Map.of());
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void invalidModelIsRejectedWithItsElementAndReason(Line line) {
        assertThatThrownBy(() -> deploy(line), line.model())
                .isInstanceOfSatisfying(
                        ModelRefused.class,
                        rejection -> assertThat(describe(rejection.findings()))
                                .as(line.model())
                                .containsExactlyInAnyOrderElementsOf(line.found()));
    }

    @ParameterizedTest
    @MethodSource("valid")
    void validModelIsTakenWithNoOtherWarningsThanThese(Line line) {
        deploy(line);
        assertThat(describe(check(files(line.model())).warnings()))
                .as(line.model())
                .containsExactlyInAnyOrderElementsOf(line.found());
    }

    @Test
    void eachRuleIsBrokenBySomeLine() throws IOException {
        Set<String> codes = new TreeSet<>();
        Pattern code = Pattern.compile("(?m)^((?:bpmn|unrunnable|advice)\\.[a-z-]+)=");
        code.matcher(Files.readString(Path.of("../api/src/main/resources/org/chancery/engine/messages_en.properties")))
                .results()
                .forEach(found -> codes.add(found.group(1)));
        codes.remove("unrunnable.no-process"); // cannot be expressed in the notation
        assertThat(lines().flatMap(line -> line.found().stream())
                        .map(finding -> finding.substring(0, finding.indexOf('@')))
                        .filter(found -> !found.startsWith("model.")))
                .containsAll(codes)
                .isSubsetOf(codes);
        assertThat(invalid().filter(line -> line.found().getFirst().startsWith("bpmn.")))
                .hasSizeGreaterThanOrEqualTo(150);
    }

    @Test
    void fileWithoutAProcessIsRejected() {
        String empty = BpmnShorthandParser.bpmn("").replaceFirst("<process .*</process>", "");
        assertThat(describe(check(ModelFiles.of(Map.of("p.bpmn", empty))).errors()))
                .contains("unrunnable.no-process@file");
    }

    @Test
    void chainOfThousandsOfStepsNeedsNoDeepStack() {
        String chain =
                IntStream.range(0, 5_000).mapToObj(step -> " > auto" + step).collect(Collectors.joining());
        assertThat(describe(check(files("start" + chain)).errors())).contains("bpmn.dead-end@auto4999");
    }

    static Stream<Line> invalid() throws IOException {
        return lines().filter(Line::isRejected);
    }

    static Stream<Line> valid() throws IOException {
        return lines().filter(line -> !line.isRejected());
    }

    private static Stream<Line> lines() throws IOException {
        try (InputStream table = BpmnLinterTest.class.getResourceAsStream("models.txt")) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("\\s+\\| ", 2))
                    .map(cells ->
                            new Line(cells[0].equals("clean") ? List.of() : List.of(cells[0].split(" ")), cells[1]));
        }
    }

    private static void deploy(Line line) {
        fixture.models().deploy(ANALYST, "p", files(line.model()).resources());
    }

    private static ModelCheckService.Result check(ModelFiles files) {
        return fixture.service(ModelCheckService.class).check(ANALYST, files);
    }

    private static ModelFiles files(String model) {
        return ModelFiles.of(Map.of("p.bpmn", BpmnShorthandParser.bpmn(model), "f.form", FORM));
    }

    private static List<String> describe(List<Finding> findings) {
        return findings.stream()
                .map(found -> found.code() + "@" + found.element())
                .toList();
    }
}
