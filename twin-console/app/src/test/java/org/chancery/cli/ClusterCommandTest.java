package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterCommandTest {

    @Test
    void nodesThatWouldShareADatabaseAreNotStarted() {
        assertThatCode(() -> ClusterCommand.requireSeparateDatabases(Map.of())).doesNotThrowAnyException();
        assertThatCode(() -> ClusterCommand.requireSeparateDatabases(Map.of("CHANCERY_DATABASE_KIND", "H2")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ClusterCommand.requireSeparateDatabases(Map.of("CHANCERY_DATABASE_KIND", "postgres")))
                .hasMessageContaining("each node needs its own")
                .hasMessageContaining("CHANCERY_DATABASE_URL");
    }

    @Test
    void nodesThatWouldShareThePortForDevicesAreNotStarted() {
        String port = "CHANCERY_CITY_BROKER_PORT";
        assertThatCode(() -> ClusterCommand.requireSeparateBrokerPorts(Map.of()))
                .doesNotThrowAnyException();
        assertThatCode(() -> ClusterCommand.requireSeparateBrokerPorts(
                        Map.of(port, "8883", "CHANCERY_CITY_BROKER_EXTERNAL", "true")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ClusterCommand.requireSeparateBrokerPorts(Map.of(port, "8883")))
                .hasMessageContaining("each node needs its own");
    }
}
