package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/**
 * Locates the BPMN files for the interoperability tests. By default these are the test models of Camunda 7, which the
 * build unpacks from Maven Central (see this module's pom). {@code -Dchancery.models=DIR} selects another directory.
 */
public final class ThirdPartyModels {

    private static final String PROPERTY = "chancery.models";
    private static final String DEFAULT = "target/third-party-models/org/camunda/bpm/engine/test/bpmn";

    private ThirdPartyModels() {}

    /** Returns whether the default corpus is used. Expected counts and file names apply only to that corpus. */
    public static boolean isDefault() {
        return System.getProperty(PROPERTY, "").isEmpty();
    }

    public static Path directory() {
        Path directory = Path.of(isDefault() ? DEFAULT : System.getProperty(PROPERTY));
        assertThat(directory)
                .as("folder of BPMN files; Maven unpacks the default one unless tests are skipped")
                .isDirectory();
        return directory;
    }
}
