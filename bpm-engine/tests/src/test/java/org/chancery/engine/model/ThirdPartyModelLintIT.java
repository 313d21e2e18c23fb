package org.chancery.engine.model;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.ThirdPartyModels;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.lint.BpmnLinter;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code ./chancery bench lint DIR}: runs the BPMN lint rules on third-party models, which are not part of this
 * project. Prints how many files each rule rejects, and writes every finding to {@code target/lint.txt} for manual
 * review. docs/reference/component-benchmarks.md lists the model sets and results. Without a directory, it checks the verdicts on
 * the default {@link ThirdPartyModels}.
 */
@Tag(Suite.INTEROP)
class ThirdPartyModelLintIT {

    private final Map<String, String> verdictByFile = new TreeMap<>();
    private final Map<String, Integer> byVerdict = new TreeMap<>();
    private final Map<String, Integer> byCode = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();

    @Test
    void eachModelGetsAVerdict() throws IOException {
        Path directory = ThirdPartyModels.directory();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(ThirdPartyModelLintIT::isModel).sorted().toList()) {
                String name = directory.relativize(file).toString();
                String set = directory.relativize(file).getName(0).toString();
                String verdict = verdict(name, Files.readAllBytes(file));
                verdictByFile.put(name, verdict);
                byVerdict.merge((name.equals(set) ? "" : set + ": ") + verdict, 1, Integer::sum);
            }
        }
        Files.write(Path.of("target", "lint.txt"), lines);
        Stream.concat(byVerdict.entrySet().stream(), byCode.entrySet().stream())
                .forEach(count -> System.out.printf("%6d  %s%n", count.getValue(), count.getKey()));
        assertThat(byVerdict).as("models in %s", directory).isNotEmpty();
        if (ThirdPartyModels.isDefault()) {
            assertDefaultCorpusVerdicts();
        }
    }

    private void assertDefaultCorpusVerdicts() {
        assertThat(verdictByFile.keySet())
                .as("subprocesses that Camunda's own parser tests call invalid")
                .filteredOn(name -> name.matches(".*BpmnParseTest\\.testInvalid(SubProcess|Transaction).*"))
                .hasSize(15)
                .allSatisfy(name -> assertThat(verdictByFile).containsEntry(name, "forbidden by the standard"));
        assertThat(verdictByFile.values().stream().collect(groupingBy(verdict -> verdict, counting())))
                .as("files per verdict; after changing a rule, review target/lint.txt and update these counts")
                .isEqualTo(Map.of(
                        "taken", 870L,
                        "forbidden by the standard", 165L,
                        "valid, but would not run as drawn", 104L,
                        "no XML that is read", 3L));
    }

    private String verdict(String name, byte[] content) {
        BpmnLinter lint;
        try {
            lint = new BpmnLinter(
                    name, ModelFile.read(name, toCamundaNamespace(content)).graph());
        } catch (ModelFile.UnreadableModelException e) {
            return "no XML that is read";
        }
        List<Finding> all =
                Stream.concat(lint.errors().stream(), lint.warnings().stream()).toList();
        all.forEach(found -> lines.add(found.code() + "\t" + name + "\t" + found.element() + "\t" + found.details()));
        all.stream().map(Finding::code).distinct().forEach(code -> byCode.merge(code, 1, Integer::sum));
        if (all.stream().anyMatch(found -> found.code().startsWith("bpmn."))) {
            return "forbidden by the standard";
        }
        return lint.errors().isEmpty() ? "taken" : "valid, but would not run as drawn";
    }

    /** Rewrites the equivalent extension namespaces that Operaton's own models use. */
    private static byte[] toCamundaNamespace(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1)
                .replaceAll("http://operaton.org/schema/1.0/bpmn|http://activiti.org/bpmn", BpmnDom.EXTENSIONS)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean isModel(Path file) {
        return Files.isRegularFile(file) && file.toString().matches(".*\\.bpmn(20\\.xml)?");
    }
}
