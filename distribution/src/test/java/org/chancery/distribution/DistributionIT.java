package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.PortAllocator;
import org.chancery.testkit.GeneratedPage;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the unpacked distribution outside the repository, on a runtime without development tools. */
@Tag(Suite.INTEROP)
class DistributionIT {

    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final String POLICY = "data/witnesses.policy";
    private static final String JRE_MODULES = "java\\.se|jdk\\.(charsets|crypto\\..*|httpserver|localedata|management"
            + "|naming\\.dns|net|security\\.auth|unsupported|zipfs)";

    @TempDir
    private Path directory;

    private Path javaHome = JDK;

    @Test
    void runsANodeAndVerifiesItsReceipt() throws Exception {
        run(0, GeneratedPage.repositoryRoot().resolve("chancery"), "dist", "--no-build", "--output", directory);
        run(0, "tar", "-xzf", find("chancery-*.tar.gz"), "--strip-components=1");
        assertThat(directory.resolve("LICENSE")).exists();
        assertThat(directory.resolve("sbom.cdx.json"))
                .content()
                .contains("CycloneDX", "pkg:maven/org.apache.ratis/ratis-server@")
                .doesNotContain("pkg:maven/org.junit");
        assertThat(directory.resolve("bin/chancery.cmd")).exists();
        Path chancery = Files.createSymbolicLink(directory.resolve("link"), Path.of("bin/chancery"));
        Path verifier = find("chancery-verifier-*.jar");
        assertThat(Files.size(verifier)).isLessThan(1_000_000);
        assertThat(run(0, JDK.resolve("bin/jdeps"), "--missing-deps", verifier)).isBlank();

        javaHome = directory.resolve("java runtime");
        assertThat(run(2, chancery, "--version")).contains("needs Java 21");
        run(0, JDK.resolve("bin/jlink"), "--add-modules", jreModules(), "--output", javaHome);
        Path java = javaHome.resolve("bin/java");
        assertThat(run(0, java, "--list-modules")).doesNotContain("jdk.compiler");
        assertThat(run(0, chancery, "--version")).matches("Chancery \\d\\S+\\s");

        try (DirectoryStream<Path> packs = Files.newDirectoryStream(
                GeneratedPage.repositoryRoot().resolve("process-models"),
                pack -> Files.exists(pack.resolve("pack.json")))) {
            List<Path> all = new ArrayList<>();
            packs.forEach(all::add);
            Object[] command = Stream.concat(Stream.of(chancery, "service", "test"), all.stream())
                    .toArray();
            String output = run(0, command);
            assertThat(output).doesNotContain(" INFO ", ".bpmn: warning: No scenario");
            assertThat(output.lines())
                    .filteredOn(line -> line.contains(" 0 failed"))
                    .isNotEmpty()
                    .hasSameSizeAs(all);
        }

        String receipt = receiptFromNewNode(chancery);
        Files.writeString(directory.resolve("valid"), receipt);
        Files.writeString(directory.resolve("altered"), receipt.replaceFirst("\"v\":", "\"w\":"));
        assertThat(run(0, chancery, "verify", "valid", "--policy", POLICY))
                .startsWith("VALID")
                .isEqualTo(run(0, java, "-jar", verifier, "valid", "--policy", POLICY));
        assertThat(run(1, chancery, "verify", "altered", "--policy", POLICY))
                .startsWith("ALTERED")
                .isEqualTo(run(1, java, "-jar", verifier, "altered", "--policy", POLICY));
    }

    private static String jreModules() {
        return ModuleFinder.ofSystem().findAll().stream()
                .map(module -> module.descriptor().name())
                .filter(name -> name.matches(JRE_MODULES))
                .collect(Collectors.joining(","));
    }

    private String receiptFromNewNode(Path chancery) throws Exception {
        int port = PortAllocator.next();
        Path log = directory.resolve("node.log");
        Process node = process(chancery, "run", "--empty", "--port", port)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> !node.isAlive() || Files.readString(log).contains("Ctrl-C"));
            assertThat(Files.readString(log)).contains("Chancery is ready").doesNotContain("sun.misc.Unsafe");
            assertThat(get(port, "/login")).contains("<html");
            return get(port, "/api/receipts/0");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static String get(int port, String path) throws IOException {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Path find(String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            return files.iterator().next();
        }
    }

    private String run(int expectedExitCode, Object... command) throws Exception {
        Process process = process(command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(expectedExitCode);
        return output;
    }

    private ProcessBuilder process(Object... command) {
        ProcessBuilder builder =
                new ProcessBuilder(Stream.of(command).map(String::valueOf).toList());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return builder.directory(directory.toFile()).redirectErrorStream(true);
    }
}
