package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.verify.KeyChangeRecordFixture;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyRevocations;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptFixture;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a proof page states its time zone and key history. */
class ProofPageDataTest {

    @TempDir
    private Path directory;

    private ReceiptFixture log;

    @BeforeEach
    void open() {
        log = new ReceiptFixture(directory, 5);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private ProofPageData page(String zone) {
        String receipt = new String(log.receipt(2), StandardCharsets.UTF_8);
        String key = log.key.verifierKey().text();
        return new ProofPageData(
                "https://a.example/verify",
                Optional.empty(),
                key,
                List.of(receipt),
                "",
                new TreeMap<>(),
                KeyHistory.NONE,
                zone);
    }

    private static byte[] toBytes(ProofPageData page) {
        return page.render().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void pageIsReadAsItWasWritten() throws MalformedTextException {
        for (String zone : List.of("UTC", "Asia/Shanghai")) {
            byte[] file = toBytes(page(zone));
            assertThat(ProofPageData.parse(file).data()).isEqualTo(page(zone));
            assertThat(log.caseVerifier().verify(file)).isInstanceOf(CaseVerdict.ValidCase.class);
        }
    }

    @Test
    void invalidTimeZoneIsRejected() {
        assertThatThrownBy(() -> page("<b>").render()).isInstanceOf(IllegalArgumentException.class);
        String block = extractData(page("Asia/Shanghai").render());
        assertThat(log.caseVerifier().verify(pageWithData(block.replace("Asia/Shanghai", "<b>"))))
                .isInstanceOf(ReceiptVerdict.Malformed.class);
        assertThat(log.caseVerifier().verify(pageWithData(block.replace("\"v\":2", "\"v\":1"))))
                .isInstanceOf(ReceiptVerdict.Malformed.class);
        assertThat(log.caseVerifier().verify(pageWithData(block))).isInstanceOf(CaseVerdict.ValidCase.class);
    }

    /** A page signed with a later key verifies for a user who trusts only the first key, and vice versa. */
    @Test
    void pageEmbedsTheKeyHistoryAndAcceptsANewerOne() {
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("next.p12"), ReceiptFixture.ORIGIN);
        VerifierKey old = log.key.verifierKey();
        byte[] before = toBytes(page("UTC"));
        append(new KeyEvent.Added(next.verifierKey(), old));
        append(new KeyEvent.Retired(old));
        String bridge = text(log.receipt(5, log.key.sign(new TreeHead(6, log.store.root(6)), ReceiptFixture.SIGNED)));
        String end = text(log.receipt(6, next.sign(log.store.head(), ReceiptFixture.SIGNED)));
        KeyHistory rotated = new KeyHistory(List.of(bridge, end));
        byte[] after = toBytes(pageSignedBy(next, rotated));
        assertThat(verify(after, VerifierTrust.of(List.of(old)))).isInstanceOf(CaseVerdict.ValidCase.class);
        assertThat(verify(after, VerifierTrust.of(List.of(next.verifierKey()))))
                .isInstanceOf(CaseVerdict.ValidCase.class);
        assertThat(verify(toBytes(pageSignedBy(next, KeyHistory.NONE)), VerifierTrust.of(List.of(old))))
                .isInstanceOf(ReceiptVerdict.UnknownSigner.class);

        VerifierTrust present = VerifierTrust.of(List.of(next.verifierKey()));
        assertThat(verify(before, present)).isInstanceOf(ReceiptVerdict.UnknownSigner.class);
        assertThat(verify(before, present.withHistory(rotated))).isInstanceOf(CaseVerdict.ValidCase.class);

        append(new KeyEvent.Compromised(next.verifierKey(), ReceiptFixture.SIGNED.minusSeconds(9)));
        LogSigningKeys third = LogSigningKeys.open(directory.resolve("third.p12"), ReceiptFixture.ORIGIN);
        KeyHistory theft =
                new KeyHistory(List.of(text(log.receipt(7, third.sign(log.store.head(), ReceiptFixture.SIGNED)))));
        VerifierTrust both = VerifierTrust.of(List.of(old, third.verifierKey()));
        assertThat(verify(after, both)).isInstanceOf(CaseVerdict.ValidCase.class);
        assertThat(verify(after, both.withHistory(theft))).isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        // the page's own history establishes the key that signs the newer compromise record
        KeyHistory later =
                new KeyHistory(List.of(text(log.receipt(7, next.sign(log.store.head(), ReceiptFixture.SIGNED)))));
        VerifierTrust first = VerifierTrust.of(List.of(old)).withHistory(later);
        assertThat(first.revocations()).isEqualTo(KeyRevocations.NONE);
        assertThat(verify(after, first)).isInstanceOf(ReceiptVerdict.KeyRevoked.class);
    }

    @Test
    void embeddedHistoryHasOneCanonicalForm() {
        KeyHistory history = new KeyHistory(List.of("a", "b"));
        String block = extractData(pageSignedBy(log.key, history).render());
        assertThat(log.caseVerifier().verify(pageWithData(block))).isInstanceOf(CaseVerdict.ValidCase.class);
        for (String[] change : new String[][] {
            {"\"v\":3", "\"v\":2"},
            {"[\"a\",\"b\"]", "[]"},
            {"[\"a\",\"b\"]", "\"a\""},
            {"[\"a\",\"b\"]", "[\"a\",7]"},
            {",\"history\":[\"a\",\"b\"]", ""},
            {",\"zone\":\"UTC\"", ""}
        }) {
            assertThat(log.caseVerifier().verify(pageWithData(block.replace(change[0], change[1]))))
                    .as(change[1])
                    .isInstanceOf(ReceiptVerdict.Malformed.class);
        }
        String many = java.util.Collections.nCopies(KeyHistory.MAX_RECEIPTS, "\"a\"")
                .toString()
                .replace(" ", "");
        assertThat(log.caseVerifier().verify(pageWithData(block.replace("[\"a\",\"b\"]", many))))
                .isInstanceOf(ReceiptVerdict.Malformed.class);
    }

    private ProofPageData pageSignedBy(LogSigningKeys key, KeyHistory history) {
        String receipt = text(log.receipt(2, key.sign(log.store.head(), ReceiptFixture.SIGNED)));
        return new ProofPageData(
                "https://a.example/verify",
                Optional.empty(),
                key.verifierKey().text(),
                List.of(receipt),
                "",
                new TreeMap<>(),
                history,
                "UTC");
    }

    private void append(KeyEvent event) {
        long index = log.store.head().size();
        log.store.append(
                new UUID(8, index),
                3,
                index,
                KeyChangeRecordFixture.record(List.of(event), List.of()).getBytes(StandardCharsets.UTF_8),
                new byte[0]);
    }

    private static String text(byte[] receipt) {
        return new String(receipt, StandardCharsets.UTF_8);
    }

    private static ReceiptVerdict verify(byte[] file, VerifierTrust trust) {
        return new CaseProofVerifier(new ReceiptVerifier(trust)).verify(file);
    }

    private static String extractData(String page) {
        int from = page.indexOf("id=\"chancery-case\">") + 19;
        byte[] json = Base64.getDecoder().decode(page.substring(from, page.indexOf("</script>", from)));
        return new String(json, StandardCharsets.UTF_8);
    }

    private byte[] pageWithData(String block) {
        String page = page("UTC").render();
        int from = page.indexOf("id=\"chancery-case\">") + 19;
        String base64 = Base64.getEncoder().encodeToString(block.getBytes(StandardCharsets.UTF_8));
        return (page.substring(0, from) + base64 + page.substring(page.indexOf("</script>", from)))
                .getBytes(StandardCharsets.UTF_8);
    }
}
