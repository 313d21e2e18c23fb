package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.PaperOffice.LARGEST;
import static org.chancery.engine.PaperOffice.pdf;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.STRANGER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.Papers.Content;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.State;
import org.junit.jupiter.api.Test;

/** Tests document validation, storage and access control. */
abstract class DocumentChecks extends InOneCase {

    DocumentChecks(PaperOffice office) {
        super(office);
    }

    @Test
    void aDocumentIsKeptOnceIsBoundToItsRecordAndOutlivesTheDatabase() throws Exception {
        byte[] large = pdf("large", LARGEST);
        String id = papers.attach(applicant, number, "C:\\scans\\lease.exe", large);
        papers.attach(AMR_LI, number, "copy.PDF", large);
        refused("paper.attached-already", () -> papers.attach(applicant, number, "again.pdf", large));
        assertThat(rows("CH_CONTENT", "CASE_NUMBER_", number)).as("parts").isEqualTo(2);

        office.restartWithoutDatabase();

        Papers rebuilt = office.engine().workplace().papers();
        Content content = rebuilt.content(AMR_LI, number, id);
        assertThat(content.bytes()).isEqualTo(large);
        assertThat(content.name()).isEqualTo("lease.exe.pdf");
        Document document = rebuilt.folder(applicant, number).documents().getFirst();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(HexFormat.of().parseHex(document.salt()), "HmacSHA256"));
        String commitment = Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(large));
        long leaf = node.ledger.find(RecordId.parse(id)).orElseThrow().index();
        assertThat(office.engine().cases().receipt(applicant, number, leaf).text())
                .isNotEmpty();
        assertThat(told(leaf)).contains("\"attached\"", commitment).doesNotContain("lease");
        assertThat(document.scanned()).isTrue();
    }

    @Test
    void whatIsRefusedLeavesNoRecord() {
        long before = leaves();
        refused("paper.too-large", () -> papers.attach(applicant, number, "a.pdf", pdf("", LARGEST + 1)));
        refused("paper.wrong-type", () -> papers.attach(applicant, number, "a.pdf", "<html>".getBytes()));
        refused("paper.wrong-type", () -> papers.attach(applicant, number, "a.jpg", new byte[] {-1, -40, -1, 0}));
        refused("paper.infected", () -> papers.attach(applicant, number, "a.pdf", pdf("worm", 50)));
        refused("paper.not-scanned", () -> papers.attach(applicant, number, "a.pdf", pdf("hangs", 50)));
        refused("paper.staff-only", () -> papers.attach(AUDITOR, number, "a.pdf", PDF));
        refused("not-found", () -> papers.attach(TAX_ZHAO, number, "a.pdf", PDF));
        refused("not-found", () -> papers.folder(STRANGER, number));
        assertThat(leaves()).isEqualTo(before);
    }

    @Test
    void ofTwoWhoRaceForTheLastPlaceOneGetsIt() throws Exception {
        papers.attach(AMR_LI, number, "1.pdf", pdf("1", 50));
        papers.attach(AMR_LI, number, "2.pdf", pdf("2", 50));
        assertThat(race(
                        () -> papers.attach(AMR_LI, number, "3.pdf", PDF),
                        () -> papers.attach(AMR_WANG, number, "3.pdf", PDF)))
                .containsExactlyInAnyOrder("done", "paper.too-many-of-office");
    }

    @Test
    void nobodyUsesUpThePlacesOfAnother() {
        for (int place = 0; place < 3; place++) {
            papers.withdrawDocument(applicant, number, papers.attach(applicant, number, "a.pdf", PDF));
        }
        refused("paper.too-many", () -> papers.attach(applicant, number, "a.pdf", PDF));
        for (int place = 0; place < 3; place++) {
            papers.attach(AMR_LI, number, "a.pdf", pdf("visit " + place, 50));
        }
        grant();
        papers.attach(TAX_ZHAO, number, "a.pdf", PDF);
    }

    @Test
    void anApplicantHasSoManyBytesAYearForAllTheirCases() {
        papers.withdrawDocument(applicant, number, papers.attach(applicant, number, "1.pdf", pdf("1", LARGEST)));
        file();
        String second = number;
        file();
        long before = leaves();

        assertThat(race(
                        () -> papers.attach(applicant, second, "2.pdf", pdf("2", LARGEST)),
                        () -> papers.attach(applicant, number, "3.pdf", pdf("3", LARGEST))))
                .containsExactlyInAnyOrder("done", "paper.no-room");

        assertThat(leaves()).as("two parts and one act").isEqualTo(before + 3);
        papers.attach(AMR_LI, number, "visit.pdf", pdf("visit", 500));
        papers.attach(applicant, number, "rest.pdf", pdf("rest", 100));
        Runnable oneMore = () -> papers.attach(applicant, number, "a.pdf", new byte[1]);
        office.after(Duration.ofDays(364), () -> refused("paper.no-room", oneMore));
        office.after(Duration.ofDays(366), () -> refused("paper.wrong-type", oneMore));
    }

    @Test
    void aDocumentIsOpenedByWhoeverMaySeeAsMuchOfTheCase() {
        String handedIn = papers.attach(applicant, number, "lease.pdf", PDF);
        String found = papers.attach(AMR_LI, number, "visit.pdf", pdf("visit", 50));
        assertThat(opens(applicant)).containsExactlyInAnyOrder(handedIn, found);
        assertThat(opens(AMR_WANG)).containsExactlyInAnyOrder(handedIn, found);
        assertThat(opens(AUDITOR)).isEmpty();
        refused("not-found", () -> papers.content(STRANGER, number, handedIn));

        grant();
        assertThat(opens(AMR_WANG)).as("its task is done").containsExactly(found);
        assertThat(opens(TAX_ZHAO)).as("its form does not show the application").isEmpty();

        refused("paper.own-only", () -> papers.withdrawDocument(AMR_WANG, number, found));
        papers.withdrawDocument(AMR_LI, number, found);
        assertThat(opens(applicant)).containsExactly(handedIn);
        assertThat(engine.cases().trail(applicant, number))
                .extracting(Cases.Step::transition)
                .containsSubsequence("attached", "attached", "attachment-withdrawn");

        engine.tasks().complete(TAX_ZHAO, task(TAX_ZHAO), Map.of("quota", 1));
        refused("paper.case-ended", () -> papers.attach(applicant, number, "late.pdf", pdf("late", 50)));
        refused("paper.case-ended", () -> papers.withdrawDocument(applicant, number, handedIn));
    }

    @Test
    void theModelSaysWhichTasksOpenTheApplicantsDocuments() {
        assertThatThrownBy(() -> deploy(saying(PaperOffice.SERVICE, "tax", "yes")))
                .isInstanceOf(EngineException.ModelRefused.class)
                .hasMessageContaining("model.opens-documents");
        deploy(saying(saying(PaperOffice.SERVICE, "register", "false"), "tax", "true"));
        try {
            file();
        } finally {
            deploy(PaperOffice.SERVICE);
        }
        String handedIn = papers.attach(applicant, number, "lease.pdf", PDF);

        assertThat(opens(AMR_LI)).isEmpty();
        grant();
        assertThat(opens(TAX_ZHAO)).containsExactly(handedIn);
        engine.tasks().complete(TAX_ZHAO, task(TAX_ZHAO), Map.of("quota", 1));
        assertThat(opens(TAX_ZHAO)).isEmpty();
    }

    private static ServiceBundle saying(ServiceBundle service, String task, String value) {
        String property = "<extensionElements><camunda:properties><camunda:property name='opensDocuments' value='"
                + value + "'/></camunda:properties></extensionElements>";
        return PaperOffice.changed(
                service,
                "licence.bpmn",
                model ->
                        model.replaceFirst("(<userTask id=\"" + task + "\"[^>]*)/>", "$1>" + property + "</userTask>"));
    }

    private void deploy(ServiceBundle service) {
        engine.models().deploy(ANALYST, service.name(), service.resources());
    }

    /** Returns the documents listed as visible, and asserts that only these can be downloaded. */
    private List<String> opens(Actor reader) {
        List<String> shown = new ArrayList<>();
        for (Document document : papers.folder(reader, number).documents()) {
            if (document.state() == State.SHOWN) {
                assertThat(papers.content(reader, number, document.id()).bytes())
                        .hasSize(document.size());
                shown.add(document.id());
            } else {
                assertThat(document.name() + document.salt()).isEmpty();
                refused("paper.not-shown", () -> papers.content(reader, number, document.id()));
            }
        }
        return shown;
    }
}
