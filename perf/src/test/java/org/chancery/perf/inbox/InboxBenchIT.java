package org.chancery.perf.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the whole benchmark at a tiny size, checking every response but no timings. */
@Tag(Suite.INTEROP)
class InboxBenchIT {

    @Test
    void clerksListAndCompleteWhatWasWrittenInBulk(@TempDir Path directory) throws Exception {
        Path application = Path.of(System.getProperty("chancery.test.application"));
        List<String> output = new ArrayList<>();

        new InboxBench(application, TestJvm.options(), directory).measure(300, 70, 1, output::add);

        // One extra case is open: the template from which the others are copied.
        assertThat(output).contains("Listed: 301 at first, 281 at last; 20 completed");
        assertThat(InboxListScenario.OTHERS)
                .allSatisfy(list ->
                        assertThat(output).anyMatch(line -> line.matches(Pattern.quote(list.name()) + " +[1-9].*")));
        assertThat(output.getLast()).containsPattern("heap after a full collection [1-9]");
    }
}
