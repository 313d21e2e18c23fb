package org.chancery.features.registers.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.document.DocumentService.Type;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.features.registers.RegisterFixture;
import org.chancery.features.registers.RegisterFixture.Filed;
import org.chancery.features.registers.RegisterService.Attachment;
import org.chancery.features.registers.RegisterService.Entry;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the index and the attachments of public notices, on one node. */
class PublicNoticeTest {

    private static final LocalDate TODAY = LocalDate.now().plusDays(1); // in any time zone
    private static final LocalDate LATER = TODAY.plusYears(1);

    private static RegisterFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = RegisterFixture.withNotices(directory);
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private static NoticeIndex newIndex(int capacity) {
        return new NoticeIndex(
                node.registers(),
                PARCELS,
                ZoneOffset.UTC,
                capacity,
                entry -> entry.values().toString());
    }

    @Test
    void changeIsFoundAtOnceAndPersonalValuesNever() {
        NoticeIndex index = newIndex(100);
        assertThat(index.search("胡杨", TODAY).notices()).isEmpty();

        node.file("create", "A-1", "size", 1, "street", "北胡杨路", "name", "马示例");

        assertThat(index.search("胡杨", TODAY).notices()).extracting(Notice::key).containsExactly("A-1");
        assertThat(index.search("马示例", TODAY).notices()).isEmpty();
        assertThat(index.search("胡杨大道", TODAY).exact()).isFalse();
        assertThat(index.search("胡杨大道", TODAY).notices()).hasSize(1);
    }

    @Test
    void laterVersionIsListedFromItsFirstDay() {
        node.file("create", "B-1", "size", 1, "street", "Poplar");
        node.file("update", "B-1", "size", 2, "day", LATER.toString());
        NoticeIndex index = newIndex(100);

        assertThat(index.search("poplar", TODAY).notices())
                .extracting(notice -> notice.entry().version())
                .containsExactly(1);
        assertThat(index.search("poplar", LATER).notices())
                .extracting(notice -> notice.entry().version())
                .containsExactly(2);
    }

    @Test
    void entryThatDoesNotApplyYetShowsItsFirstVersionAndAnnouncesTheNext() {
        node.file("create", "D-1", "size", 1, "street", "Willow", "day", LATER.toString());
        node.file("update", "D-1", "size", 2, "day", LATER.plusDays(60).toString());
        node.file("close", "D-1", "day", LATER.plusDays(180).toString());

        Notice notice = newIndex(100).search("willow", TODAY).notices().getFirst();

        assertThat(notice.entry().validFrom()).isEqualTo(LATER);
        assertThat(notice.next().map(Entry::validFrom)).contains(LATER.plusDays(60));
    }

    @Test
    void repealIsNewsWhenItIsRecordedAndWhenItTakesEffect() {
        NoticeIndex index = newIndex(100);
        node.file("create", "E-1", "size", 1, "street", "Maple");
        node.file("create", "E-2", "size", 1, "street", "Maple");
        node.file("close", "E-1", "day", LATER.toString());
        assertThat(index.search("maple", TODAY).notices())
                .extracting(Notice::key)
                .startsWith("E-1");

        node.file("create", "E-3", "size", 1, "street", "Maple");

        assertThat(index.search("maple", TODAY).notices())
                .extracting(Notice::key)
                .startsWith("E-3");
        assertThat(index.search("maple", LATER).notices())
                .extracting(Notice::key)
                .startsWith("E-1");
    }

    @Test
    void fullIndexKeepsTheNewestAndSaysSo() {
        for (String key : new String[] {"C-1", "C-2", "C-3"}) {
            node.file("create", key, "size", 1, "street", "Spruce");
        }

        NoticeIndex.Results found = newIndex(2).search("spruce", TODAY);

        assertThat(found.notices()).extracting(Notice::key).containsExactly("C-3", "C-2");
        assertThat(found.complete()).isFalse();
    }

    @Test
    void attachmentIsOnlyTheDocumentWithTheHashAndHasNoPersonalName() {
        Filed filed = publish("F-1", "final");
        attach(REGISTRAR, filed, "draft");
        assertThat(download("F-1")).isEmpty();

        attach(REGISTRAR, filed, "final");
        attach(REGISTRAR, filed, "minutes");

        assertThat(download("F-1")).contains("%PDF-final");
        assertThat(node.registers().readAttachment(PARCELS, "F-1", 1, "street").map(Content::name))
                .contains("F-1.pdf");
        assertThat(node.registers().findAttachment(PARCELS, "F-1", 1, "street")).contains(new Attachment(Type.PDF, 10));
        assertThat(node.registers().readAttachment(PARCELS, "F-1", 2, "street")).isEmpty();
    }

    @Test
    void hashInAFieldThatIsNoAttachmentPublishesNothing() {
        String key = hash("final");
        attach(REGISTRAR, publish(key, "final"), "final");

        assertThat(download(key)).isPresent();
        assertThat(node.registers().readAttachment(PARCELS, key, 1, "number")).isEmpty();
    }

    @Test
    void withdrawnOrErasedAttachmentIsGoneAtOnce() {
        Filed withdrawn = publish("G-1", "final");
        Filed erased = publish("G-2", "final");
        String document = attach(REGISTRAR, withdrawn, "final");
        attach(REGISTRAR, erased, "final");
        assertThat(download("G-1")).isPresent();
        assertThat(download("G-2")).isPresent();

        node.engine.documents().withdrawDocument(REGISTRAR, withdrawn.number(), document);
        node.keys.erase(erased.applicant().personId());

        assertThat(download("G-1")).isEmpty();
        assertThat(download("G-2")).isEmpty();
    }

    @Test
    void attachmentLastsUntilItsHashIsReplacedOrItsEntryIsClosed() {
        attach(REGISTRAR, publish("H-1", "first"), "first");
        node.file("annotate", "H-1", "size", 2);
        assertThat(download("H-1")).contains("%PDF-first");

        attach(REGISTRAR, node.file("replace", "H-1", "street", hash("second")), "second");
        assertThat(download("H-1")).contains("%PDF-second");

        node.file("close", "H-1");
        assertThat(download("H-1")).isEmpty();
        assertThat(node.registers().readAttachment(PARCELS, "H-1", 3, "street")).isEmpty();
    }

    @Test
    void onlyTheCaseThatWroteTheHashSuppliesTheAttachment() {
        node.load(false, "number,area,street\nI-1,1," + hash("final") + "\n");
        publish("I-2", "final");
        assertThat(download("I-1")).isEmpty();

        for (String key : List.of("I-1", "I-2")) {
            attach(REGISTRAR, node.file("annotate", key, "size", 2), "final");
            assertThat(download(key)).as(key).isEmpty();
        }
    }

    @Test
    void attachmentOfAnArchivedCaseIsReadWithoutWriting() {
        Filed filed = publish("J-1", "final");
        attach(REGISTRAR, filed, "final");
        filed.completeTask();
        node.engine.runBackgroundTasks();
        assertThat(node.query("select NUMBER_ from CH_CASE")).doesNotContain(filed.number());
        List<Object> written = new ArrayList<>(); // by this thread; the node records roots and totals meanwhile

        RequestTraceContext.start("download", written::add);
        try { // not with download(), which first reads the entry as a registrar: that read is logged
            assertThat(node.registers().findAttachment(PARCELS, "J-1", 1, "street"))
                    .isPresent();
            assertThat(node.registers()
                            .readAttachment(PARCELS, "J-1", 1, "street")
                            .map(Content::bytes))
                    .hasValue("%PDF-final".getBytes(UTF_8));
        } finally {
            RequestTraceContext.end();
        }

        assertThat(written).isEmpty();
        assertThat(node.query("select NUMBER_ from CH_CASE")).doesNotContain(filed.number());
    }

    @Test
    void onlyTenDocumentsAreReadAndThoseOfStaffFirst() {
        Filed filed = publish("K-1", "final");
        attach(REGISTRAR, filed, "final");
        IntStream.range(0, 10).forEach(i -> attach(filed.applicant(), filed, "letter " + i));
        assertThat(download("K-1")).isPresent();

        IntStream.range(0, 10).forEach(i -> attach(REGISTRAR, filed, "note " + i));
        assertThat(download("K-1")).isEmpty();
    }

    private static Filed publish(String key, String text) {
        return node.file("publish", key, "size", 1, "street", hash(text), "name", "马示例");
    }

    private static String hash(String text) {
        return Sha256.hex(("%PDF-" + text).getBytes(UTF_8));
    }

    private static String attach(Actor author, Filed filed, String text) {
        return node.engine.documents().attach(author, filed.number(), "internal.pdf", ("%PDF-" + text).getBytes(UTF_8));
    }

    /** Also asserts that a page would link the file only if it can be downloaded. */
    private static Optional<String> download(String key) {
        int version = node.latest(key).version();
        boolean linked =
                node.registers().findAttachment(PARCELS, key, version, "street").isPresent();
        Optional<Content> content = node.registers().readAttachment(PARCELS, key, version, "street");
        assertThat(linked).as("linked").isEqualTo(content.isPresent());
        return content.map(file -> new String(file.bytes(), UTF_8));
    }

    /** A background task may record a root at any time. */
}
