package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.CertificationStatus.Verdict;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when certificates certify a case, and the output of offline verification. */
class CaseCertificateVerificationTest {

    private static final String ORIGIN = "log.example/main";
    private static final String ROOT = "CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=";
    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");

    private static final String MARK = "r5cFdqWsd75RngSVdcqytd3jJy_Qc47x2TKYeuUatx0";
    private static final String RECORDING = "{\"code\":\"deviation-recorded\",\"details\":{\"mark\":\"" + MARK + "\","
            + "\"of\":\"7\",\"what\":\"skipped\"},\"element\":\"Task\",\"leaf\":9,\"reason\":\"It is recorded.\",\"step\":0}";

    @TempDir
    private Path directory;

    private FileSigningKey court;
    private FileSigningKey audit;
    private CertificationPolicy policy;

    @BeforeEach
    void createKeys() {
        court = FileSigningKey.open(directory.resolve("court.p12"), "lawfulness", "court.example/lawfulness");
        audit = FileSigningKey.open(directory.resolve("audit.p12"), "lawfulness", "audit.example/lawfulness");
        policy = new CertificationPolicy(ORIGIN, Map.of("court", key(court), "audit", key(audit)), 2);
    }

    private static VerifierKey key(FileSigningKey key) {
        return new VerifierKey(key.name(), key.publicKey());
    }

    private static String json(String verdict, long size, long last) {
        String finding = "{\"code\":\"skipped\",\"details\":{},\"element\":\"Task\",\"leaf\":7,"
                + "\"reason\":\"Task was begun too early.\",\"step\":0}";
        String deviations = verdict.equals("followed") ? "" : finding;
        return json(verdict, size, last, deviations, verdict.equals("recorded") ? RECORDING : "");
    }

    private static String json(String verdict, long size, long last, String deviations, String recorded) {
        return "{\"case\":\"Jx0Q\",\"deviations\":[" + deviations
                + "],\"ended\":\"2026-11-23T08:00:00Z\",\"first\":5,\"last\":"
                + last + ",\"model\":\"hash\",\"notJudged\":[],\"origin\":\"" + ORIGIN
                + "\",\"process\":\"est\",\"recorded\":[" + recorded + "],\"root\":\"" + ROOT + "\",\"size\":" + size
                + ",\"steps\":21,\"type\":\"case-certificate\",\"v\":1,\"verdict\":\"" + verdict + "\",\"version\":3}";
    }

    private static CaseCertificateNote sign(FileSigningKey key, Instant at, String json) throws Exception {
        String text = CaseCertificateNote.text(at, json);
        byte[] signature = key.sign(text.getBytes(StandardCharsets.UTF_8));
        SignedNote note =
                new SignedNote(text, List.of(new SignedNote.Signature(key.name(), key(key).keyId(), signature)));
        return CaseCertificateNote.parse(note.render());
    }

    private CertificationStatus evaluate(long last, CaseCertificateNote... notes) {
        return policy.evaluate("Jx0Q", last, List.of(notes));
    }

    @Test
    void caseIsCertifiedFromTheLastRequiredSignature() throws Exception {
        CaseCertificateNote first = sign(court, NOON, json("followed", 10, 9));
        CaseCertificateNote second = sign(audit, NOON.plusSeconds(5), json("recorded", 11, 9));
        CertificationStatus waiting = evaluate(9, first);
        assertThat(waiting.isCertified()).isFalse();
        assertThat(waiting.missing()).containsExactly("audit");
        CertificationStatus certified = evaluate(9, first, second);
        assertThat(certified.since()).contains(NOON.plusSeconds(5));
        assertThat(certified.signatures())
                .extracting(CertificationStatus.Signature::verdict)
                .containsExactlyInAnyOrder(Verdict.FOLLOWED, Verdict.RECORDED);
    }

    @Test
    void otherCertificatesDoNotCertifyACase() throws Exception {
        CaseCertificateNote first = sign(court, NOON, json("followed", 10, 9));
        assertThat(evaluate(9, first, sign(audit, NOON, json("deviated", 10, 9)))
                        .isCertified())
                .isFalse();
        assertThat(evaluate(9, first, sign(audit, NOON, json("not-judged", 10, 9)))
                        .isCertified())
                .isFalse();
        assertThat(evaluate(9, first, first).isCertified())
                .as("one witness twice")
                .isFalse();
        assertThat(evaluate(10, first, sign(audit, NOON, json("followed", 10, 9)))
                        .isCertified())
                .as("an entry after what was judged")
                .isFalse();
        FileSigningKey unknownKey = FileSigningKey.open(directory.resolve("stranger.p12"), "lawfulness", audit.name());
        assertThat(evaluate(9, first, sign(unknownKey, NOON, json("followed", 10, 9)))
                        .isCertified())
                .isFalse();
        assertThat(policy.evaluate("other", 9, List.of(first)).signatures()).isEmpty();
        String elsewhere = json("followed", 10, 9).replace(ORIGIN, "log.example/other");
        assertThat(evaluate(9, first, sign(audit, NOON, elsewhere)).isCertified())
                .isFalse();
        // a witness that signed earlier but now reports a deviation no longer counts
        assertThat(evaluate(
                                9,
                                first,
                                sign(audit, NOON, json("followed", 10, 9)),
                                sign(audit, NOON.plusSeconds(1), json("deviated", 11, 9)))
                        .isCertified())
                .isFalse();
    }

    @Test
    void witnessThatHasChangedItsKeyCountsOnce() throws Exception {
        FileSigningKey before = FileSigningKey.open(directory.resolve("before.p12"), "lawfulness", court.name());
        Map<String, VerifierKey> checkers =
                Map.of("court", key(court), "court-before", key(before), "audit", key(audit));
        CertificationPolicy two = new CertificationPolicy(ORIGIN, checkers, 2);
        CaseCertificateNote old = sign(before, NOON, json("followed", 10, 9));
        CaseCertificateNote renewed = sign(court, NOON.plusSeconds(1), json("followed", 10, 9));
        CaseCertificateNote other = sign(audit, NOON.plusSeconds(2), json("followed", 10, 9));
        assertThat(two.evaluate("Jx0Q", 9, List.of(old, renewed)).isCertified()).isFalse();
        assertThat(two.evaluate("Jx0Q", 9, List.of(old, renewed, other)).since())
                .contains(NOON.plusSeconds(2));
        CertificationStatus byOldKey = two.evaluate("Jx0Q", 9, List.of(old, other));
        assertThat(byOldKey.isCertified()).isTrue();
        assertThat(byOldKey.missing()).isEmpty();
        CaseCertificateNote unchecked = sign(court, NOON.plusSeconds(3), json("not-judged", 10, 9));
        assertThat(two.evaluate("Jx0Q", 9, List.of(old, other, unchecked)).isCertified())
                .isFalse();
        assertThat(two.evaluate("Jx0Q", 9, List.of(old, other), List.of(renewed))
                        .isCertified())
                .as("its newer answer does not count")
                .isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> new CertificationPolicy(ORIGIN, checkers, 3));
        String three = two.text().replace("needed 2", "needed 3");
        assertThatThrownBy(() -> CertificationPolicy.parse(three))
                .hasMessageContaining(FormatError.NO_POLICY_QUORUM.name());
    }

    @Test
    void inconsistentOrIncompleteCertificateDoesNotCount() throws Exception {
        CertificationPolicy one = new CertificationPolicy(policy.origin(), policy.witnessKeys(), 1);
        String finding =
                "{\"code\":\"skipped\",\"details\":{},\"element\":\"Task\",\"leaf\":7,\"reason\":\"no\",\"step\":0}";
        String genuine = json("recorded", 10, 9, finding, RECORDING);
        assertThat(one.evaluate("Jx0Q", 9, List.of(sign(court, NOON, genuine))).isCertified())
                .isTrue();
        for (String broken : List.of(
                json("followed", 10, 9, finding, ""),
                json("followed", 10, 9).replace("\"notJudged\":[]", "\"notJudged\":[" + finding + "]"),
                genuine.replace("\"notJudged\":[]", "\"notJudged\":[" + finding + "]"),
                json("recorded", 10, 9, finding, ""),
                json("recorded", 10, 9, "", RECORDING),
                json("recorded", 10, 9, finding + "," + finding.replace(":7", ":8"), RECORDING),
                json("recorded", 10, 9, finding.replace("\"step\":0", "\"step\":1"), RECORDING),
                genuine.replace(MARK, ""),
                json("followed", 10, 8))) {
            assertThat(one.evaluate("Jx0Q", 9, List.of(sign(court, NOON, broken)))
                            .signatures())
                    .as(broken)
                    .isEmpty();
        }
    }

    /** Matching the most findings that a file can hold takes about as long as reading them. */
    @Test
    @Tag(Suite.FAULTS)
    void fileFullOfRecordingsIsDecidedAtOnce() throws Exception {
        CertificationPolicy one = new CertificationPolicy(policy.origin(), policy.witnessKeys(), 1);
        StringJoiner deviations = new StringJoiner(",");
        StringJoiner recorded = new StringJoiner(",");
        for (int i = 0; i < 60_000; i++) {
            deviations.add("{\"code\":\"skipped\",\"details\":{},\"element\":\"T" + i
                    + "\",\"leaf\":7,\"reason\":\"no\",\"step\":0}");
            recorded.add(RECORDING.replace("\"Task\"", "\"T" + (60_000 - 1 - i) + "\""));
        }
        CaseCertificateNote note =
                sign(court, NOON, json("recorded", 10, 9, deviations.toString(), recorded.toString()));
        // Guards against quadratic matching. CPU time, unlike elapsed time, does not grow while other processes run.
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        assertThat(one.evaluate("Jx0Q", 9, List.of(note)).isCertified()).isTrue();
        assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - before)).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void ambiguousCertificateIsRejected() {
        String genuine = json("deviated", 10, 9);
        for (String broken : List.of(
                genuine.replace("Task was", "Task \\ud800was"),
                genuine.replace("\"size\":10", "\"size\":10,\"size\":10"),
                genuine.replace("\"leaf\":7", "\"leaf\":7.0"))) {
            assertThatThrownBy(() -> sign(court, NOON, broken)).as(broken).isInstanceOf(MalformedTextException.class);
        }
        assertThatThrownBy(() -> sign(court, Instant.parse("+10000-01-01T00:00:00Z"), genuine))
                .isInstanceOf(MalformedTextException.class);
    }

    @Test
    void certificateForAnotherLogIsNotReportedAsAltered() throws Exception {
        String elsewhere = json("followed", 10, 9).replace(ORIGIN, "other.example/main");
        String file = CaseCertificateNote.renderFile(List.of(sign(court, NOON, elsewhere)));
        assertThat(new CaseCertificateVerifier(policy).verify(bytes(file)))
                .isEqualTo(new CaseCertificateVerifier.Outcome.UnknownSigner(court.name()));
    }

    @Test
    void policyCoversShardsWithoutMixingLogs() throws Exception {
        String east = json("followed", 10, 9).replace(ORIGIN, SiblingLogs.of(ORIGIN, "east"));
        CaseCertificateVerifier verifier = new CaseCertificateVerifier(policy);
        CaseCertificateNote first = sign(court, NOON, east);
        assertThat(verifier.verify(bytes(CaseCertificateNote.renderFile(List.of(first, sign(audit, NOON, east))))))
                .isInstanceOfSatisfying(
                        CaseCertificateVerifier.Outcome.Genuine.class,
                        genuine -> assertThat(genuine.status().isCertified()).isTrue());
        CaseCertificateNote ofMain = sign(audit, NOON, json("followed", 10, 9));
        assertThat(verifier.verify(bytes(CaseCertificateNote.renderFile(List.of(first, ofMain)))))
                .isEqualTo(new CaseCertificateVerifier.Outcome.UnknownSigner(audit.name()));
    }

    @Test
    void entryBelongsToACaseOnlyByTheFieldsACheckerReads() throws Exception {
        CaseCertificateNote note = sign(court, NOON, json("followed", 10, 9));
        assertThat(note.isAbout(bytes("{\"case\":\"Jx0Q\"}"))).isTrue();
        assertThat(note.isAbout(bytes("{\"transitions\":[{\"case\":\"a\"},{\"case\":\"Jx0Q\"}]}")))
                .isTrue();
        assertThat(note.isAbout(bytes("{\"case\":\"a\",\"transitions\":[{\"facts\":{\"case\":\"Jx0Q\"}}]}")))
                .isFalse();
        assertThat(note.isAbout(bytes("\"case\":\"Jx0Q\""))).isFalse();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The policy needs only one of two witnesses, but the other one reported a deviation. */
    @Test
    void reportedDeviationCannotBeOutvoted() throws Exception {
        CertificationPolicy one = new CertificationPolicy(policy.origin(), policy.witnessKeys(), 1);
        CaseCertificateNote first = sign(court, NOON, json("followed", 10, 9));
        assertThat(one.evaluate("Jx0Q", 9, List.of(first)).isCertified()).isTrue();
        CertificationStatus disputed =
                one.evaluate("Jx0Q", 9, List.of(first, sign(audit, NOON, json("deviated", 10, 9))));
        assertThat(disputed.isDisputed()).isTrue();
        assertThat(disputed.isCertified()).isFalse();
        assertThat(one.evaluate("Jx0Q", 9, List.of(first, sign(audit, NOON, json("not-judged", 10, 9))))
                        .isCertified())
                .isTrue();
    }

    @Test
    void policyIsReadAsItIsWritten() throws Exception {
        assertThat(CertificationPolicy.parse("# ours\n\n" + policy.text())).isEqualTo(policy);
        String text = policy.text();
        for (String broken : List.of(
                text.replace("needed 2", "needed 3"),
                text.replace("needed 2", "needed 0"),
                text.replace("needed 2", ""),
                text + "needed 1\n",
                text.replaceFirst("log .*\n", ""),
                text.replaceFirst("judge (\\S+) (\\S+)\n", "judge $1 $2\njudge again $2\n"),
                text.replace("judge ", "judges "))) {
            assertThatThrownBy(() -> CertificationPolicy.parse(broken)).isInstanceOf(MalformedTextException.class);
        }
    }

    private String verify(byte[] file, int code) throws Exception {
        Files.write(directory.resolve("case.certificate"), file);
        Files.writeString(directory.resolve("certification.policy"), policy.text());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int exit = new VerifyCommand(Locale.ENGLISH, print, print)
                .run(directory, List.of("case.certificate", "--policy", "certification.policy"));
        String output = out.toString(StandardCharsets.UTF_8);
        assertThat(exit).as(output).isEqualTo(code);
        return output;
    }

    @Test
    void thirdPartyVerifiesOffline() throws Exception {
        CaseCertificateNote first = sign(court, NOON, json("followed", 10, 9));
        CaseCertificateNote second = sign(audit, NOON.plusSeconds(5), json("followed", 10, 9));
        String file = CaseCertificateNote.renderFile(List.of(first, second));
        assertThat(verify(file.getBytes(StandardCharsets.UTF_8), 0))
                .contains(
                        "the case has been certified since 2026-11-23 20:00:05",
                        "Case Jx0Q, model est 3",
                        "court: followed");
        assertThat(verify(CaseCertificateNote.renderFile(List.of(first)).getBytes(StandardCharsets.UTF_8), 1))
                .contains("NOT CERTIFIED: 1 of the 2");
        CaseCertificateNote against = sign(audit, NOON, json("deviated", 10, 9));
        assertThat(verify(
                        CaseCertificateNote.renderFile(List.of(against, first)).getBytes(StandardCharsets.UTF_8), 1))
                .contains("NOT CERTIFIED", "audit: deviated", "deviation in entry 7: Task was begun too early.");
        assertThat(verify(CaseCertificateNote.renderFile(List.of(first, first)).getBytes(StandardCharsets.UTF_8), 1))
                .contains("ALTERED");
        FileSigningKey unknownKey =
                FileSigningKey.open(directory.resolve("stranger.p12"), "lawfulness", "nobody.example");
        CaseCertificateNote foreign = sign(unknownKey, NOON, json("followed", 10, 9));
        assertThat(verify(CaseCertificateNote.renderFile(List.of(foreign)).getBytes(StandardCharsets.UTF_8), 1))
                .contains("UNKNOWN SIGNER: nobody.example");
    }

    @Test
    void unusedKeyOptionIsRejected() throws Exception {
        String file = CaseCertificateNote.renderFile(List.of(sign(court, NOON, json("followed", 10, 9))));
        Files.writeString(directory.resolve("case.certificate"), file);
        PrintStream discard = new PrintStream(new ByteArrayOutputStream());
        assertThat(new VerifyCommand(Locale.ENGLISH, discard, discard)
                        .run(
                                directory,
                                List.of("case.certificate", "--key", key(court).text())))
                .isEqualTo(2);
        assertThat(new VerifyCommand(Locale.ENGLISH, discard, discard).run(directory, List.of("case.certificate")))
                .as("without a policy")
                .isEqualTo(2);
    }

    @Test
    @Tag(Suite.FAULTS)
    void whicheverByteIsChangedItIsRejected() throws Exception {
        byte[] file = CaseCertificateNote.renderFile(
                        List.of(sign(court, NOON, json("recorded", 10, 9)), sign(audit, NOON, json("recorded", 10, 9))))
                .getBytes(StandardCharsets.UTF_8);
        VerifyCertificateCommand command = command();
        assertThat(command.check(file, policy, ModelElementNames.NONE)).isTrue();
        for (int at = 0; at < file.length; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] changed = file.clone();
                changed[at] ^= (byte) (1 << bit);
                assertThat(command.check(changed, policy, ModelElementNames.NONE))
                        .as("byte " + at + ", bit " + bit)
                        .isFalse();
            }
            byte[] cut = new byte[at];
            System.arraycopy(file, 0, cut, 0, at);
            assertThat(command.check(cut, policy, ModelElementNames.NONE))
                    .as("cut at " + at)
                    .isFalse();
        }
    }

    private static VerifyCertificateCommand command() {
        PrintStream discard = new PrintStream(new ByteArrayOutputStream());
        return new VerifyCertificateCommand(new VerifierMessages(Locale.ENGLISH), discard, java.time.ZoneOffset.UTC);
    }
}
