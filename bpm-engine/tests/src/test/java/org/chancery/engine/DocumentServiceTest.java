package org.chancery.engine;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/** Tests document permissions, records and erasure. The nested suites share one gated node. */
@EachDatabase
class DocumentServiceTest {

    private static DocumentFixture shared;

    @BeforeAll
    static void setUp(@TempDir Path directory) {
        shared = new DocumentFixture(directory);
    }

    @AfterAll
    static void tearDown() {
        shared.close();
    }

    @Nested
    class Drafts extends TaskDraftChecks {
        Drafts() {
            super(shared);
        }
    }

    @Nested
    class ApplicationDrafts extends ApplicationDraftChecks {
        ApplicationDrafts() {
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
    class Erasure extends DocumentErasureChecks {
        Erasure() {
            super(shared);
        }
    }
}
