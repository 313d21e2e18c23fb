package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;
import static org.chancery.engine.fixtures.TestActors.person;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.api.document.DocumentService.State;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.erasure.ErasureService.AffectedDocument;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.spi.sql.Jdbc;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests which documents, comments and drafts of a case are lost when one person is erased (I6). */
abstract class DocumentErasureChecks extends AbstractCaseDocumentChecks {

    DocumentErasureChecks(DocumentFixture fixture) {
        super(fixture);
    }

    @Test
    void erasureRemovesExactlyThePreviewedDocuments() {
        String lease = documentService.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));
        String card = documentService.attachAbout(applicant, number, "card.pdf", PDF, Set.of("holders[1]"));
        documentService.attachAbout(applicant, number, "other.pdf", PDF, Set.of("holders[0]", "citizen"));
        documentService.attach(AMR_LI, number, "unsaid.pdf", PDF);
        documentService.attachAbout(AMR_LI, number, "王胡杨.pdf", PDF, Set.of(Party.APPLICANT));
        documentService.withdrawDocument(AMR_WANG, number, documentService.attach(AMR_WANG, number, "gone.pdf", PDF));
        documentService.comment(AMR_LI, number, "地址已核实", List.of());
        documentService.comment(AMR_LI, number, "李云杉已到场", List.of());
        documentService.comment(AMR_WANG, number, "王 胡杨的证件不清楚", List.of());
        documentService.commentAbout(AMR_WANG, number, "第二位股东未到场", List.of(), Set.of("holders[1]"));
        List<AffectedDocument> preview = engine.erasures().affectedDocuments(OFFICER, number, subject("holders[1]"));
        assertRejected(
                "erasure.officers-only",
                () -> engine.erasures().affectedDocuments(applicant, number, applicant.personId()));

        erase(subject("holders[1]"));

        assertThat(documents()).containsExactlyInAnyOrder("lease.pdf", "other.pdf");
        assertThat(comments()).containsExactlyInAnyOrder("地址已核实", "李云杉已到场");
        assertThat(documentService.content(AMR_LI, number, lease).bytes()).isEqualTo(PDF);
        assertRejected("document.not-shown", () -> documentService.content(applicant, number, card));
        assertThat(preview)
                .filteredOn(AffectedDocument::becomesUnreadable)
                .extracting(AffectedDocument::kind, AffectedDocument::by)
                .containsExactlyInAnyOrder(
                        tuple(AffectedDocument.Kind.DOCUMENT, applicant.personId()),
                        tuple(AffectedDocument.Kind.DOCUMENT, AMR_LI.personId()),
                        tuple(AffectedDocument.Kind.DOCUMENT, AMR_LI.personId()),
                        tuple(AffectedDocument.Kind.COMMENT, AMR_WANG.personId()),
                        tuple(AffectedDocument.Kind.COMMENT, AMR_WANG.personId()));
        assertThat(preview).hasSize(9);
        assertRejected(
                "document.unknown-party",
                () -> documentService.commentAbout(AMR_LI, number, "又", List.of(), Set.of("holders[1]")));

        assertThat(engine.erasures().affectedDocuments(OFFICER, number, applicant.personId()))
                .hasSize(4)
                .allMatch(AffectedDocument::becomesUnreadable);
        erase(applicant.personId());
        assertThat(documents()).isEmpty();
        assertThat(comments()).isEmpty();
    }

    @Test
    void partiesAreReportedToThoseWhoSeeThemAndTheOthersCommentsReachThemToo() {
        documentService.attachAbout(applicant, number, "card.pdf", PDF, Set.of("holders[1]"));
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant", "reason", "齐全"));

        DocumentService.DocumentSet own = documentService.documentSet(applicant, number);
        assertThat(own.parties())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT, "citizen", "holders[0]", "holders[1]", Party.NEWCOMER);
        assertThat(own.documents().getFirst().about()).extracting(Party::name).containsExactly("", "王胡杨");
        assertThat(documentService.documentSet(TAX_ZHAO, number).parties())
                .hasSize(5)
                .allMatch(party -> party.name().isEmpty());

        documentService.comment(
                TAX_ZHAO, number, "证件号 " + LicenceBundles.application().get("citizen"), List.of());
        erase(subject("citizen"));
        assertThat(internalNotes(TAX_ZHAO).comments())
                .extracting(Comment::state)
                .containsExactly(State.ERASED);
    }

    @Test
    void fileNameCannotBeUsedToProbeHiddenFields() {
        grant();

        documentService.attachAbout(TAX_ZHAO, number, "王胡杨.pdf", PDF, Set.of(Party.APPLICANT));

        assertThat(documentService
                        .documentSet(TAX_ZHAO, number)
                        .documents()
                        .getFirst()
                        .about())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT);
    }

    @Test
    void nothingIsKeptThatNoErasureCouldReach() {
        persons().forEach(this::erase);

        assertRejected("person.erased", () -> documentService.attach(AMR_LI, number, "visit.pdf", PDF));
    }

    @Test
    void documentIsErasedWithAPersonAddedLater() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        documentService.attachAbout(applicant, number, "card.pdf", PDF, Set.of(Party.NEWCOMER));
        documentService.attach(applicant, number, "unsaid.pdf", PDF);
        documentService.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));
        // keep the others: a removed entry would be erased too, with documents that concern all parties
        var holders = List.of(Map.of("name", "李云杉"), Map.of("name", "王胡杨"), Map.of("name", "新来的股东"));
        engine.tasks().complete(applicant, task(applicant), Map.of("plans", "改做酸奶", "holders", holders));

        erase(subject("holders[2]"));

        assertThat(documents()).containsExactly("lease.pdf");
    }

    @Test
    void applicantWithOnlyDocumentsCanBeErasedAndWorkContinues() {
        Map<String, Object> form = new HashMap<>(LicenceBundles.application());
        form.remove("plans");
        submit(form);
        assertThat(persons()).doesNotContain(applicant.personId());
        documentService.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));

        erase(applicant.personId());

        assertThat(documents()).isEmpty();
        documentService.comment(AMR_LI, number, "继续办理", List.of());
        assertThat(comments()).containsExactly("继续办理");
    }

    @Test
    void erasingAPersonTakesTheirPartOfADraftAndAllThatMayBeAboutThem() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        task = task(applicant);
        documentService.saveDraft(applicant, task, Map.of("plans", "改做酸奶", "holders", List.of(Map.of("name", "阿依古丽"))));
        String document = documentService.attach(applicant, number, "阿依古丽.pdf", PDF);
        documentService.comment(AMR_LI, number, "李云杉的证件不清楚", List.of());

        erase(subject("holders[0]"));

        assertThat(draft(applicant)).isEqualTo(Map.of("plans", "改做酸奶"));
        assertThat(documentService.documentSet(applicant, number).documents())
                .extracting(Document::state, Document::name)
                .containsExactly(tuple(State.ERASED, ""));
        assertRejected("document.not-shown", () -> documentService.content(applicant, number, document));
        documentService.comment(AMR_LI, number, "继续办理", List.of());
        assertThat(internalNotes(AMR_LI).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactlyInAnyOrder(tuple(State.ERASED, ""), tuple(State.SHOWN, "继续办理"));

        erase(subject("plans"));
        assertThat(draft(applicant)).isEmpty();
    }

    /** The draft's ciphertext stays in the ledger after the task ends, and its subjects may be erased later. */
    @Test
    void draftIsAlsoEncryptedForNewListEntries() throws Exception {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        task = task(applicant);
        List<String> before = persons();
        Map<String, Object> form = Map.of("plans", "改做酸奶", "holders", List.of(Map.of("name", "新来的股东")));
        documentService.saveDraft(applicant, task, form);
        byte[] row;
        try (Connection connection = DatabaseFixture.connect(node.databaseConfig())) {
            String sql = "select CIPHERTEXT_ from CH_DRAFT where TASK_ID_ = ?";
            row = Jdbc.query(connection, sql, found -> found.getBytes(1), task).getFirst();
        }

        engine.tasks().complete(applicant, task, form);

        byte[] holders = JsonMapper.builderWithJackson2Defaults()
                .build()
                .readTree(row)
                .path("holders")
                .binaryValue();
        String ciphertext = new String(holders, StandardCharsets.ISO_8859_1); // starts with the subject ids
        assertThat(persons())
                .filteredOn(person -> !before.contains(person))
                .hasSize(1)
                .allMatch(ciphertext::contains);
    }

    private List<String> persons() {
        return engine.erasures().dataSubjects(OFFICER, number).stream()
                .map(ErasureService.DataSubject::id)
                .toList();
    }

    private List<String> documents() {
        return documentService.documentSet(applicant, number).documents().stream()
                .filter(document -> document.state() == State.SHOWN)
                .map(Document::name)
                .toList();
    }

    private List<String> comments() {
        return internalNotes(AMR_LI).comments().stream()
                .filter(comment -> comment.state() == State.SHOWN)
                .map(Comment::text)
                .toList();
    }

    private String subject(String field) {
        return engine.erasures().dataSubjects(OFFICER, number).stream()
                .filter(one ->
                        one.fields().stream().anyMatch(each -> each.name().equals(field)))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void erase(String person) {
        ErasureService erasures = engine.erasures();
        erasures.confirm(
                SECOND_OFFICER, erasures.request(OFFICER, number, person, ErasureService.LegalBasis.COURT_ORDER, true));
    }
}
