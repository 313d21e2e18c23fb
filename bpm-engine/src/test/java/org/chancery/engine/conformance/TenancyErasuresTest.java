package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests conformance checking of household erasure records. */
class TenancyErasuresTest {

    private static final String REQUESTED = told("erasure-requested", "");
    private static final String DECLINED = told("erasure-declined", "");
    private static final String CONFIRMED = told("erasure-confirmed", "'confirmedBy':'bo',");
    private static final String ERASED = told("erased", "'confirmedBy':'bo','pending':[],");
    private static final String ERASED_BUT_ON_ONE = told("erased", "'confirmedBy':'bo','pending':['voter-3'],");

    @Test
    void oneRequestsAnotherConfirmsAndItIsToldUntilNoVoterIsLeft() {
        assertThat(judged(REQUESTED, CONFIRMED, ERASED_BUT_ON_ONE, ERASED)).isEmpty();
        assertThat(judged(REQUESTED, DECLINED)).isEmpty();
    }

    @Test
    void itTakesTwoPersons() {
        assertThat(judged(REQUESTED, CONFIRMED.replace("'bo'", "'ai'"))).containsExactly("erasure-same-person");
        assertThat(judged(REQUESTED, CONFIRMED.replace("'bo'", "''"))).containsExactly("erasure-nobody");
        assertThat(judged(REQUESTED.replace("'ai'", "''"))).containsExactly("erasure-nobody");
        assertThat(judged(CONFIRMED)).containsExactly("erasure-unrequested");
        assertThat(judged(REQUESTED, DECLINED, CONFIRMED)).containsExactly("erasure-unrequested");
        assertThat(judged(REQUESTED, CONFIRMED, DECLINED)).containsExactly("erasure-again");
    }

    @Test
    void whatIsDestroyedIsWhatWasRequestedAndConfirmed() {
        assertThat(judged(REQUESTED, ERASED)).containsExactly("erasure-unconfirmed");
        assertThat(judged(REQUESTED, CONFIRMED.replace("k-1", "k-2"))).containsExactly("erasure-other-keys");
        assertThat(judged(REQUESTED, CONFIRMED, ERASED.replace("k-1", "k-2"))).containsExactly("erasure-other-keys");
        assertThat(judged(REQUESTED, CONFIRMED, ERASED.replace("COURT_ORDER", "PERSON_REQUEST")))
                .containsExactly("erasure-differs");
    }

    private static String told(String type, String more) {
        return "{'kind':'business','time':'2026-12-19T06:00:00Z','transitions':[{" + more
                + "'erasure':'e-1','ground':'COURT_ORDER','keys':['k-1'],'requestedBy':'ai','type':'tenancy-" + type
                + "'}],'v':3}";
    }

    /** Checks each record with a freshly restarted checker. */
    private static List<String> judged(String... records) {
        List<String> codes = new ArrayList<>();
        Conformance judge = new Conformance(hash -> Optional.empty());
        for (int leaf = 0; leaf < records.length; leaf++) {
            byte[] kept = judge.putBy();
            judge = new Conformance(hash -> Optional.empty());
            judge.goOn(kept);
            judge.read(leaf, records[leaf].replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                    .forEach(finding -> codes.add(finding.code()));
        }
        return codes;
    }
}
