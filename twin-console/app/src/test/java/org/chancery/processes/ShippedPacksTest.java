package org.chancery.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks all packs in {@code process-models}, including those whose modules are not installed. */
class ShippedPacksTest {

    /** The processes of a pack share no texts. */
    @ParameterizedTest
    @MethodSource("processFiles")
    void serviceHasATitleAndSummaryInBothLanguages(Path process) throws IOException {
        for (String suffix : List.of("_en.properties", "_zh_CN.properties")) {
            Path texts = process.resolveSibling(process.getFileName().toString().replace(".bpmn", suffix));
            assertThat(Files.readAllLines(texts))
                    .as(texts.toString())
                    .anyMatch(line -> line.matches("title=.+"))
                    .anyMatch(line -> line.matches("summary=.+"));
        }
    }

    static List<Path> processFiles() throws IOException {
        try (Stream<Path> files = Files.walk(GeneratedPage.repositoryRoot().resolve("process-models"), 2)) {
            return files.filter(file -> file.toString().endsWith(".bpmn")).toList();
        }
    }
}
