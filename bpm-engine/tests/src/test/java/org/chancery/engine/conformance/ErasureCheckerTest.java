package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests forged erasure records: the approvers, the destroyed keys and the overridden holds. */
class ErasureCheckerTest extends ErasureCheckerFixture {
    @Test
    void twoOfficersAndTheKeysThatWereRequestedAreConformant() {
        request(unchanged());
        confirm("officer-2", unchanged());
        recordErased(unchanged());
        recordErased(unchanged()); // a voter that was offline
        assertThat(findings).isEmpty();
        assertThat(checker.result(caseName).orElseThrow().verdict()).isEqualTo(CaseConformance.Verdict.CONFORMANT);
    }

    @Test
    void applicantsRequestAndOneOfficerAreConformant() {
        appendStep("erasure-requested", applicant, ErasureCheckerFixture::asApplicantRequest);
        confirm("officer-2", ErasureCheckerFixture::asApplicantRequest);
        recordErased(ErasureCheckerFixture::asApplicantRequest);
        assertThat(findings).isEmpty();
    }

    /** The applicant's other cases record the decision without its request, and only for the applicant's key. */
    @Test
    void decisionOfAnotherCaseReachesTheApplicantsKeyAlone() {
        confirmFromOtherCase(unchanged());
        assertThat(findings).isEmpty();
        appendStep("erasure-confirmed", "", step -> {
            step.put("erasure", "e2").put("confirmedBy", "officer-2");
            putKeys(step, CITIZEN);
        });
        assertDeviations("erasure-unrequested");
        findings.clear();
        appendStep("erasure-confirmed", "", step -> {
            step.put("erasure", "e3").put("confirmedBy", "officer-1");
            putKeys(step, applicant);
        });
        assertDeviations("erasure-same-person");
    }

    /** Covers the rules for the requester. */
    @ParameterizedTest
    @CsvSource({
        "role,        CLERK,     erasure-role",
        "requestedBy, somebody,  erasure-other-name",
        "requestedBy, '',        erasure-nobody",
        "role,        APPLICANT, erasure-not-own"
    })
    void invalidRequestsAreReported(String member, String value, String code) {
        request(step -> step.put(member, value));
        assertDeviations(code);
    }

    @Test
    void applicantCannotEraseOthersOrOverrideHolds() {
        appendStep("erasure-requested", applicant, step -> {
            asApplicantRequest(step);
            step.put("role", "DATA_OFFICER").put("person", CITIZEN);
        });
        assertDeviations("erasure-own-case");
        findings.clear();
        appendStep("erasure-requested", applicant, step -> {
            asApplicantRequest(step);
            step.put("erasure", "e2").putArray("despite").add("OPEN_CASE");
        });
        assertDeviations("erasure-despite");
        findings.clear();
        request(step -> step.put("erasure", "e3"));
        confirm(applicant, step -> step.put("erasure", "e3"));
        assertDeviations("erasure-own-case");
    }

    /** Covers the rules for the confirmer. */
    @ParameterizedTest
    @CsvSource({
        "officer-1, confirmedBy, officer-1,       erasure-same-person",
        "clerk,     confirmedBy, officer-2,       erasure-other-name",
        "clerk,     role,        CLERK,           erasure-role",
        "officer-2, ground,      COURT_ORDER,     erasure-differs",
        "officer-2, requestedBy, officer-3,       erasure-differs"
    })
    void invalidConfirmationsAreReported(String by, String member, String value, String code) {
        request(unchanged());
        confirm(by, step -> step.put(member, value));
        assertDeviations(code);
    }

    @Test
    void unrequestedErasureIsReported() {
        confirm("officer-2", unchanged());
        assertDeviations("erasure-unrequested");
        findings.clear();
        appendStep("erasure-declined", "officer-2", step -> step.put("erasure", "e2"));
        assertDeviations("erasure-unrequested");
        findings.clear();
        recordErased(step -> step.put("erasure", "e3"));
        assertDeviations("erasure-unconfirmed");
    }

    @Test
    void secondDecisionIsReported() {
        request(unchanged());
        decline("officer-2", unchanged());
        assertThat(findings).isEmpty();
        confirm("officer-2", unchanged());
        assertDeviations("erasure-again");
    }

    @Test
    void onlyTheKeysThatWereRequestedAreDestroyed() {
        request(unchanged());
        confirm("officer-2", step -> putKeys(step, CITIZEN, "key-of-another"));
        assertDeviations("erasure-other-keys");
        findings.clear();
        request(step -> step.put("erasure", "e2"));
        confirm("officer-2", step -> putKeys(step.put("erasure", "e2"), "key-of-another"));
        assertDeviations("erasure-other-keys");
        findings.clear();
        request(step -> step.put("erasure", "e3"));
        confirm("officer-2", step -> step.put("erasure", "e3"));
        recordErased(step -> putKeys(step.put("erasure", "e3"), CITIZEN, "key-of-another"));
        assertDeviations("erasure-other-keys");
        findings.clear();
        recordErased(step -> step.put("erasure", "e3").put("confirmedBy", "officer-3"));
        assertDeviations("erasure-differs");
    }

    /** Removed list entries are erased with any person in the list. They may change until the decision. */
    @Test
    void placesThatWereEmptiedMeanwhileGoWithIt() {
        request(unchanged());
        appendStep(
                "entered",
                "officer-1",
                step -> step.putObject("set").put("holders[0]", "x").put("plans", "y"));
        confirm("officer-2", step -> putKeys(step, CITIZEN, "key-of-an-emptied-place"));
        assertThat(findings).isEmpty();
        request(step -> putKeys(step.put("erasure", "e2"), CITIZEN, "key-of-an-emptied-place"));
        appendStep("entered", "officer-1", step -> step.putObject("set").put("holders[0]", "z"));
        confirm("officer-2", step -> step.put("erasure", "e2"));
        assertThat(findings).as("the place is taken again").isEmpty();
    }

    @Test
    void fieldsOutsideListsEmptyNoPosition() {
        request(unchanged());
        appendStep("entered", "officer-1", step -> step.putObject("set").put("plans", "y"));
        confirm("officer-2", step -> putKeys(step, CITIZEN, "key-of-another"));
        assertDeviations("erasure-other-keys");
    }

    @Test
    void applicantsKeyIsNotErasedWithAnotherPerson() {
        request(unchanged());
        appendStep("entered", "officer-1", step -> step.putObject("set").put("holders[0]", "x"));
        confirm("officer-2", step -> putKeys(step, CITIZEN, applicant));
        assertDeviations("erasure-other-keys");
        findings.clear();
        request(step -> putKeys(step.put("erasure", "e2"), CITIZEN, applicant));
        assertDeviations("erasure-other-keys");
        findings.clear();
        request(step -> putKeys(step.put("erasure", "e3"), "key-of-another"));
        assertDeviations("erasure-other-keys");
    }

    @Test
    void noKeyThatWasRequestedIsLeftOut() {
        request(step -> putKeys(step, CITIZEN, "key-of-an-emptied-place"));
        confirm("officer-2", unchanged());
        assertDeviations("erasure-other-keys");
    }

    /** The checker cannot see the other case from here, so this case's holds apply. */
    @Test
    void decisionOfAnotherCaseIsAnOfficersAndSetsAsideWhatHoldsHere() {
        confirmFromOtherCase(step -> step.put("role", "CLERK"));
        assertDeviations("erasure-role");
        findings.clear();
        confirmFromOtherCase(step -> step.put("erasure", "e2").remove("role"));
        assertThat(findings).extracting(CheckerFinding::code).containsExactly("erasure-unstated");
        findings.clear();
        at = end.plus(Duration.ofDays(9));
        confirmFromOtherCase(step -> step.put("erasure", "e3"));
        assertDeviations("erasure-held");
        findings.clear();
        confirmFromOtherCase(
                step -> step.put("erasure", "e4").putArray("despite").add("RETENTION"));
        confirmFromOtherCase(
                step -> step.put("erasure", "e5").putArray("despite").add("OPEN_CASE")); // the case has since ended
        assertThat(findings).isEmpty();
        restartWithOpenCase();
        confirmFromOtherCase(unchanged());
        assertDeviations("erasure-held");
    }

    @Test
    void onlyAnOfficerOrTheRequesterMayDecline() {
        for (String id : List.of("e1", "e2", "e3", "e4", "e5", "e6")) {
            request(step -> step.put("erasure", id));
        }
        decline("officer-1", unchanged());
        decline("officer-2", step -> step.put("erasure", "e2"));
        assertThat(findings).isEmpty();
        decline("clerk", step -> step.put("erasure", "e3").put("role", "CLERK"));
        assertDeviations("erasure-role");
        findings.clear();
        decline(applicant, step -> step.put("erasure", "e4"));
        assertDeviations("erasure-own-case");
        findings.clear();
        decline("", step -> step.put("erasure", "e5"));
        assertDeviations("erasure-nobody");
        findings.clear();
        decline("officer-2", step -> step.put("erasure", "e6").remove("role"));
        assertThat(findings).extracting(CheckerFinding::code).containsExactly("erasure-unstated");
        findings.clear();
        appendStep("erasure-requested", applicant, step -> asApplicantRequest(step.put("erasure", "e7")));
        decline(applicant, step -> {
            asApplicantRequest(step.put("erasure", "e7"));
            step.put("role", "APPLICANT");
        });
        assertThat(findings).isEmpty();
    }

    @Test
    void recordOfNoVersionIsNotChecked() {
        append("{\"v\":null}".getBytes(StandardCharsets.UTF_8));
        assertThat(findings).extracting(CheckerFinding::code).containsExactly("unreadable");
    }

    /** A record that predates these fields, or hides them, is neither conformant nor a deviation. */
    @Test
    void missingDetailsAreNotChecked() {
        request(step -> step.remove(Set.of("role", "person", "keys")));
        confirm("officer-2", unchanged());
        assertThat(findings).extracting(CheckerFinding::code).containsExactly("erasure-unstated", "erasure-unstated");
        assertThat(findings).allMatch(one -> one.kind() == CheckerFinding.Kind.NOT_JUDGED);
    }

    @Test
    void checkerThatMissedTheCaseReportsNoDeviation() {
        startChecker(hash -> Optional.empty(), caseRecords);
        confirm("officer-2", unchanged());
        recordErased(unchanged());
        assertThat(findings).extracting(CheckerFinding::code).containsOnly("erasure-unseen");
        assertThat(findings).allMatch(one -> one.kind() == CheckerFinding.Kind.NOT_JUDGED);
    }
}
