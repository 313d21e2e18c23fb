package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

/** Lists what the shipped packs publish for ever, so that no addition goes unreviewed (I12). */
class ShippedPublicationsTest {

    private static final Actor ANALYST = new Actor("p-analyst", "amr", Set.of(Actor.Role.ANALYST), Set.of());

    @Test
    void onlyTheReviewedProcessesAndDisclosuresArePublic() {
        Clock clock = Clock.systemUTC();
        LegalClock legal = LegalClock.china();
        try (Engine engine = TestEngines.startInMemory(
                clock,
                ShippedPacks.available().stream()
                        .map(pack -> ShippedPacks.bundle(pack, legal))
                        .toList(),
                StandardFieldChecks.all(clock, legal))) {

            List<Finding> publications = ShippedPacks.available().stream()
                    .flatMap(pack ->
                            engine.service(ModelCheckService.class).check(ANALYST, pack).publications().stream())
                    .toList();

            assertThat(describe(publications, "publication.process"))
                    .containsExactlyInAnyOrder(
                            "budget-payment",
                            "budget-publication",
                            "cte",
                            "ctt",
                            "e-voting",
                            "policy-publication",
                            "public-tender");
            assertThat(publications)
                    .filteredOn(finding -> finding.code().equals("publication.attachments"))
                    .extracting(Finding::details)
                    .containsExactlyInAnyOrder(
                            Map.of("name", "policies", "fields", "fileHash"),
                            Map.of("name", "policy-consultations", "fields", "fileHash"),
                            Map.of("name", "tenders", "fields", "documentsHash"));
            assertThat(describe(publications, "disclosure.declared"))
                    .containsExactlyInAnyOrder(
                            "public-tender.bpmn: bidCount from tender-tallies",
                            "public-tender.bpmn: pendingBids from tender-tallies",
                            "public-tender.bpmn: leadingBid from tender-tallies",
                            "public-tender.bpmn: leadingBidder from tender-tallies",
                            "public-tender.bpmn: leadingPrice from tender-tallies",
                            "public-tender.bpmn: leadingScore from tender-tallies");
        }
    }

    private static List<String> describe(List<Finding> findings, String code) {
        return findings.stream()
                .filter(finding -> finding.code().equals(code))
                .map(finding -> finding.details().containsKey("sources")
                        ? "%s: %s from %s"
                                .formatted(
                                        finding.resource(),
                                        finding.details().get("name"),
                                        finding.details().get("sources"))
                        : finding.element())
                .distinct()
                .toList();
    }
}
