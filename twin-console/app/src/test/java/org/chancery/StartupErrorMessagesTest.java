package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.startup.DataDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

/** A problem the operator can fix is reported in one line naming the file or setting, never as a stack trace. */
class StartupErrorMessagesTest {

    @TempDir
    Path home;

    @Test
    void passwordFileThatCannotBeReadIsReported() throws Exception {
        Path missing = home.resolve("password");
        assertThat(passwordFileError(missing.toString())).contains(missing.toString(), "no such file", "PASSWORDFILE");
        assertThat(passwordFileError("")).contains("No database password file is configured");
        Files.write(missing, new byte[] {(byte) 0xFF, (byte) 0xFE});
        assertThat(passwordFileError(missing.toString())).contains(missing.toString(), "UTF-8");
    }

    @Test
    void invalidDatabaseUrlIsReportedWithoutThePassword() {
        String[] secret = {
            "chancery.database.kind", "postgres",
            "chancery.database.password", "geheim",
            "chancery.database.url", "jdbc:postgresql://db/one?user=x&password=geheim"
        };
        assertThat(errorLine(() -> NodeConfiguration.database(properties(secret))))
                .contains("must not contain a password")
                .doesNotContain("geheim");
        assertThat(properties(secret).database().toString().replace(secret[5], ""))
                .doesNotContain("geheim");
        secret[5] = "postgresql://db/one";
        assertThat(errorLine(() -> NodeConfiguration.database(properties(secret))))
                .contains("jdbc:postgresql:");
        secret[5] = "jdbc:postgresql://db/one";
        assertThat(NodeConfiguration.database(properties(secret)))
                .isEqualTo(new EngineConfig.Database.Postgres(secret[5], "", "geheim"))
                .asString()
                .doesNotContain("geheim");
    }

    private String passwordFileError(String file) {
        return errorLine(() -> NodeConfiguration.database(
                properties("chancery.database.kind", "postgres", "chancery.database.password-file", file)));
    }

    @Test
    void dataDirectoryThatCannotBeMadeIsReported() throws Exception {
        Path file = Files.createFile(home.resolve("file"));
        assertThat(errorLine(() -> DataDirectory.acquire(file))).contains(file.toString(), "not a directory", "--data");
        assertThat(errorLine(() -> DataDirectory.acquire(file.resolve("data")))).contains(file.toString(), "--data");
    }

    @Test
    void newDirectoryIsOwnerOnlyAndAnExistingOneIsUnchanged() throws Exception {
        Path fresh = home.resolve("a/b");
        DataDirectory.acquire(fresh).close();
        assertThat(permissions(fresh)).isEqualTo("rwx------");

        Path theirs = Files.createDirectory(home.resolve("theirs"));
        for (String open : new String[] {"rwxr-xr-x", "rwxrwx---", "rwx-----x"}) {
            Files.setPosixFilePermissions(theirs, PosixFilePermissions.fromString(open));
            assertThat(errorLine(() -> DataDirectory.acquire(theirs))).contains("chmod 700 " + theirs);
            assertThat(permissions(theirs)).isEqualTo(open);
            assertThat(theirs).isEmptyDirectory();
        }
        Files.setPosixFilePermissions(theirs, PosixFilePermissions.fromString("rwxr-x---"));
        DataDirectory.acquire(theirs).close();
        assertThat(permissions(theirs)).isEqualTo("rwxr-x---");
    }

    private static String permissions(Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }

    @Test
    void unavailablePortIsReported() throws Exception {
        try (ServerSocket held = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String port = String.valueOf(held.getLocalPort());
            assertThat(errorLine(() -> StartupDiagnostics.PortCheck.check(port, "127.0.0.1")))
                    .contains(port, "in use", "--port");
        }
        assertThat(errorLine(() -> StartupDiagnostics.PortCheck.check("http", "")))
                .contains("'http'", "--port");
        assertThat(errorLine(() -> StartupDiagnostics.PortCheck.check("70000", "")))
                .contains("'70000'");
        assertThat(errorLine(() -> StartupDiagnostics.PortCheck.check("18080", "192.0.2.7")))
                .contains("192.0.2.7");
    }

    @Test
    void proxyIsTrustedOutsideTheDemoAlone() throws Exception {
        List<PropertySource<?>> shipped =
                new PropertiesPropertySourceLoader().load("shipped", new ClassPathResource("/application.properties"));
        assertThat(shipped).hasSize(2);
        PropertySource<?> always = shipped.getFirst();
        assertThat(always.containsProperty("spring.config.activate.on-profile")).isFalse();
        assertThat(always.getProperty("server.address")).hasToString("127.0.0.1");
        assertThat(always.containsProperty("server.forward-headers-strategy")).isFalse();
        PropertySource<?> real = shipped.getLast();
        assertThat(real.getProperty("spring.config.activate.on-profile")).hasToString("!demo");
        assertThat(real.getProperty("server.forward-headers-strategy")).hasToString("native");
        assertThat(real.getProperty("server.tomcat.remoteip.internal-proxies")).hasToString("127.0.0.0/8,::1/128");
    }

    @Test
    void settingThatCannotBeUsedIsReportedWithoutItsValue() {
        assertThat(errorLine(() -> properties("chancery.zone", "Asia/Secret")))
                .contains("chancery.zone")
                .doesNotContain("Secret");
    }

    private ChanceryProperties properties(String... settings) {
        MockEnvironment environment = new MockEnvironment().withProperty("chancery.data", home.toString());
        for (int i = 0; i < settings.length; i += 2) {
            environment.setProperty(settings[i], settings[i + 1]);
        }
        return Binder.get(environment)
                .bind("chancery", ChanceryProperties.class)
                .get();
    }

    private static String errorLine(ThrowingCallable start) {
        Throwable failure = catchThrowable(start);
        assertThat(failure).isNotNull();
        String line = StartupDiagnostics.describe(new IllegalStateException("context", failure))
                .orElse("");
        assertThat(line).isNotEmpty().doesNotContain("\n");
        return line;
    }
}
