package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

class FeatureSelectorTest {

    @TempDir
    private Path data;

    private MockEnvironment settings() {
        return new MockEnvironment().withProperty("chancery.data", data.toString());
    }

    @Test
    void newNodeHasAllFeatures() {
        assertThat(FeatureSelector.readSetting(settings())).containsExactly("all");
    }

    @Test
    void startWithoutTheSettingKeepsTheLastList() {
        FeatureSelector.save(data, Set.of("reports", "registers"));
        assertThat(FeatureSelector.readSetting(settings())).containsExactlyInAnyOrder("registers", "reports");

        FeatureSelector.save(data, Set.of());
        assertThat(FeatureSelector.readSetting(settings())).isEmpty();
    }

    @Test
    void settingReplacesTheLastList() {
        FeatureSelector.save(data, Set.of("registers"));
        assertThat(FeatureSelector.readSetting(settings().withProperty("chancery.features", "all")))
                .containsExactly("all");

        FeatureSelector.save(data, Set.of("all"));
        assertThat(FeatureSelector.readSetting(settings())).containsExactly("all");
    }
}
