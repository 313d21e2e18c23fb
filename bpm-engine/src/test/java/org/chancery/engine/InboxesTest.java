package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Lists, search and saved filters on one gated node, which all three parts share. */
@EachDatabase
class InboxesTest {

    private static InboxOffice shared;

    @BeforeAll
    static void start(@TempDir Path folder) {
        shared = new InboxOffice(folder);
    }

    @AfterAll
    static void allIsInOrder() {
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
