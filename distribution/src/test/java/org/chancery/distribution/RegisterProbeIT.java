package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A stranger applies with the keys of entries in different states. Their case pages, histories and receipts must look
 * the same. Scenarios cannot show this, because they see every variable.
 */
@Tag(Suite.FAULTS)
class RegisterProbeIT {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);

    private static final Actor OWNER = ScenarioActors.APPLICANT.withSecondFactorAt(Instant.MAX);
    private static final Actor STRANGER = TestActors.OTHER_APPLICANT.withSecondFactorAt(Instant.MAX);
    private static final Actor REGISTRAR = ScenarioActors.named("land");
    private static final String OWNER_ID = "650102199003074516";
    private static final String STRANGER_ID = "110101199003070011";
    private static final String STRANGER_CODE = "91440300MA5EX0316R";

    private static final String HELD_UNIT = "650102001001GB00900W00000000";
    private static final String FREE_UNIT = "500103001001GB00700F00010003";
    private static final String UNKNOWN_UNIT = "650102001001GB00999W00000000";
    private static final List<String> UNITS = List.of(FREE_UNIT, HELD_UNIT, UNKNOWN_UNIT);
    private static final List<String> FUND_ACCOUNTS = List.of("500100000001", "500100000002", "500100000099");

    /** Salts, commitments, pseudonyms and ids. */
    private static final Pattern RANDOM = Pattern.compile(
            "(?<![\\w+/-])([\\w+/]{22}==|(c_)?[\\w-]{22}|[\\w-]{43})(?![\\w-])|\"instance\":\"[^\"]*\"");

    @AutoClose
    private static final EngineNode NODE = startDemo();

    /**
     * @param form the application without its key
     * @param identityCheck what a registrar enters after checking only who the applicant is; empty if none does
     */
    private record Probe(
            String service,
            String keyField,
            List<String> keys,
            Map<String, ?> form,
            Map<String, Object> identityCheck) {

        @Override
        public String toString() {
            return service + " by " + keyField;
        }
    }

    static Stream<Probe> probes() {
        Map<String, Object> accept = Map.of("examination", "accept");
        String person = "applicantName=何示例 applicantId=" + STRANGER_ID;
        String claim = "claimKind=withdrawal useOfMoney=buy amount=60000 authorisation=given memberName=何示例 citizenId="
                + STRANGER_ID;
        return Stream.of(
                new Probe(
                        "land-registration",
                        "unitNumber",
                        UNITS,
                        form(person + " location=示范路88号 area=120 landUse=residential rightType=construction"
                                + " termEnds=2090-06-30 ownership=sole"),
                        Map.of()),
                new Probe("land-mortgage", "unitNumber", UNITS, mortgage(STRANGER_ID), accept),
                new Probe(
                        "land-correction",
                        "unitNumber",
                        UNITS,
                        form(person + " correctedItem=area correctedArea=125 explanation=面积有误"),
                        accept),
                new Probe(
                        "land-enquiry",
                        "unitNumber",
                        UNITS,
                        form(person + " purpose=查询"),
                        Map.of("examination", "accept", "evidence", "none", "purposeFits", true)),
                new Probe(
                        "property-transfer",
                        "unitNumber",
                        UNITS,
                        form("price=1280000 handoverDays=30 sellerAccount=6200000000000002 sellerBank=999100000002"
                                + " coOwned=no rented=no sellerName=何示例 sellerId=" + STRANGER_ID),
                        Map.of("identification", "accept")),
                new Probe("provident-fund", "unitNumber", UNITS, form(claim + " fundAccount=500100000001"), Map.of()),
                new Probe(
                        "provident-fund",
                        "fundAccount",
                        FUND_ACCOUNTS,
                        form(claim + " unitNumber=" + FREE_UNIT),
                        Map.of()),
                new Probe(
                        "fund-account",
                        "fundAccount",
                        FUND_ACCOUNTS,
                        form("newAccount=6217000000000008 newBank=999100000008 citizenId=" + STRANGER_ID),
                        Map.of()),
                new Probe(
                        "tax-audit",
                        "creditCode",
                        List.of("91320100MA1X4B6C7U", "91510600MA62QTW399", "91440300MA5G7HKP74"),
                        form("period=2026-10 declaredSales=4210000 filerId=" + STRANGER_ID),
                        Map.of()),
                new Probe(
                        "fund-review",
                        "reviewedProject",
                        List.of("CY-2025-0100", "CY-2025-0101", "CY-2025-0999"),
                        form("contactName=何示例 report=已投产 creditCode=" + STRANGER_CODE),
                        Map.of()));
    }

    @BeforeAll
    static void holdAUnit() {
        TestActors.verify(NODE, OWNER, "何示例", OWNER_ID);
        TestActors.verify(NODE, STRANGER, "何示例", STRANGER_ID);
        String number = start(OWNER, "land-mortgage", mortgage(OWNER_ID), "unitNumber", HELD_UNIT);
        complete(number, Map.of("examination", "accept"));
        assertThat(NODE.cases().view(OWNER, number).tokens()).containsExactly("approve");
    }

    @ParameterizedTest
    @MethodSource("probes")
    void strangerSeesTheSameWhateverTheEntrysState(Probe probe) {
        List<String> first = observe(probe, probe.keys().getFirst());

        for (String key : probe.keys().subList(1, probe.keys().size())) {
            assertThat(observe(probe, key)).as(key).containsExactlyElementsOf(first);
        }
    }

    /** Applies, and returns what the stranger can read, without the key and whatever differs between any two cases. */
    private static List<String> observe(Probe probe, String key) {
        Actor stranger = probe.service().equals("fund-review")
                ? new Actor(Principal.companyId(STRANGER_CODE), Actor.PUBLIC, STRANGER.roles(), Set.of())
                : STRANGER;
        String number = start(stranger, probe.service(), probe.form(), probe.keyField(), key);
        if (!probe.identityCheck().isEmpty()) {
            complete(number, probe.identityCheck());
        }
        CaseService cases = NODE.cases();
        CaseService.View view = cases.view(stranger, number);
        List<CaseService.Step> history = cases.auditTrail(stranger, number);
        List<Object> seen = new ArrayList<>(List.of(view.summary().status(), view.tokens(), view.passed()));
        seen.addAll(view.fields());
        history.forEach(step -> seen.add(List.of(step.transition(), step.element(), step.details())));
        history.stream().map(CaseService.Step::leaf).distinct().forEach(leaf -> {
            seen.addAll(cases.reevaluateDecisions(stranger, number, leaf));
            seen.addAll(maskRandomParts(cases.receipt(stranger, number, leaf).text()));
        });
        cases.withdraw(stranger, number); // or its holds would change the next probe
        return seen.stream()
                .map(item -> item.toString().replace(key, "KEY").replace(number, "CASE"))
                .toList();
    }

    /** Keeps one line for each withheld event, because their number could tell the states apart too. */
    private static List<String> maskRandomParts(String receipt) {
        String withoutProof = receipt.substring(0, receipt.indexOf("c2sp.org/tlog-proof"));
        return RANDOM.matcher(withoutProof).replaceAll("*").lines().toList();
    }

    private static String start(Actor applicant, String service, Map<String, ?> form, String keyField, String key) {
        Map<String, Object> values = new HashMap<>(form);
        values.put(keyField, key);
        return NODE.cases().start(applicant, service, values, UUID.randomUUID().toString());
    }

    private static void complete(String number, Map<String, Object> values) {
        String task = NODE.tasks().inbox(REGISTRAR, number).getFirst().id();
        NODE.tasks().complete(REGISTRAR, task, values);
    }

    private static Map<String, String> mortgage(String applicantId) {
        return form("mortgageAction=register mortgagee=示例银行 securedAmount=800000 applicantName=何示例 applicantId="
                + applicantId);
    }

    /** @param pairs {@code field=value}, separated by spaces */
    private static Map<String, String> form(String pairs) {
        return Stream.of(pairs.split(" "))
                .map(pair -> pair.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static EngineNode startDemo() {
        LegalClock legal = LegalClock.china();
        List<ServiceBundle> services = ShippedPacks.available().stream()
                .map(pack -> ShippedPacks.withDemoData(ShippedPacks.bundle(pack, legal)))
                .toList();
        return TestEngines.start(new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                CLOCK,
                services,
                StandardFieldChecks.all(CLOCK, legal),
                false));
    }
}
