package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.chancery.cli.CommandRun;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.rules.NoCalendarException;
import org.chancery.startup.DataDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.mock.env.MockEnvironment;

class StartupConfigurationTest {

    @TempDir
    Path data;

    @Test
    void dataDirectoryServesOneProcessAtATime() throws Exception {
        try (DataDirectory held = DataDirectory.acquire(data)) {
            assertThat(held.path()).isEqualTo(data);
            assertThatThrownBy(() -> DataDirectory.acquire(data))
                    .isInstanceOf(DataDirectory.InUseException.class)
                    .hasMessageContaining(data.toString());
        }
        DataDirectory.acquire(data).close();
    }

    @Test
    void fixableErrorIsReportedInOneLine() {
        RuntimeException wrapped = new IllegalStateException("context", new PortInUseException(8080));
        assertThat(StartupDiagnostics.describe(wrapped).orElseThrow())
                .contains("8080")
                .doesNotContain("\n");
        assertThat(StartupDiagnostics.describe(new IllegalStateException("a fault of ours")))
                .isEmpty();
    }

    @Test
    void anonymousRateLimitIsConfigurable() {
        assertThat(properties().anonymousRateLimit()).isEqualTo(new ChanceryProperties.AnonymousRateLimit(120, 120));
        assertThat(properties(
                                "chancery.anonymous-rate-limit.burst",
                                "9",
                                "chancery.anonymous-rate-limit.per-minute",
                                "7")
                        .anonymousRateLimit())
                .isEqualTo(new ChanceryProperties.AnonymousRateLimit(9, 7));
        assertThatThrownBy(() -> properties("chancery.anonymous-rate-limit.burst", "0"))
                .rootCause()
                .hasMessageContaining("chancery.anonymous-rate-limit.burst");
    }

    private ChanceryProperties properties(String... more) {
        MockEnvironment environment = new MockEnvironment().withProperty("chancery.data", data.toString());
        for (int i = 0; i < more.length; i += 2) {
            environment.setProperty(more[i], more[i + 1]);
        }
        return Binder.get(environment)
                .bind("chancery", ChanceryProperties.class)
                .get();
    }

    @Test
    void officeAddsAYearAsAFile() throws Exception {
        LocalDate day = LocalDate.of(2099, 1, 2); // a Friday, far beyond the shipped calendars
        assertThatThrownBy(() -> NodeConfiguration.calendar(properties()).isWorkingDay(day))
                .isInstanceOf(NoCalendarException.class);
        String year = "# year: 2099\n# status: official\nday,kind,note\n2099-01-02,holiday,test\n";
        sign(
                Files.writeString(
                        Files.createDirectory(data.resolve("calendars")).resolve("cn-2099.csv"), year),
                "a",
                "b");
        assertThat(NodeConfiguration.calendar(properties()).isWorkingDay(day)).isFalse();
        Path elsewhere = Files.createDirectory(data.resolve("elsewhere"));
        sign(Files.writeString(elsewhere.resolve("cn-2099.csv"), year.replace("holiday", "workday")), "a", "b");
        assertThat(NodeConfiguration.calendar(properties("chancery.calendars", elsewhere.toString()))
                        .isWorkingDay(day))
                .isTrue();
    }

    @Test
    void calendarHoldsOnlyAsTwoOfficersInOfficeHaveSignedIt() throws Exception {
        Path file = Files.createDirectory(data.resolve("calendars")).resolve("cn-2099.csv");
        Files.writeString(file, "# year: 2099\n# status: official\nday,kind,note\n2099-01-02,holiday,test");
        assertRejectedAsUnsigned(file);
        sign(file, "a", "a", "stranger");
        assertRejectedAsUnsigned(file);
        sign(file, "b");
        assertThat(NodeConfiguration.calendar(properties()).isWorkingDay(LocalDate.of(2099, 1, 2)))
                .isFalse();
        String signed = Files.readString(file);
        for (String altered : List.of(signed.replace("01-02", "01-03"), signed + "2099-01-06,holiday,more\n")) {
            assertRejectedAsUnsigned(Files.writeString(file, altered));
        }
        Files.writeString(file, signed);
        Path officers = data.resolve("officers.vkey");
        Files.writeString(officers, "until 7 " + Files.readString(officers));
        assertRejectedAsUnsigned(file);
    }

    private void assertRejectedAsUnsigned(Path file) {
        assertThatThrownBy(() -> NodeConfiguration.calendar(properties()))
                .satisfies(
                        error -> assertThat(StartupDiagnostics.describe(error).orElseThrow())
                                .contains(file.toString(), "not signed"));
    }

    /** Signs the calendar with the keys command. Of the key holders, only a and b are officers. */
    private void sign(Path calendar, String... names) throws Exception {
        Function<String, String> key =
                name -> LogKeyAdmin.loadOrCreateOfficerKey(new LogKeyAdmin.Officer(name, data.resolve(name + ".p12")));
        Files.write(data.resolve("officers.vkey"), List.of(key.apply("a"), key.apply("b")));
        List<String> arguments = new ArrayList<>(List.of("keys", "calendar", calendar.toString(), "--data=" + data));
        for (String name : names) {
            key.apply(name);
            arguments.addAll(List.of("--officer", name + "=" + data.resolve(name + ".p12")));
        }
        assertThat(CommandRun.of(arguments.toArray(String[]::new)).exit()).isZero();
    }

    @Test
    void calendarThatCannotBeUsedStopsTheStartAndIsReported() throws Exception {
        Path file = Files.createDirectory(data.resolve("calendars")).resolve("cn-2099.csv");
        Files.writeString(file, "# year: 2099\n# status: official\nday,kind,note\n2099-13-01,holiday,test\n");
        assertThatThrownBy(() -> NodeConfiguration.calendar(properties()))
                .satisfies(
                        error -> assertThat(StartupDiagnostics.describe(error).orElseThrow())
                                .contains(file + " line 4", "2099-13-01", "start again")
                                .doesNotContain("\n"));
        String missing = data.resolve("missing").toString();
        assertThatThrownBy(() -> NodeConfiguration.calendar(properties("chancery.calendars", missing)))
                .satisfies(
                        error -> assertThat(StartupDiagnostics.describe(error).orElseThrow())
                                .contains(missing));
    }

    @Test
    void demoServesThisMachineOnly() {
        for (String address : new String[] {"", "0.0.0.0", "192.0.2.7", "::"}) {
            MockEnvironment demo = demo(address);
            assertThatThrownBy(() -> StartupDiagnostics.DemoLoopbackCheck.check(demo))
                    .satisfies(error -> assertThat(
                                    StartupDiagnostics.describe(error).orElseThrow())
                            .contains("server.address")
                            .doesNotContain("\n"));
        }
        for (String address : new String[] {"127.0.0.1", "localhost", "::1"}) {
            StartupDiagnostics.DemoLoopbackCheck.check(demo(address));
        }
        StartupDiagnostics.DemoLoopbackCheck.check(new MockEnvironment().withProperty("server.address", "0.0.0.0"));
    }

    @Test
    void remoteAccessIsOffByDefault() throws Exception {
        Properties shipped = new Properties();
        try (InputStream in = StartupConfigurationTest.class.getResourceAsStream("/application.properties")) {
            shipped.load(in);
        }
        assertThat(shipped.getProperty("server.address")).isEqualTo("127.0.0.1");
    }

    private static MockEnvironment demo(String address) {
        MockEnvironment environment = new MockEnvironment().withProperty("server.address", address);
        environment.setActiveProfiles("demo");
        return environment;
    }
}
