package org.chancery.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FeatureTestsModuleTest {

    private static final Pattern TEST_JAR = Pattern.compile("<artifactId>(.+)</artifactId>\\s+.*\\s+<type>test-jar");

    /** Otherwise the fast tier would leave out a module's tests without a word, or run them twice. */
    @Test
    void runsExactlyTheModulesThatSkipTheirOwnTests() throws IOException {
        List<String> skipping = new ArrayList<>();
        for (Path module : RepositoryClasses.MODULES) {
            String pom = Files.readString(module.resolve("pom.xml"));
            if (pom.contains("<test.elsewhere>${test.together}")) {
                skipping.add(pom.split("</parent>")[1].split("</?artifactId>")[1]);
            }
        }

        assertThat(TEST_JAR.matcher(Files.readString(Path.of("../features/tests/pom.xml")))
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(skipping);
    }
}
