package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Drafts.Comment;
import org.chancery.engine.Drafts.Revision;
import org.chancery.engine.Edition.Deployed;
import org.chancery.engine.Edition.Drafted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests drafts of a service's models on a gated node. */
@EachDatabase
class DraftsTest {

    private static final Deployed IN_FORCE = new Deployed("licence", 1);

    @TempDir
    private Path folder;

    private LicenceNode node;
    private Engine engine;
    private Drafts drafts;
    private String id;

    @BeforeEach
    void begin() {
        node = new LicenceNode(folder);
        engine = node.start();
        drafts = engine.workbench().drafts();
        id = drafts.begin(ANALYST, IN_FORCE, " Abolish the fee ");
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void eachSaveIsARevisionThatOutlivesTheDatabaseAndIsNotPublic() throws Exception {
        ModelFiles inForce = drafts.files(AMR_LI, IN_FORCE);
        String first = inForce.texts().firstKey();
        drafts.save(ANALYST, revision(1), Map.of("fee.scenario", "免费"), Set.of());
        drafts.save(ANALYST, revision(2), Map.of("fee.scenario", "免费"), Set.of());
        drafts.name(ANALYST, revision(2), "For the meeting");
        drafts.save(ANALYST, revision(2), Map.of("fee.scenario", "free"), Set.of(first));
        drafts.restore(ANALYST, revision(2));
        LicenceNode.agrees(engine);

        engine.close();
        node.loseDatabase();
        engine = node.start();
        drafts = engine.workbench().drafts();

        assertThat(drafts.draft(AUDITOR, id).title()).isEqualTo("Abolish the fee");
        assertThat(drafts.timeline(AUDITOR, id))
                .extracting(Revision::number, Revision::name, Revision::restored)
                .containsExactly(
                        tuple(4, "", Optional.of(2)),
                        tuple(3, "", Optional.empty()),
                        tuple(2, "For the meeting", Optional.empty()),
                        tuple(1, "", Optional.empty()));
        assertThat(drafts.files(AUDITOR, revision(1))).isEqualTo(inForce);
        assertThat(drafts.files(AUDITOR, revision(3)).texts())
                .containsEntry("fee.scenario", "free")
                .doesNotContainKey(first);
        assertThat(drafts.files(AUDITOR, revision(4))).isEqualTo(inForce.with(Map.of("fee.scenario", "免费")));
        assertThat(drafts.files(AUDITOR, revision(4)).hash())
                .as("scenarios are not deployed")
                .isEqualTo(inForce.hash());
        assertThat(engine.models().versions())
                .extracting(Models.Version::version)
                .containsOnly(1);
        assertThat(publicRecords())
                .contains("model-draft-saved", id)
                .doesNotContain("Abolish", "meeting", "fee.scenario");
    }

    @Test
    void onePersonEditsAtATimeAndNoWindowSavesOverAnother() throws Exception {
        refused("workbench.other-editor", () -> drafts.save(ADMIN, revision(1), Map.of("a.form", "{}"), Set.of()));
        drafts.takeOver(ADMIN, id);
        drafts.save(ADMIN, revision(1), Map.of("a.form", "{}"), Set.of());
        refused("workbench.saved-meanwhile", () -> drafts.save(ADMIN, revision(1), Map.of("a.form", ""), Set.of()));
        refused("workbench.other-editor", () -> drafts.restore(ANALYST, revision(1)));
        refused("workbench.other-editor", () -> drafts.discard(ANALYST, id));

        node.ledger.quorum(false);
        assertThatThrownBy(() -> drafts.save(ADMIN, revision(2), Map.of("b.form", "{}"), Set.of()))
                .isInstanceOf(EngineException.class);
        node.ledger.quorum(true);
        LicenceNode.await(engine, Availability.OPEN);
        assertThat(drafts.timeline(ADMIN, id)).extracting(Revision::by).containsExactly("p-admin", "p-analyst");

        String remark = drafts.comment(AUDITOR, id, "a.form", "fee", "On which law?");
        drafts.comment(ANALYST, id, "a.form", "", "Article 12.");
        refused("workbench.analysts-only", () -> drafts.resolve(AUDITOR, id, remark));
        drafts.resolve(ANALYST, id, remark);
        assertThat(drafts.comments(AUDITOR, id))
                .extracting(Comment::element, Comment::text, Comment::resolvedBy)
                .containsExactly(
                        tuple("fee", "On which law?", Optional.of("p-analyst")),
                        tuple("", "Article 12.", Optional.empty()));

        drafts.discard(ADMIN, id);
        refused("workbench.closed", () -> drafts.save(ADMIN, revision(2), Map.of("b.form", "{}"), Set.of()));
        refused("workbench.closed", () -> drafts.takeOver(ANALYST, id));
        assertThat(drafts.list(AUDITOR)).extracting(Drafts.Draft::state).containsExactly(Drafts.State.DISCARDED);
    }

    @Test
    void nobodyElseIsLetInAndNothingUnboundedIsKept() {
        for (Actor other : List.of(FOUNDER, AMR_LI)) {
            refused("workbench.analysts-only", () -> drafts.list(other));
            refused("workbench.analysts-only", () -> drafts.files(other, revision(1)));
            refused("workbench.analysts-only", () -> drafts.comment(other, id, "a.form", "", "x"));
        }
        refused("workbench.analysts-only", () -> drafts.files(FOUNDER, IN_FORCE));
        refused("workbench.analysts-only", () -> drafts.begin(AUDITOR, IN_FORCE, "x"));
        refused("workbench.analysts-only", () -> drafts.takeOver(AUDITOR, id));
        refused("not-found", () -> drafts.files(ANALYST, revision(2)));
        refused("not-found", () -> drafts.files(ANALYST, new Deployed("licence", 0)));

        for (String name : List.of("../a.bpmn", "a.js", ".form", "a\nb.dmn")) {
            refused("workbench.file-name", () -> drafts.save(ANALYST, revision(1), Map.of(name, ""), Set.of()));
        }
        String large = "x".repeat(Drafts.MOST_FILE_BYTES);
        refused("workbench.file-too-large", () -> drafts.create(ANALYST, "s", "t", Map.of("a.dmn", large + "x")));
        refused(
                "workbench.too-large",
                () -> drafts.save(
                        ANALYST, revision(1), Map.of("a.dmn", large, "b.dmn", large, "c.dmn", large), Set.of()));
        refused("workbench.file-no-text", () -> drafts.create(ANALYST, "s", "t", Map.of("a.dmn", "\uD800")));
        refused("workbench.text-length", () -> drafts.begin(ANALYST, IN_FORCE, " "));
        assertThat(drafts.list(ANALYST)).extracting(Drafts.Draft::revision).containsExactly(1);

        assertThat(drafts.draft(ANALYST, drafts.create(ANALYST, "stall", "t", Map.of()))
                        .base())
                .isEmpty();
    }

    @Test
    void whoeverDropsAScenarioIsSeenTo() {
        Map<String, String> proved =
                drafts.files(ANALYST, IN_FORCE).with(Map.of("fee.scenario", "")).texts();
        id = drafts.create(ANALYST, "licence", "t", proved);
        drafts.save(ANALYST, revision(1), Map.of(), Set.of("fee.scenario"));

        assertThat(engine.workbench()
                        .comparisons()
                        .between(AUDITOR, drafts.base(AUDITOR, id), drafts.files(AUDITOR, revision(2))))
                .extracting(Comparisons.Change::file)
                .containsExactly("fee.scenario");
    }

    private Drafted revision(int number) {
        return new Drafted(id, number);
    }

    private String publicRecords() {
        return LongStream.range(0, engine.ledger().head().size())
                .mapToObj(leaf -> new String(engine.ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8))
                .reduce("", String::concat);
    }

    private static void refused(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
