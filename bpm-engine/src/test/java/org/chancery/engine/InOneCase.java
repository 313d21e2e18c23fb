package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.PaperOffice.pdf;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.person;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Papers.Draft;
import org.chancery.engine.Papers.Internal;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TrialDatabase;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for the parts of {@link PapersTest}. Each test starts with a new applicant's case at the registrar's task.
 */
abstract class InOneCase {

    static final byte[] PDF = pdf("住所证明", 100);

    final PaperOffice office;
    final LicenceNode node;
    final Actor applicant = person("p-" + UUID.randomUUID(), "public", Role.APPLICANT);
    final Engine engine;
    final Papers papers;
    String number;
    String task;

    InOneCase(PaperOffice office) {
        this.office = office;
        node = office.node;
        engine = office.engine();
        papers = engine.workplace().papers();
    }

    @BeforeEach
    void file() {
        Map<String, Object> form = new HashMap<>(LicenceParts.application());
        form.put("plans", "奶制品");
        form.put("holders", List.of(Map.of("name", "李云杉"), Map.of("name", "王胡杨")));
        file(form);
    }

    void file(Map<String, Object> form) {
        number = engine.cases()
                .start(applicant, "licence", form, UUID.randomUUID().toString());
        task = task(AMR_LI);
    }

    static Actor newClerk() {
        return person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
    }

    static List<String> race(Runnable... acts) {
        CyclicBarrier start = new CyclicBarrier(acts.length);
        List<CompletableFuture<String>> running = Stream.of(acts)
                .map(act -> CompletableFuture.supplyAsync(() -> outcome(start, act), Thread.ofPlatform()::start))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    private static String outcome(CyclicBarrier start, Runnable act) {
        try {
            start.await();
            act.run();
            return "done";
        } catch (EngineException refusal) {
            return refusal.code();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    int rows(String table, String column, String value) throws SQLException {
        try (Connection connection = TrialDatabase.connect(node.where())) {
            String sql = "select count(*) from " + table + " where " + column + " = ?";
            return Sql.ask(connection, sql, row -> row.getInt(1), value).getFirst();
        }
    }

    static void refused(String code, Runnable act) {
        assertThatThrownBy(act::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    void grant() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
    }

    String task(Actor actor) {
        return engine.tasks().inbox(actor, number).getFirst().id();
    }

    Map<String, Object> draft(Actor actor) {
        return papers.draft(actor, task).map(Draft::values).orElse(Map.of());
    }

    Internal internal(Actor actor) {
        return papers.folder(actor, number).internal().orElseThrow();
    }

    long leaves() {
        return node.ledger.head().size();
    }

    String told(long leaf) {
        return new String(node.ledger.leaf(leaf).publicPart(), StandardCharsets.UTF_8);
    }
}
