package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Feeds an ended case and then its erasure records, one at a time, to a conformance checker. */
abstract class ErasureCheckerFixture {

    static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
    static final String CITIZEN = "key-of-a-citizen";

    static List<byte[]> caseRecords;
    static List<byte[]> files;
    static String caseName;
    static String applicant;
    static Instant end;

    final List<byte[]> records = new ArrayList<>();
    LedgerConformance checker;
    List<CheckerFinding> findings;
    Instant at;

    /** Runs a case to its end, on a model with a ten-day retention period. */
    @BeforeAll
    static void runOneCase() throws Exception {
        try (ScriptedEngineFixture fixture = new ScriptedEngineFixture()) {
            String model = ProcessModelBuilder.of("licence", "", """
                    start s
                    user issue groups=amr
                    end e
                    s -> issue
                    issue -> e
                    """);
            fixture.deploy(
                    "licence.bpmn",
                    model.replace(
                            "</camunda:properties>",
                            "<camunda:property name='retentionDays' value='10'/></camunda:properties>"));
            fixture.run("licence", Map.of(), "complete issue");
            caseRecords =
                    fixture.leaves().stream().map(leaf -> leaf.publicPart()).toList();
            files = fixture.files();
        }
        ObjectNode last = (ObjectNode) JSON.readTree(caseRecords.getLast());
        caseName = last.get("case").asString();
        end = Instant.parse(last.get("time").asString());
        for (byte[] one : caseRecords.reversed()) {
            ObjectNode record = (ObjectNode) JSON.readTree(one);
            if (record.path("case").asString().equals(caseName)) {
                applicant = record.path("actor").path("key").asString();
            }
        }
        assertThat(applicant).isNotBlank();
    }

    @BeforeEach
    void setUpChecker() {
        startChecker(
                hash -> files.stream().filter(one -> hashOf(one).equals(hash)).findFirst(), caseRecords);
        at = end.plus(Duration.ofDays(11));
    }

    void startChecker(ModelFileSource texts, List<byte[]> entries) {
        checker = new LedgerConformance(texts);
        records.clear();
        findings = new ArrayList<>();
        entries.forEach(this::append);
        findings.clear();
    }

    void restartWithOpenCase() {
        startChecker(
                hash -> files.stream().filter(one -> hashOf(one).equals(hash)).findFirst(),
                caseRecords.subList(0, caseRecords.size() - 1));
        assertThat(checker.result(caseName).orElseThrow().ended()).isEmpty();
    }

    static String hashOf(byte[] text) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    void append(byte[] record) {
        records.add(record);
        findings.addAll(checker.read(records.size() - 1, record));
    }

    /** Appends a single-step record by this person in the engine's format, after applying the change. */
    void appendStep(String type, String person, Consumer<ObjectNode> change) {
        ObjectNode record = JSON.createObjectNode();
        record.put("v", 3)
                .put("id", "x")
                .put("kind", "business")
                .put("node", "n")
                .put("term", 1);
        record.put("time", at.toString()).put("case", caseName).put("private", "x");
        if (!person.isEmpty()) {
            record.putObject("actor").put("org", "privacy").put("key", person);
        }
        ObjectNode step = record.putArray("transitions").addObject();
        step.put("type", type).put("erasure", "e1").put("ground", "PERSON_REQUEST");
        step.put("requestedBy", "officer-1");
        change.accept(step);
        append(record.toString().getBytes(StandardCharsets.UTF_8));
    }

    static void putKeys(ObjectNode step, String... keys) {
        ArrayNode all = step.putArray("keys");
        List.of(keys).forEach(all::add);
    }

    void request(Consumer<ObjectNode> change) {
        appendStep("erasure-requested", "officer-1", step -> {
            step.put("role", "DATA_OFFICER").put("person", CITIZEN);
            putKeys(step, CITIZEN);
            change.accept(step);
        });
    }

    void confirm(String by, Consumer<ObjectNode> change) {
        appendStep("erasure-confirmed", by, step -> {
            step.put("role", "DATA_OFFICER").put("confirmedBy", by);
            putKeys(step, CITIZEN);
            change.accept(step);
        });
    }

    void recordErased(Consumer<ObjectNode> change) {
        appendStep("erased", "", step -> {
            step.put("confirmedBy", "officer-2");
            putKeys(step, CITIZEN);
            change.accept(step);
        });
    }

    /** Appends a confirmation made in another case, as it is recorded in the applicant's other cases. */
    void confirmFromOtherCase(Consumer<ObjectNode> change) {
        appendStep("erasure-confirmed", "", step -> {
            step.put("role", "DATA_OFFICER").put("confirmedBy", "officer-2");
            putKeys(step, applicant);
            change.accept(step);
        });
    }

    void decline(String by, Consumer<ObjectNode> change) {
        appendStep("erasure-declined", by, step -> {
            step.put("role", "DATA_OFFICER");
            change.accept(step);
        });
    }

    static Consumer<ObjectNode> unchanged() {
        return step -> {};
    }

    void assertDeviations(String... codes) {
        assertThat(findings).extracting(CheckerFinding::code).containsExactly(codes);
        assertThat(findings).allMatch(one -> one.kind() == CheckerFinding.Kind.DEVIATION);
        assertThat(findings).allMatch(one -> one.leaf() == records.size() - 1);
    }

    static void asApplicantRequest(ObjectNode step) {
        step.put("requestedBy", applicant);
        if (step.path("type").asString().equals("erasure-requested")) {
            step.put("role", "APPLICANT").put("person", applicant);
        }
        putKeys(step, applicant);
    }
}
