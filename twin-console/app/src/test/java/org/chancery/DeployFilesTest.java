package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Checks the files in {@code docs/deploy} as far as possible without their target systems. */
class DeployFilesTest {

    private static final Path DEPLOY = Path.of("../../docs/deploy");

    private static List<Object> documents(String file) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(Files.readString(DEPLOY.resolve(file))).forEach(documents::add);
        return documents;
    }

    private static Set<String> findAll(String pattern, String text) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }

    @Test
    void kubernetesProbesUseExistingEndpoints() throws IOException {
        List<Object> resources = documents("kubernetes.yaml");
        assertThat(resources)
                .hasSize(5)
                .allSatisfy(resource ->
                        assertThat(((Map<?, ?>) resource).get("kind")).isNotNull());
        assertThat(findAll("path: (/actuator\\S+?),", Files.readString(DEPLOY.resolve("kubernetes.yaml"))))
                .containsExactly("/actuator/health/liveness", "/actuator/health/readiness");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chancery-alerts.yaml", "grafana-dashboard.json"})
    void monitoringUsesExistingMetrics(String file) throws IOException {
        assertThat(documents("prometheus.yaml")).hasSize(1);
        assertThat(documents(file)).hasSize(1);
        Set<String> used = findAll("(chancery_\\w+)", Files.readString(DEPLOY.resolve(file)));
        Set<String> documented =
                findAll("(?m)^\\| `(chancery_\\w+)", Files.readString(Path.of("../../docs/reference/metrics.md")));
        assertThat(used)
                .hasSizeGreaterThan(8)
                .allSatisfy(name -> assertThat(documented).contains(name.replaceFirst("_(bucket|count|sum)$", "")));
    }

    @Test
    void systemdUnitStartsTheProductionProfile() throws IOException {
        String unit = Files.readString(DEPLOY.resolve("chancery.service"));
        assertThat(unit).contains("SPRING_PROFILES_ACTIVE=prod", "chancery run --data");
    }

    /** Checks the unit's syntax with systemd itself. The program that the unit starts need not exist. */
    @Test
    @Requires(Tool.SYSTEMD_ANALYZE)
    @Tag(Suite.INTEROP)
    void systemdUnderstandsTheUnit(@TempDir Path directory) throws Exception {
        String unit = Files.readString(DEPLOY.resolve("chancery.service"));
        Path systemd = Tool.SYSTEMD_ANALYZE.path();
        Path copy = Files.writeString(
                directory.resolve("chancery.service"),
                unit.replaceFirst("ExecStart=.*", "ExecStart=/bin/true").replace("User=chancery", "User=root"));
        Process checked = new ProcessBuilder(systemd.toString(), "verify", copy.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(checked.getInputStream().readAllBytes());
        assertThat(checked.waitFor()).as(output).isZero();
        assertThat(output).doesNotContain("chancery.service:");
    }

    @Test
    void startScriptsMakeTheJvmExitWhenItRunsOutOfMemory() {
        for (String script : List.of("chancery", "chancery.cmd")) {
            assertThat(Path.of("../../distribution/src/main/bin", script))
                    .content()
                    .contains("-XX:+ExitOnOutOfMemoryError");
        }
    }
}
