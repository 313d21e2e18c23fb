package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The workbench's screens. All tests share one application: each works on its own draft and deploys nothing. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class WorkbenchIT {

    @TempDir
    static Path data;

    @AutoClose
    private static ConsoleFixture console;

    @BeforeAll
    static void startApplication() {
        console = new ConsoleFixture(data);
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
    }

    /** Gives a group of tests the shared application, and checks each test's pages afterwards. */
    abstract static class SharedApplication {

        final ConsoleFixture console = WorkbenchIT.console;
        final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

        @AfterEach
        void closePagesAndExpectNoErrors() {
            console.closePages();
            List<String> browserErrors = List.copyOf(console.browserErrors);
            console.browserErrors.clear();
            assertThat(screens.findings()).isEmpty();
            assertThat(browserErrors).isEmpty();
        }
    }

    @Nested
    class Drafts extends WorkbenchDraftsTests {}

    @Nested
    class Editors extends WorkbenchEditorsTests {}

    @Nested
    class Checks extends WorkbenchChecksTests {}

    @Nested
    class Changes extends WorkbenchChangesTests {}

    @Nested
    class Scenarios extends WorkbenchScenariosTests {}
}
