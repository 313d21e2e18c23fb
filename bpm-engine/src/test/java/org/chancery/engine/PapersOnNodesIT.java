package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that documents uploaded on one node are readable on all others, even after leader failure (I2). */
@Tag(Suite.CLUSTER)
class PapersOnNodesIT extends OnThreeNodes {

    private static final Insistence PATIENT = new Insistence(PATIENCE);

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        EngineConfig config = new EngineConfig(
                "engine-" + node,
                new EngineConfig.Database.H2(folder(node).resolve("engine/h2")),
                Clock.systemUTC(),
                List.of(PaperOffice.SERVICE),
                LicenceParts.checks(),
                true);
        nodes.put(node, new Node(quorum, EngineNode.start(config, quorum.ledger(), quorum.personKeys())));
    }

    @Test
    void theLargestDocumentADraftAndAMentionOutliveTheLeader() throws InterruptedException {
        Engine standby = standbys().getFirst();
        Papers papers = standby.workplace().papers();
        String number = PATIENT.on(() -> LicenceNode.apply(standby, "a"));
        String task = LicenceNode.task(standby, number);
        byte[] largest = PaperOffice.pdf("lease", DocumentRules.LARGEST);
        Map<String, Object> draft = new HashMap<>(Map.of("reason", "还在核对"));
        draft.put("score", null);
        PATIENT.act(() -> standby.tasks().claim(AMR_LI, task));
        PATIENT.act(() -> papers.saveDraft(AMR_LI, task, draft));
        PATIENT.on(() -> papers.comment(AMR_LI, number, "请看", List.of(AMR_WANG)));
        String id = PATIENT.attach(papers, FOUNDER, number, largest, Set.of("citizen"));
        assertThat(papers.content(AMR_LI, number, id).bytes())
                .as("at once, at the standby")
                .isEqualTo(largest);
        assertThat(papers.folder(FOUNDER, number).documents().getFirst().about())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT, "citizen");

        nodes.remove(leader()).die();
        leader();
        catchUp();

        for (Node node : nodes.values()) {
            Papers there = node.engine().workplace().papers();
            assertThat(there.content(AMR_LI, number, id).bytes()).isEqualTo(largest);
            assertThat(there.draft(AMR_LI, task).orElseThrow().values()).isEqualTo(draft);
            assertThat(there.unreadMentions(AMR_WANG)).isOne();
        }
    }
}
