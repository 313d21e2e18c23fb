package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Devices.Credential;
import org.chancery.engine.Devices.Device;
import org.chancery.engine.casework.BareEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the device registry on a gated node. */
@EachDatabase
class DevicesTest {

    private static final Actor OPERATOR = BareEngine.person("p-city", "city", Role.CITY_OPERATOR, "city");

    private static LicenceNode node;
    private static Engine engine;

    @BeforeAll
    static void begin(@TempDir Path folder) {
        node = new LicenceNode(folder);
        engine = node.start();
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @Test
    void thousandsAreEnrolledInFewRecordsAndTheirKeysOutliveTheDatabase() throws Exception {
        List<String> ids = IntStream.rangeClosed(0, Devices.MOST_AT_ONCE)
                .mapToObj(number -> "urn:ngsi-ld:Lamp:" + number)
                .toList();
        Map<String, String> keys = devices().issue(ADMIN, ids, "");
        assertThat(keys.values()).hasSameSizeAs(ids).doesNotHaveDuplicates().allMatch(key -> key.length() == 64);
        assertThat(publicRecords())
                .contains("devices-enrolled", "\"count\":2500")
                .doesNotContain("Lamp", keys.get(ids.getFirst()));

        engine.close();
        node.loseDatabase();
        engine = node.start();

        assertThat(keyOf(ids.getFirst())).contains(keys.get(ids.getFirst()));
        assertThat(devices().count(AUDITOR, "LAMP:249")).isEqualTo(11);
        assertThat(devices().search(OPERATOR, "lamp:249", 1, 2))
                .extracting(Device::id)
                .containsExactly("urn:ngsi-ld:Lamp:2490", "urn:ngsi-ld:Lamp:2491");
        assertThat(devices().count(AUDITOR, "%")).isZero();
    }

    @Test
    void aNewKeyEndsTheOldOneAndARevocationEndsBoth() {
        devices().enrol(ADMIN, "ticket", List.of("meter"), "");
        String first = devices().keys(ADMIN, "ticket").get("meter");
        devices().enrol(ADMIN, "ticket", List.of("meter"), "");
        assertThat(keyOf("meter").orElseThrow()).isNotEqualTo(first);
        long seen = devices().credentials(ControlRoom.TWIN, 0).stream()
                .mapToLong(Credential::change)
                .max()
                .orElseThrow();

        devices().revoke(OPERATOR, List.of("meter"));

        assertThat(devices().keys(ADMIN, "ticket")).isEmpty();
        assertThat(devices().credentials(ControlRoom.TWIN, seen))
                .extracting(
                        Credential::key,
                        each -> each.device().by(),
                        each -> each.device().keys())
                .containsExactly(tuple(Optional.empty(), OPERATOR.personId(), 2));
        assertThat(publicRecords()).contains("devices-revoked", "\"renewed\":1");
    }

    @Test
    void nobodyIsShownAKeyWhoDidNotIssueIt() {
        devices().enrol(ADMIN, "own", List.of("sign"), "");
        assertThat(devices().keys(BareEngine.person("p-other", "it", Role.ADMINISTRATOR), "own"))
                .isEmpty();
        refused("devices.keys-shown-once", () -> devices().credentials(ADMIN, 0));
        refused("devices.keys-shown-once", () -> devices().credentials(OPERATOR, 0));
    }

    @Test
    void whatIsRefusedChangesNothing() {
        refused("devices.administrators-only", () -> devices().issue(OPERATOR, List.of("x1"), ""));
        refused("devices.revokers-only", () -> devices().revoke(AUDITOR, List.of("x1")));
        refused("devices.keepers-only", () -> devices().search(ANALYST, "", 0, 10));
        refused("devices.no-id", () -> devices().issue(ADMIN, List.of("x1", "a/#"), ""));
        refused("devices.no-gateway", () -> devices().issue(ADMIN, List.of("x1"), "nowhere"));
        refused("not-found", () -> devices().revoke(ADMIN, List.of("x1")));
        assertThat(devices().find(ADMIN, "x1")).isEmpty();
    }

    private static Devices devices() {
        return engine.controlRoom().devices();
    }

    private static Optional<String> keyOf(String id) {
        return devices().credentials(ControlRoom.TWIN, 0).stream()
                .filter(each -> each.device().id().equals(id))
                .findFirst()
                .flatMap(Credential::key);
    }

    private static String publicRecords() {
        return LongStream.range(0, engine.ledger().head().size())
                .mapToObj(leaf -> new String(engine.ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8))
                .reduce("", String::concat);
    }

    private static void refused(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
