package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.chancery.testkit.Requires;
import org.chancery.testkit.SmallDisk;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that extracts recover when the state map's file could not be written. */
@Requires(Tool.MOUNT)
@Tag(Suite.FAULTS)
class FullDiskExtractIT {

    @Test
    void extractsResumeWithoutARestartWhenTheDiskHasSpace(@TempDir Path directory) throws IOException {
        try (SmallDisk disk = new SmallDisk(directory, 64);
                RegisterFixture node = new RegisterFixture(directory, "open")) {
            node.file("create", "A-1", "size", 10);
            node.engine.runBackgroundTasks();
            disk.fill();
            node.file("create", "A-2", "size", 10);
            node.engine.runBackgroundTasks();

            disk.free();
            node.file("create", "A-3", "size", 10);
            node.engine.runBackgroundTasks();

            assertThat(List.of("A-1", "A-2", "A-3"))
                    .allSatisfy(parcel -> assertThat(node.registers().extract(REGISTRAR, PARCELS, parcel))
                            .contains("\"exist\"")
                            .doesNotContain("\"nonexist\""));
        }
    }
}
