package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterService.Changes;
import org.chancery.features.registers.RegisterService.Entry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the change feed of a closed register. */
@EachDatabase
class RegisterChangesTest {

    private static RegisterFixture node;

    private String position = "";

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new RegisterFixture(directory, "closed");
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    @BeforeEach
    void skipEarlierChanges() {
        readAll();
    }

    private List<Entry> readPage() {
        Changes changes = node.registers().changes(Actor.TWIN, PARCELS, position);
        position = changes.position();
        return changes.entries();
    }

    private List<Entry> readAll() {
        List<Entry> all = new ArrayList<>();
        for (List<Entry> page = readPage(); !page.isEmpty(); page = readPage()) {
            all.addAll(page);
        }
        return all;
    }

    @Test
    void visitorsCannotFollowIt() {
        assertThatThrownBy(() -> node.registers().publicChanges(PARCELS, ""))
                .isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void eachChangeIsReportedOnceWithoutPersonalValues() {
        node.file("create", "A-1", "size", 1, "name", "马示例");
        node.file("create", "A-2", "size", 1);
        assertThat(readAll())
                .allSatisfy(entry -> assertThat(entry.values()).doesNotContainKey("owner"))
                .extracting(Entry::key)
                .containsExactlyInAnyOrder("A-1", "A-2");

        node.file("update", "A-1", "size", 2);
        node.file("close", "A-2");
        assertThat(readAll())
                .extracting(Entry::key, Entry::version, Entry::closed)
                .containsExactlyInAnyOrder(tuple("A-1", 2, false), tuple("A-2", 2, true));
    }

    @Test
    void loadIsReportedInPagesAndDoesNotDelayCases() {
        int rows = 2 * RegisterService.MAX_CHANGES + 7;
        String longKey = "地".repeat(RegisterDeclaration.MAX_KEY_LENGTH - 4);
        node.load(
                false,
                IntStream.range(0, rows)
                        .mapToObj(row -> longKey + row + ",1\n")
                        .collect(Collectors.joining("", "number,area\n", "")));
        node.file("update", longKey + (rows - 1), "size", 2);

        List<Entry> updated = readPage();
        List<Entry> loaded = new ArrayList<>(readPage());
        assertThat(loaded).hasSizeBetween(1, RegisterService.MAX_CHANGES);
        loaded.addAll(readAll());

        assertThat(updated).extracting(Entry::version).containsExactly(2);
        assertThat(loaded).hasSize(rows).doesNotHaveDuplicates().containsAll(updated);
    }

    @Test
    void noChangeIsMissedWhileCasesCommitConcurrently() {
        CompletableFuture<Void> writers = CompletableFuture.allOf(IntStream.range(0, 4)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> IntStream.range(0, 10).forEach(n -> node.file("create", writer + "-" + n, "size", 1)),
                        Thread.ofPlatform()::start))
                .toArray(CompletableFuture[]::new));
        List<Entry> seen = new ArrayList<>();
        while (!writers.isDone()) {
            seen.addAll(readPage());
        }
        writers.join();
        seen.addAll(readAll());

        assertThat(seen).extracting(Entry::key).hasSize(40).doesNotHaveDuplicates();
    }

    @Test
    void positionFromANodeThatIsAheadIsMovedBack() {
        position = position.replaceAll("\\d+", "999999");
        readPage();
        node.file("create", "B-1", "size", 1);

        assertThat(readAll()).extracting(Entry::key).containsExactly("B-1");
    }

    @Test
    void onlyTheTwinMayFollowARegisterThatExists() {
        assertThatThrownBy(() -> node.registers().changes(REGISTRAR, PARCELS, ""))
                .isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> node.registers().changes(Actor.TWIN, "dogs", ""))
                .isInstanceOf(EngineException.NotFound.class);
    }
}
