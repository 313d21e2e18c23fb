package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests task lists, search and saved filters. The three nested classes share one gated node. */
@EachDatabase
class InboxServiceTest {

    private static InboxNodeFixture shared;

    @BeforeAll
    static void start(@TempDir Path directory) {
        shared = new InboxNodeFixture(directory);
    }

    @AfterAll
    static void verifyAndStop() {
        shared.close();
    }

    @Nested
    class Lists extends TaskListChecks {
        Lists() {
            super(shared);
        }
    }

    @Nested
    class Search extends SearchChecks {
        Search() {
            super(shared);
        }
    }

    @Nested
    class SavedFilters extends SavedFilterChecks {
        SavedFilters() {
            super(shared);
        }
    }
}
