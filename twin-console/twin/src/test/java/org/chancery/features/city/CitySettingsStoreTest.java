package org.chancery.features.city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.chancery.OfflineNode;
import org.chancery.StartupDiagnostics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

class CitySettingsStoreTest {

    @TempDir
    Path data;

    private final MockEnvironment environment = new MockEnvironment();

    private CityProperties start(String profile) {
        environment.setActiveProfiles(profile);
        CitySettingsStore.load(data, environment);
        return Binder.get(environment).bindOrCreate("chancery.city", CityProperties.class);
    }

    @Test
    void directoryHasNoCityUnlessItWasGivenOne() {
        assertThat(start("demo").enabled()).isFalse();
    }

    @Test
    void citySettingsPersistUnlessOverridden() {
        environment.setProperty("chancery.city.simulated", "true");
        environment.setProperty("chancery.city.seed", "7");
        environment.setProperty("chancery.city.sensors", "300");
        CitySettingsStore.save(data, start("demo"));
        environment.getPropertySources().remove("mockProperties");
        environment.getPropertySources().addFirst(new MapPropertySource("given", Map.of("chancery.city.sensors", 500)));

        assertThat(start("demo"))
                .extracting("enabled", "simulated", "seed", "sensors")
                .containsExactly(true, true, 7L, 500);
    }

    @Test
    void realOfficeSimulatesNothing() {
        environment.setProperty("chancery.city.simulated", "true");

        assertThatThrownBy(() -> start("prod"))
                .satisfies(
                        error -> assertThat(StartupDiagnostics.describe(error).orElseThrow())
                                .contains("for demonstrations", "Nothing was started"));
    }

    @Test
    void maintenanceCommandsOpenASimulatedCityWithoutTheDemoProfile() {
        environment.setProperty("chancery.city.simulated", "true");
        CitySettingsStore.save(data, start("demo"));

        try (OfflineNode node = new OfflineNode("--chancery.data=" + data)) {
            assertThat(node.properties().data()).isEqualTo(data);
        }
    }

    @Test
    void startThatChangesNothingNeedsNoRoom() throws IOException {
        CitySettingsStore.save(data, start("demo"));
        Files.createDirectory(data.resolve("city.properties.new")); // cannot be written, as on a full disk

        CitySettingsStore.save(data, start("demo"));

        assertThat(start("demo").enabled()).isTrue();
    }
}
