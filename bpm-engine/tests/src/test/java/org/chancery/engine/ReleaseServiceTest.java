package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests the two-person release of a draft. The four nested classes share one node. */
class ReleaseServiceTest {

    private static ReleaseNodeFixture shared;

    @BeforeAll
    static void start(@TempDir Path directory) {
        shared = new ReleaseNodeFixture(directory);
    }

    @AfterAll
    static void verifyAndStop() {
        shared.close();
    }

    @Nested
    class EffectiveDate extends ReleaseEffectiveDateChecks {
        EffectiveDate() {
            super(shared);
        }
    }

    @Nested
    class OpenCases extends ReleaseMigrationChecks {
        OpenCases() {
            super(shared);
        }
    }

    @Nested
    class Proposals extends ReleaseProposalChecks {
        Proposals() {
            super(shared);
        }
    }

    @Nested
    class DeniedAttempts extends DeniedDeploymentChecks {
        DeniedAttempts() {
            super(shared);
        }
    }
}
