package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests omissions in waiting cases: a fired timer is not overdue, and an expired clock no longer counts. */
class OmissionCheckerTest {

    private static ScriptedEngineFixture fixture;

    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy("reminded.bpmn", ProcessModelBuilder.of("reminded", "", """
                start s
                user a
                boundary once on=a non timer=PT0S
                boundary often on=a non cycle=R/PT8H
                end e
                end e1
                end e2
                s -> a
                a -> e
                once -> e1
                often -> e2
                """));
        fixture.deploy("twofold.bpmn", ProcessModelBuilder.of("twofold", "", """
                start s
                user a multi=2
                boundary t on=a non timer=PT0S
                end e
                end e1
                s -> a
                a -> e
                t -> e1
                """));
        fixture.deploy("idle.bpmn", ProcessModelBuilder.of("idle", "", """
                start s
                user a
                end e
                s -> a
                a -> e
                """));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    /** @return the code and element of each omission after the given time has passed */
    private static List<String> omissions(List<Leaf> before, RecordForger made, Duration later) throws IOException {
        List<byte[]> records = new ArrayList<>(made.toBytes());
        records.add(RecordForger.atTime(
                before.getFirst().publicPart(), Instant.now().plus(later)));
        return BpmnConstructConformanceTest.checkLastCase(fixture, before, records).omissions().stream()
                .map(omission -> (omission.code() + " " + omission.element()).strip())
                .toList();
    }

    @Test
    void timerThatHasFiredAndStopsNothingIsNotMissed() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger fired = new RecordForger(fixture.run("reminded", Map.of(), "timer once"));
        assertThat(omissions(before, fired, Duration.ofHours(2))).isEmpty();
        assertThat(omissions(before, fired, Duration.ofHours(9))).containsExactly("overdue often");

        before = fixture.leaves();
        RecordForger several = new RecordForger(fixture.run("twofold", Map.of(), "timer t"));
        assertThat(omissions(before, several, Duration.ofHours(2)))
                .as("it will not fire again, for none of them")
                .containsExactly("no-clock");
    }

    @Test
    void recordedDeadlineCountsAsAClockUntilItPasses() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger forger = new RecordForger(fixture.run("idle", Map.of()));
        ObjectNode deadlines =
                forger.records().getLast().withArray("transitions").addObject();
        deadlines.put("type", "deadlines");
        deadlines
                .putObject("facts")
                .put("promised", Instant.now().plus(Duration.ofHours(8)).toString())
                .put("statutory", Instant.now().plus(Duration.ofHours(24)).toString());
        assertThat(omissions(before, forger, Duration.ofHours(23))).isEmpty();
        assertThat(omissions(before, forger, Duration.ofHours(25))).containsExactly("no-clock");
    }
}
