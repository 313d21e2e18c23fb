package org.chancery.console.verify;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Two witnesses that certify anything, and a policy that requires both. Used for both genuine and forged certificates.
 */
final class CaseCertificatesFixture {

    static final Instant SIGNED = Instant.parse("2026-11-24T01:02:03.456Z");
    static final String MODEL = "<definitions xmlns=\"http://www.omg.org/spec/BPMN/20100524/MODEL\">"
            + "<process id=\"est\" name=\"开办企业\"><userTask id=\"register\" name=\"核准登记\"/></process></definitions>";

    /** A task completed by a user from another department while a colleague held it. */
    static final String DEVIATION =
            "{\"code\":\"other-holder\",\"details\":{\"actor\":\"c29tZWJvZHk\",\"actorOrg\":\"tax\","
                    + "\"holder\":\"aG9sZGVy\",\"holderOrg\":\"amr\"},\"element\":\"register\",\"leaf\":7,"
                    + "\"reason\":\"register was completed by c29tZWJvZHk, although it was assigned to aG9sZGVy.\",\"step\":2}";

    /** The record of that deviation by two users. */
    static final String RECORDING = "{\"code\":\"deviation-recorded\",\"details\":{\"confirmer\":\"amr AUDITOR\","
            + "\"ground\":\"The colleague was ill.\",\"mark\":\"0wE9fD2VWZ6dYcDPvXk594SmtonFkSeCJ8aVZw49VGg\",\"of\":\"7\",\"proposal\":\"8\","
            + "\"proposer\":\"amr ADMINISTRATOR\",\"what\":\"other-holder\"},\"element\":\"register\",\"leaf\":9,"
            + "\"reason\":\"The deviation of entry 7 at register (other-holder) is recorded: amr ADMINISTRATOR gave the reason,"
            + " amr AUDITOR confirmed it. Reason: The colleague was ill.\",\"step\":0}";

    final FileSigningKey court;
    final FileSigningKey audit;

    CaseCertificatesFixture(Path directory) {
        court = FileSigningKey.open(directory.resolve("court.p12"), "lawfulness", "court.example/witness/lawfulness");
        audit = FileSigningKey.open(directory.resolve("audit.p12"), "lawfulness", "audit.example/witness/lawfulness");
    }

    static String modelHash() {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(MerkleHasher.sha256(MODEL.getBytes(StandardCharsets.UTF_8)));
    }

    static VerifierKey key(FileSigningKey key) {
        return new VerifierKey(key.name(), key.publicKey());
    }

    CertificationPolicy policy() {
        Map<String, VerifierKey> witnessKeys = new LinkedHashMap<>();
        witnessKeys.put("court", key(court));
        witnessKeys.put("audit", key(audit));
        return new CertificationPolicy(CheckpointSignersFixture.ORIGIN, witnessKeys, 2);
    }

    /**
     * Returns a statement with the verdict {@code followed}, {@code recorded}, {@code deviated} or {@code not-judged}.
     */
    static String json(String verdict, long last) {
        String found = verdict.equals("followed") ? "" : DEVIATION;
        return "{\"case\":\"c-est-1\",\"deviations\":[" + (verdict.equals("not-judged") ? "" : found)
                + "],\"ended\":\"2026-11-23T08:00:00Z\",\"first\":5,\"last\":" + last + ",\"model\":\"" + modelHash()
                + "\",\"notJudged\":[" + (verdict.equals("not-judged") ? found : "") + "],\"origin\":\""
                + CheckpointSignersFixture.ORIGIN + "\",\"process\":\"est\""
                + (verdict.equals("recorded") ? ",\"recorded\":[" + RECORDING + "]" : "")
                + ",\"root\":\"CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\","
                + "\"size\":12,\"steps\":21,\"type\":\"case-certificate\",\"v\":1,\"verdict\":\"" + verdict
                + "\",\"version\":3}";
    }

    /** Returns a statement whose deviations contain deceptive text from a witness or the leader. */
    static String hostileJson(int findings, String element, String reason) {
        String all = IntStream.range(0, findings)
                .mapToObj(i -> "{\"code\":\"a-code-of-tomorrow\",\"details\":{},\"element\":\"" + element
                        + "\",\"leaf\":" + i + ",\"reason\":\"" + reason + "\",\"step\":-1}")
                .collect(Collectors.joining(","));
        return json("deviated", 9).replace(DEVIATION, all);
    }

    static String sign(FileSigningKey key, String json) {
        return sign(key, SIGNED, json);
    }

    static String sign(FileSigningKey key, Instant at, String json) {
        String text = CaseCertificateNote.text(at, json);
        byte[] signature = key.sign(text.getBytes(StandardCharsets.UTF_8));
        return new SignedNote(text, List.of(new SignedNote.Signature(key.name(), key(key).keyId(), signature)))
                .render();
    }

    static byte[] file(String... certificates) {
        return CheckpointSignersFixture.utf8(Arrays.stream(certificates).collect(Collectors.joining("\n")));
    }

    /** Returns a file in which both witnesses certify the same verdict. */
    byte[] signedByBoth(String verdict) {
        return file(sign(court, json(verdict, 9)), sign(audit, SIGNED.plusSeconds(5), json(verdict, 9)));
    }
}
