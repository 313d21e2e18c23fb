package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.time.Clock;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that documents uploaded on one node are readable on all others, even after leader failure (I2). */
@Tag(Suite.CLUSTER)
class DocumentClusterIT extends ThreeNodeFixture {

    private static final RetryingClient RETRY = new RetryingClient(TIMEOUT);

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config = new EngineConfig(
                "engine-" + node,
                new EngineConfig.Database.H2(directory(node).resolve("engine/h2")),
                Clock.systemUTC(),
                List.of(DocumentFixture.SERVICE),
                LicenceBundles.checks(),
                true);
        nodes.put(node, new Node(ledgerNode, EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    @Test
    void largestDocumentADraftAndAMentionOutliveTheLeader() throws InterruptedException {
        Engine standby = standbys().getFirst();
        DocumentService documents = standby.documents();
        String number = RETRY.call(() -> LicenceNodeFixture.submit(standby, "a"));
        String task = LicenceNodeFixture.task(standby, number);
        byte[] largest = DocumentFixture.pdf("lease", DocumentPolicy.MAX_BYTES);
        Map<String, Object> draft = new HashMap<>(Map.of("reason", "还在核对"));
        draft.put("score", null);
        RETRY.run(() -> standby.tasks().claim(AMR_LI, task));
        RETRY.run(() -> documents.saveDraft(AMR_LI, task, draft));
        RETRY.call(() -> documents.comment(AMR_LI, number, "请看", List.of(AMR_WANG)));
        String id = RETRY.attach(documents, FOUNDER, number, largest, Set.of("citizen"));
        assertThat(documents.content(AMR_LI, number, id).bytes())
                .as("at once, at the standby")
                .isEqualTo(largest);
        assertThat(documents.documentSet(FOUNDER, number).documents().getFirst().about())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT, "citizen");

        nodes.remove(leader()).crash();
        leader();
        catchUp();

        for (Node node : nodes.values()) {
            DocumentService there = node.engine().documents();
            assertThat(there.content(AMR_LI, number, id).bytes()).isEqualTo(largest);
            assertThat(there.findDraft(AMR_LI, task).orElseThrow().values()).isEqualTo(draft);
            assertThat(there.unreadMentions(AMR_WANG)).isOne();
        }
    }

    @Test
    void firstSealedFileWinsOnEveryNodeAndAnIncidentIsOpenedOnce() throws InterruptedException {
        Engine standby = standbys().getFirst();
        PrintService printing = standby.service(PrintService.class);
        String number = RETRY.call(() -> LicenceNodeFixture.submit(standby, "b"));
        PrintService.IssuedFile file = new PrintService.IssuedFile("a.pdf", "amr", LocalDate.EPOCH, "");
        Set<String> subjects = Set.of(FOUNDER.personId());
        byte[] first = DocumentFixture.pdf("first", PrintService.MAX_FILE_BYTES);

        for (byte[] content : List.of(first, DocumentFixture.pdf("second", 100))) {
            RETRY.run(() -> printing.storeFile(FOUNDER, number, file, subjects, content));
            RETRY.run(() -> printing.reportWaiting(FOUNDER, number, "b", subjects, "𠮷"));
            assertThat(printing.findFile(number, "a.pdf"))
                    .as("at once, at the standby")
                    .hasValue(first);
        }

        catchUp();
        for (Node node : nodes.values()) {
            PrintService there = node.engine().service(PrintService.class);
            assertThat(there.findFile(number, "a.pdf")).hasValue(first);
            assertThat(there.findWaiting(number)).containsExactly("b");
        }
    }
}
