package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.DocumentFixture.MAX_DOCUMENT_BYTES;
import static org.chancery.engine.DocumentFixture.pdf;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.OTHER_APPLICANT;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.State;
import org.junit.jupiter.api.Test;

/** Tests document validation, storage and access control. */
abstract class DocumentChecks extends AbstractCaseDocumentChecks {

    DocumentChecks(DocumentFixture fixture) {
        super(fixture);
    }

    @Test
    void documentIsKeptOnceIsBoundToItsRecordAndOutlivesTheDatabase() throws Exception {
        byte[] large = pdf("large", MAX_DOCUMENT_BYTES);
        String id = documentService.attach(applicant, number, "C:\\scans\\lease.exe", large);
        documentService.attach(AMR_LI, number, "copy.PDF", large);
        assertRejected(
                "document.attached-already", () -> documentService.attach(applicant, number, "again.pdf", large));
        assertThat(countRows("CH_CONTENT", "CASE_NUMBER_", number)).as("parts").isEqualTo(2);

        fixture.restartWithoutDatabase();

        DocumentService rebuilt = fixture.engine().documents();
        Content content = rebuilt.content(AMR_LI, number, id);
        assertThat(content.bytes()).isEqualTo(large);
        assertThat(content.name()).isEqualTo("lease.exe.pdf");
        Document document = rebuilt.documentSet(applicant, number).documents().getFirst();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(HexFormat.of().parseHex(document.salt()), "HmacSHA256"));
        String commitment = Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(large));
        long leaf = node.ledger.find(RecordId.parse(id)).orElseThrow().index();
        assertThat(fixture.engine().cases().receipt(applicant, number, leaf).text())
                .isNotEmpty();
        assertThat(publicRecord(leaf)).contains("\"attached\"", commitment).doesNotContain("lease");
        assertThat(document.scanned()).isTrue();
    }

    @Test
    void rejectedUploadLeavesNoRecord() {
        long before = ledgerSize();
        assertRejected(
                "document.too-large",
                () -> documentService.attach(applicant, number, "a.pdf", pdf("", MAX_DOCUMENT_BYTES + 1)));
        assertRejected(
                "document.wrong-type", () -> documentService.attach(applicant, number, "a.pdf", "<html>".getBytes()));
        assertRejected(
                "document.wrong-type",
                () -> documentService.attach(applicant, number, "a.jpg", new byte[] {-1, -40, -1, 0}));
        assertRejected("document.infected", () -> documentService.attach(applicant, number, "a.pdf", pdf("worm", 50)));
        assertRejected(
                "document.not-scanned", () -> documentService.attach(applicant, number, "a.pdf", pdf("hangs", 50)));
        assertRejected("document.staff-only", () -> documentService.attach(AUDITOR, number, "a.pdf", PDF));
        assertRejected("not-found", () -> documentService.attach(TAX_ZHAO, number, "a.pdf", PDF));
        assertRejected("not-found", () -> documentService.documentSet(OTHER_APPLICANT, number));
        assertThat(ledgerSize()).isEqualTo(before);
    }

    @Test
    void onlyOneConcurrentUploadGetsTheLastSlot() throws Exception {
        documentService.attach(AMR_LI, number, "1.pdf", pdf("1", 50));
        documentService.attach(AMR_LI, number, "2.pdf", pdf("2", 50));
        assertThat(race(
                        () -> documentService.attach(AMR_LI, number, "3.pdf", PDF),
                        () -> documentService.attach(AMR_WANG, number, "3.pdf", PDF)))
                .containsExactlyInAnyOrder("done", "document.too-many-of-office");
    }

    @Test
    void documentQuotasAreIndependent() {
        for (int slot = 0; slot < 3; slot++) {
            documentService.withdrawDocument(
                    applicant, number, documentService.attach(applicant, number, "a.pdf", PDF));
        }
        assertRejected("document.too-many", () -> documentService.attach(applicant, number, "a.pdf", PDF));
        for (int slot = 0; slot < 3; slot++) {
            documentService.attach(AMR_LI, number, "a.pdf", pdf("visit " + slot, 50));
        }
        grant();
        documentService.attach(TAX_ZHAO, number, "a.pdf", PDF);
    }

    @Test
    void yearlyUploadQuotaCoversAllCasesOfAnApplicant() {
        documentService.withdrawDocument(
                applicant, number, documentService.attach(applicant, number, "1.pdf", pdf("1", MAX_DOCUMENT_BYTES)));
        submit();
        String second = number;
        submit();
        long before = ledgerSize();

        assertThat(race(
                        () -> documentService.attach(applicant, second, "2.pdf", pdf("2", MAX_DOCUMENT_BYTES)),
                        () -> documentService.attach(applicant, number, "3.pdf", pdf("3", MAX_DOCUMENT_BYTES))))
                .containsExactlyInAnyOrder("done", "document.quota-exceeded");

        assertThat(ledgerSize()).as("two parts and one act").isEqualTo(before + 3);
        documentService.attach(AMR_LI, number, "visit.pdf", pdf("visit", 500));
        documentService.attach(applicant, number, "rest.pdf", pdf("rest", 100));
        Runnable oneMore = () -> documentService.attach(applicant, number, "a.pdf", new byte[1]);
        fixture.runWithClockOffset(Duration.ofDays(364), () -> assertRejected("document.quota-exceeded", oneMore));
        fixture.runWithClockOffset(Duration.ofDays(366), () -> assertRejected("document.wrong-type", oneMore));
    }

    @Test
    void documentAccessFollowsCaseVisibility() {
        String submitted = documentService.attach(applicant, number, "lease.pdf", PDF);
        String found = documentService.attach(AMR_LI, number, "visit.pdf", pdf("visit", 50));
        assertThat(readableDocuments(applicant)).containsExactlyInAnyOrder(submitted, found);
        assertThat(readableDocuments(AMR_WANG)).containsExactlyInAnyOrder(submitted, found);
        assertThat(readableDocuments(AUDITOR)).isEmpty();
        assertRejected("not-found", () -> documentService.content(OTHER_APPLICANT, number, submitted));

        grant();
        assertThat(readableDocuments(AMR_WANG)).as("its task is done").containsExactly(found);
        assertThat(readableDocuments(TAX_ZHAO))
                .as("its form does not show the application")
                .isEmpty();

        assertRejected("document.author-only", () -> documentService.withdrawDocument(AMR_WANG, number, found));
        documentService.withdrawDocument(AMR_LI, number, found);
        assertThat(readableDocuments(applicant)).containsExactly(submitted);
        assertThat(engine.cases().auditTrail(applicant, number))
                .extracting(CaseService.Step::transition)
                .containsSubsequence("attached", "attached", "attachment-withdrawn");

        engine.tasks().complete(TAX_ZHAO, task(TAX_ZHAO), Map.of("quota", 1));
        assertRejected(
                "document.case-ended", () -> documentService.attach(applicant, number, "late.pdf", pdf("late", 50)));
        assertRejected("document.case-ended", () -> documentService.withdrawDocument(applicant, number, submitted));
    }

    @Test
    void modelSaysWhichTasksOpenTheApplicantsDocuments() {
        assertThatThrownBy(() -> deploy(withOpensDocuments(DocumentFixture.SERVICE, "tax", "yes")))
                .isInstanceOf(EngineException.ModelRefused.class)
                .hasMessageContaining("model.task-flag");
        deploy(withOpensDocuments(withOpensDocuments(DocumentFixture.SERVICE, "register", "false"), "tax", "true"));
        try {
            submit();
        } finally {
            deploy(DocumentFixture.SERVICE);
        }
        String submitted = documentService.attach(applicant, number, "lease.pdf", PDF);

        assertThat(readableDocuments(AMR_LI)).isEmpty();
        grant();
        assertThat(readableDocuments(TAX_ZHAO)).containsExactly(submitted);
        engine.tasks().complete(TAX_ZHAO, task(TAX_ZHAO), Map.of("quota", 1));
        assertThat(readableDocuments(TAX_ZHAO)).isEmpty();
    }

    @Test
    void taskThatReviewsADocumentOpensNoOtherAndItCannotBeWithdrawn() {
        deploy(DocumentFixture.withEditedFile(
                DocumentFixture.SERVICE,
                "licence.bpmn",
                model -> model.replace(
                                "sourceRef=\"verdict\" targetRef=\"tax\"", "sourceRef='verdict' targetRef='seal'")
                        .replaceFirst("(<userTask id=\"tax\"[^>]*)/>", """
                                $1><extensionElements><camunda:properties>
                                  <camunda:property name="reviewsDocument" value="sealed"/>
                                </camunda:properties></extensionElements></userTask>
                                <serviceTask id="seal" camunda:delegateExpression="\\${hashDocument}">
                                  <extensionElements><camunda:properties>
                                    <camunda:property name="hashIn" value="hash"/>
                                    <camunda:property name="documentIn" value="sealed"/>
                                  </camunda:properties></extensionElements></serviceTask>
                                <sequenceFlow id="sealing" sourceRef="seal" targetRef="tax"/>""")));
        try {
            submit();
        } finally {
            deploy(DocumentFixture.SERVICE);
        }
        String earlier = documentService.attach(applicant, number, "bid.pdf", pdf("earlier", 100));
        String sealed = documentService.attach(applicant, number, "bid.pdf", pdf("sealed", 100));
        grant();
        documentService.attach(applicant, number, "bid.pdf", pdf("rewritten", 100));

        assertThat(readableDocuments(TAX_ZHAO)).containsExactly(sealed);
        assertRejected("document.under-review", () -> documentService.withdrawDocument(applicant, number, sealed));
        documentService.withdrawDocument(applicant, number, earlier);
    }

    private static ServiceBundle withOpensDocuments(ServiceBundle service, String task, String value) {
        String property = "<extensionElements><camunda:properties><camunda:property name='opensDocuments' value='"
                + value + "'/></camunda:properties></extensionElements>";
        return DocumentFixture.withEditedFile(
                service,
                "licence.bpmn",
                model ->
                        model.replaceFirst("(<userTask id=\"" + task + "\"[^>]*)/>", "$1>" + property + "</userTask>"));
    }

    private void deploy(ServiceBundle service) {
        engine.models().deploy(ANALYST, service.name(), service.resources());
    }

    /** Returns the documents listed as visible, and asserts that only these can be downloaded. */
    private List<String> readableDocuments(Actor reader) {
        List<String> visible = new ArrayList<>();
        for (Document document : documentService.documentSet(reader, number).documents()) {
            if (document.state() == State.SHOWN) {
                assertThat(documentService
                                .content(reader, number, document.id())
                                .bytes())
                        .hasSize(document.size());
                visible.add(document.id());
            } else {
                assertThat(document.name() + document.salt()).isEmpty();
                assertRejected("document.not-shown", () -> documentService.content(reader, number, document.id()));
            }
        }
        return visible;
    }
}
