package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests conformance checking of erasures that belong to no case. */
class SubjectErasureCheckerTest {

    private static final String REQUESTED = erasureRecord("erasure-requested", "");
    private static final String DECLINED = erasureRecord("erasure-declined", "");
    private static final String CONFIRMED = erasureRecord("erasure-confirmed", "'confirmedBy':'bo',");
    private static final String ERASED = erasureRecord("erased", "'confirmedBy':'bo','pending':[],");
    private static final String ERASED_BUT_ON_ONE =
            erasureRecord("erased", "'confirmedBy':'bo','pending':['voter-3'],");

    @Test
    void confirmedErasureIsRecordedUntilAllVotersHavePurged() {
        assertThat(check(REQUESTED, CONFIRMED, ERASED_BUT_ON_ONE, ERASED)).isEmpty();
        assertThat(check(REQUESTED, DECLINED)).isEmpty();
    }

    @Test
    void itTakesTwoPersons() {
        assertThat(check(REQUESTED, CONFIRMED.replace("'bo'", "'ai'"))).containsExactly("erasure-same-person");
        assertThat(check(REQUESTED, CONFIRMED.replace("'bo'", "''"))).containsExactly("erasure-nobody");
        assertThat(check(REQUESTED.replace("'ai'", "''"))).containsExactly("erasure-nobody");
        assertThat(check(CONFIRMED)).containsExactly("erasure-unrequested");
        assertThat(check(REQUESTED, DECLINED, CONFIRMED)).containsExactly("erasure-unrequested");
        assertThat(check(REQUESTED, CONFIRMED, DECLINED)).containsExactly("erasure-again");
    }

    @Test
    void onlyAVaultIsErasedByItsOwnerAlone() {
        assertThat(checkAlone("vault", "owner", "PERSON_REQUEST")).isEmpty();
        assertThat(checkAlone("access-log", "owner", "PERSON_REQUEST")).containsExactly("erasure-same-person");
        assertThat(checkAlone("vault", "ai", "PERSON_REQUEST")).containsExactly("erasure-same-person");
        assertThat(checkAlone("vault", "owner", "COURT_ORDER")).containsExactly("erasure-same-person");
    }

    @Test
    void otherErasureCannotPassAsAVaults() {
        List<String> records = Stream.of(REQUESTED, CONFIRMED, ERASED)
                .map(record -> record.replaceAll("'(ai|bo)'", "'owner'")
                        .replace("'COURT_ORDER'", "'PERSON_REQUEST','kind':'household'"))
                .toList();

        assertThat(check(records.getFirst(), records.get(1).replace("household", "vault")))
                .containsExactly("erasure-differs");
        assertThat(check(REQUESTED, CONFIRMED.replace("'bo'", "'owner'"))).containsExactly("erasure-same-person");
    }

    private static List<String> checkAlone(String kind, String person, String ground) {
        return check(Stream.of(REQUESTED, CONFIRMED, ERASED)
                .map(record -> record.replaceAll("'(ai|bo)'", "'" + person + "'")
                        .replace("'COURT_ORDER'", "'%s','kind':'%s'".formatted(ground, kind)))
                .toArray(String[]::new));
    }

    @Test
    void destroyedKeyMustMatchRequestAndConfirmation() {
        assertThat(check(REQUESTED, ERASED)).containsExactly("erasure-unconfirmed");
        assertThat(check(REQUESTED, CONFIRMED.replace("k-1", "k-2"))).containsExactly("erasure-other-keys");
        assertThat(check(REQUESTED, CONFIRMED, ERASED.replace("k-1", "k-2"))).containsExactly("erasure-other-keys");
        assertThat(check(REQUESTED, CONFIRMED, ERASED.replace("COURT_ORDER", "PERSON_REQUEST")))
                .containsExactly("erasure-differs");
    }

    private static String erasureRecord(String type, String more) {
        return "{'kind':'business','time':'2026-12-19T06:00:00Z','transitions':[{" + more
                + "'erasure':'e-1','ground':'COURT_ORDER','keys':['k-1'],'requestedBy':'ai','type':'subject-" + type
                + "'}],'v':3}";
    }

    /** Checks each record with a freshly restarted checker. */
    private static List<String> check(String... records) {
        List<String> codes = new ArrayList<>();
        LedgerConformance checker = new LedgerConformance(hash -> Optional.empty());
        for (int leaf = 0; leaf < records.length; leaf++) {
            byte[] saved = checker.snapshot();
            checker = new LedgerConformance(hash -> Optional.empty());
            checker.restore(saved);
            checker.read(leaf, records[leaf].replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                    .forEach(finding -> codes.add(finding.code()));
        }
        return codes;
    }
}
