package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which members' responses a joining node trusts. */
class AdmissionsTest {

    private static final Map<String, byte[]> TRUE = files("[\"admin\"]");
    private static final Map<String, byte[]> FORGED = files("[\"admin\",\"mallory\"]");

    private static Map<String, byte[]> files(String accounts) {
        return Map.of("accounts.json", accounts.getBytes(StandardCharsets.UTF_8), "cluster", new byte[] {1});
    }

    private static Admissions given(Map<String, Map<String, byte[]>> answers) {
        return new Admissions(answers, Admission::decides);
    }

    @Test
    void oneMemberAloneNamesNoAdministrator() {
        assertThat(given(Map.of("voter-1", FORGED)).agreed(3)).isEmpty();
        assertThat(given(Map.of("voter-1", FORGED, "voter-2", TRUE)).agreed(3)).isEmpty();
        Admissions most = given(Map.of("voter-1", FORGED, "voter-2", TRUE, "voter-3", files("[\"admin\"]")));
        assertThat(most.agreed(3).orElseThrow().get("accounts.json")).isEqualTo(TRUE.get("accounts.json"));
        assertThat(most.differing()).isEqualTo("accounts.json (voter-1 / voter-2, voter-3)");
    }

    @Test
    void whatOnlyOneHasDiffersToo() {
        Map<String, byte[]> more = new TreeMap<>(TRUE);
        more.put("sealing.policy", new byte[] {1});
        Admissions given = given(Map.of("voter-1", more, "voter-2", TRUE));
        assertThat(given.agreed(2)).isEmpty();
        assertThat(given.differing()).isEqualTo("sealing.policy (voter-1 / voter-2)");
    }

    @Test
    void noOtherFileComesOnOneMembersWordEither() {
        Map<String, byte[]> more = new TreeMap<>(TRUE);
        more.put("node.token", new byte[] {1});
        more.put("voter-4/keys/next.p12", new byte[] {1});
        Map<String, Map<String, byte[]>> answers =
                new TreeMap<>(Map.of("voter-1", more, "voter-2", files("[\"admin\"]")));
        assertThat(given(answers).agreed(2).orElseThrow()).containsOnlyKeys("accounts.json", "cluster");
    }

    @Test
    void oneMemberAloneNamesNoKeyOfTheLog() {
        Map<String, byte[]> forged = Map.of("log.vkey", new byte[] {1});
        Map<String, byte[]> genuine = Map.of("log.vkey", new byte[] {2});
        assertThat(given(Map.of("voter-1", forged, "voter-2", genuine)).agreed(3))
                .isEmpty();
    }

    @Test
    void ofTwoNodesTheOnlyOtherOneIsBelievedByOneThatRenewsItsKey() {
        assertThat(given(Map.of("voter-1", TRUE)).agreed(1).orElseThrow()).containsAllEntriesOf(TRUE);
        assertThat(given(Map.of()).agreed(1)).isEmpty();
    }
}
