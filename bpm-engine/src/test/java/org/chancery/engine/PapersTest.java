package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests document permissions, records and erasure. The four nested suites share one gated node. */
@EachDatabase
class PapersTest {

    private static PaperOffice shared;

    @BeforeAll
    static void begin(@TempDir Path folder) {
        shared = new PaperOffice(folder);
    }

    @AfterAll
    static void end() {
        shared.close();
    }

    @Nested
    class Drafts extends DraftChecks {
        Drafts() {
            super(shared);
        }
    }

    @Nested
    class Documents extends DocumentChecks {
        Documents() {
            super(shared);
        }
    }

    @Nested
    class Comments extends CommentChecks {
        Comments() {
            super(shared);
        }
    }

    @Nested
    class Erasure extends PaperErasureChecks {
        Erasure() {
            super(shared);
        }
    }
}
