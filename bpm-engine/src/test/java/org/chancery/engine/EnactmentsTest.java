package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests the two-person release of a draft. The four nested classes share one node. */
class EnactmentsTest {

    private static EnactmentOffice shared;

    @BeforeAll
    static void start(@TempDir Path folder) {
        shared = new EnactmentOffice(folder);
    }

    @AfterAll
    static void allIsInOrder() {
        shared.close();
    }

    @Nested
    class EffectiveDay extends EffectiveDayChecks {
        EffectiveDay() {
            super(shared);
        }
    }

    @Nested
    class OpenCases extends OpenCasesChecks {
        OpenCases() {
            super(shared);
        }
    }

    @Nested
    class Proposals extends ProposalChecks {
        Proposals() {
            super(shared);
        }
    }

    @Nested
    class Attempts extends AttemptChecks {
        Attempts() {
            super(shared);
        }
    }
}
