package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ngsi.NgsiBrokerFixture.reading;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor.Role;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the leader notifies subscribers of readings, only at allowed hosts, and no loss goes unreported. */
class SubscriptionDispatcherTest {

    private static final String METER = "urn:ngsi-ld:Meter:street";
    private static final String HOME = "urn:ngsi-ld:Meter:home";
    private static final String SUBSCRIBE =
            "POST /subscriptions {id:'urn:x:s',type:'Subscription',entities:[{type:'Meter'}],";
    private static final String GET_SUBSCRIPTION = "GET /subscriptions/urn:x:s";

    @TempDir
    private Path directory;

    private NgsiBrokerFixture city;
    private NgsiClientFixture operator;

    @BeforeEach
    void open() throws Exception {
        city = new NgsiBrokerFixture(directory.resolve("one"));
        operator = city.operator;
        city.twin.describe(List.of(
                CityEntity.of(CityVocabulary.METER, "street"),
                CityEntity.of(CityVocabulary.METER, "home").withProperty(CityVocabulary.PERSONAL, true)));
    }

    @AfterEach
    void close() throws Exception {
        city.close();
    }

    private void report(TwinFixture node, long minute, double power) {
        node.append(reading(METER, CityVocabulary.POWER, minute, power, ReadingQuality.TRUSTED));
    }

    private void assertNotified(String path, String expected) throws InterruptedException {
        NgsiClientFixture.assertMatches(city.receiver.next(path).body(), expected);
    }

    @Test
    void spikeIsReportedWithItsWholeMessageThoughTheMirrorHasMovedOn() throws Exception {
        operator.expect(SUBSCRIBE + "q:'power>100'," + city.notificationTo("/s") + "}", "201");

        city.twin.append(
                reading(METER, CityVocabulary.POWER, 1, 999.0, ReadingQuality.IMPOSSIBLE),
                reading(METER, CityVocabulary.POWER, 2, 150.0, ReadingQuality.TRUSTED),
                reading(METER, CityVocabulary.ENERGY, 2, 10.0, ReadingQuality.TRUSTED),
                reading(METER, CityVocabulary.POWER, 3, 1.0, ReadingQuality.TRUSTED),
                reading(METER, CityVocabulary.ENERGY, 3, 11.0, ReadingQuality.TRUSTED));

        assertNotified("/s", "{data:[{power:{value:150},energy:{value:10}}]}");
    }

    @Test
    void personalReadingsAndCommandsTriggerNoNotification() throws Exception {
        operator.expect(SUBSCRIBE + city.notificationTo("/s") + "}", "201");

        city.twin.append(
                reading(HOME, CityVocabulary.POWER, 1, 7.0, ReadingQuality.TRUSTED),
                new DeviceCommand(
                        "o",
                        "IOT-1",
                        HOME,
                        CityVocabulary.SWITCH,
                        "off",
                        DeviceCommand.Stage.CONFIRMED,
                        NgsiBrokerFixture.NOON,
                        ""),
                new DeviceCommand(
                        "p",
                        "IOT-1",
                        METER,
                        CityVocabulary.SWITCH,
                        "off",
                        DeviceCommand.Stage.SENT,
                        NgsiBrokerFixture.NOON,
                        ""));

        assertNotified("/s", "{data:[{id:'" + METER + "',desiredSwitch:{stage:{value:'sent'}}}]}");
    }

    @Test
    void pausedOrExpiredSubscriptionIsNotNotified() throws Exception {
        operator.expect(
                SUBSCRIBE + "isActive:false,expiresAt:'2026-03-01T13:00:00Z'," + city.notificationTo("/s") + "}",
                "201");
        report(city.twin, 1, 1);
        operator.expect("PATCH /subscriptions/urn:x:s {isActive:true}", "204");
        report(city.twin, 2, 2);
        assertNotified("/s", "{data:[{power:{value:2}}]}");

        city.clock.set(NgsiBrokerFixture.NOON.plusSeconds(3600));
        report(city.twin, 3, 3);
        city.awaitDispatched();

        assertThat(city.receiver.requestsAt("/s")).isEmpty();
    }

    @Test
    void subscriberWithoutRoleOrAccountIsNoLongerNotified() {
        operator.expect(SUBSCRIBE + city.notificationTo("/s") + "}", "201");

        city.accounts.put("song", NgsiClientFixture.actor("song", Role.CLERK));
        report(city.twin, 1, 1);
        operator.await(GET_SUBSCRIPTION, "200 {notification:{timesFailed:1}}");
        city.accounts.clear();
        report(city.twin, 2, 2);
        operator.await(GET_SUBSCRIPTION, "200 {notification:{timesFailed:2}}");

        assertThat(city.receiver.requestsAt("/s")).isEmpty();
    }

    @Test
    void onlyListedHostsAreCalledAndNoRedirectIsFollowed() {
        String listed = city.receiver.host();
        for (String uri : List.of("http://169.254.169.254/", "http://127.0.0.1:1/", "mqtt://" + listed + "@a.test/t")) {
            operator.expect(SUBSCRIBE + "notification:{endpoint:{uri:'" + uri + "'}}}", "403");
        }
        operator.expect(SUBSCRIBE + "notification:{endpoint:{uri:'file://" + listed + "/etc'}}}", "400");
        operator.expect(
                SUBSCRIBE + "notification:{endpoint:{uri:'http://" + listed
                        + "',receiverInfo:[{key:'Host',value:'a'}]}}}",
                "400");
        operator.expect(SUBSCRIBE + city.notificationTo("/moved") + "}", "201");
        operator.expect("PATCH /subscriptions/urn:x:s {notification:{endpoint:{uri:'http://a.test/'}}}", "403");

        report(city.twin, 1, 1);

        operator.await(
                GET_SUBSCRIPTION,
                "200 {notification:{timesFailed:1,lastError:'The endpoint responded with status 307.'}}");
        assertThat(city.receiver.requestsAt("/elsewhere")).isEmpty();
    }

    @Test
    void othersSeeHowASubscriptionFaresButNoSecretOfIt() {
        NgsiClientFixture colleague = operator.as(NgsiClientFixture.actor("ye", Role.CITY_OPERATOR));
        NgsiClientFixture administrator = operator.as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR));
        operator.expect(
                SUBSCRIBE + "notification:{endpoint:{uri:'http://" + city.receiver.host() + "/sesame?key=sesame',"
                        + "receiverInfo:[{key:'Authorization',value:'sesame'}]}}}",
                "201");

        assertThat(operator.expect(GET_SUBSCRIPTION, "200").body()).contains("sesame");
        assertThat(administrator
                        .expect(GET_SUBSCRIPTION, "200 {notification:{timesSent:'-'}}")
                        .body())
                .doesNotContain("sesame");
        assertThat(colleague.expect("GET /subscriptions", "200 [{}]").body()).doesNotContain("sesame");
        colleague.expect("PATCH /subscriptions/urn:x:s {isActive:false}", "403");
        colleague.expect("DELETE /subscriptions/urn:x:s", "403");
        administrator.expect("DELETE /subscriptions/urn:x:s", "204");
    }

    @Test
    void hangingReceiverBlocksNoOtherAndDropsAreCounted() throws Exception {
        operator.expect(SUBSCRIBE + city.notificationTo("/slow") + "}", "201");
        List<SensorReading> flood = IntStream.range(1, SubscriptionOutbox.CAPACITY + 8)
                .mapToObj(minute -> reading(METER, CityVocabulary.POWER, minute, 1.0, ReadingQuality.TRUSTED))
                .toList();
        report(city.twin, 0, 0);
        city.receiver.next("/slow");

        city.twin.journal().append(flood);
        city.awaitDispatched();

        operator.expect(GET_SUBSCRIPTION, "200 {notification:{timesDropped:7}}");
        city.receiver.slowResponsePermits.release(10);
        assertThat(city.receiver.next("/slow").body()).contains("12:08:00Z").doesNotContain("01T12:07:00Z");
    }

    @Test
    void newLeaderResumesNotificationsAndReportsTheGap() throws Exception {
        try (TwinFixture second = city.twin.standby(directory.resolve("two"));
                NgsiContextBroker secondBroker = city.broker(second, List.of(city.receiver.host()))) {
            NgsiClientFixture secondClient = new NgsiClientFixture(secondBroker, NgsiClientFixture.OPERATOR);
            operator.expect(SUBSCRIBE + city.notificationTo("/s") + "}", "201");
            report(city.twin, 1, 1);
            assertNotified("/s", "{data:[{power:{value:1}}]}");
            secondClient.await(GET_SUBSCRIPTION, "200 {notification:{timesSent:1,lastInterruption:'-'}}");
            assertThat(secondClient.expect("DELETE /entities/" + METER, "503").headers())
                    .containsKey("Retry-After");

            second.becomeLeader();
            report(second, 2, 2);

            assertNotified("/s", "{data:[{power:{value:2}}]}");
            secondClient.await(GET_SUBSCRIPTION, "200 {notification:{timesSent:2,lastInterruption:'*'}}");
            assertThat(city.receiver.requestsAt("/s")).isEmpty();
        }
    }

    @Test
    void afterARestartAHostThatIsNoLongerListedIsNotCalled() throws Exception {
        operator.expect(SUBSCRIBE + city.notificationTo("/s") + "}", "201");
        city.broker.close();

        try (NgsiContextBroker again = city.broker(city.twin, List.of())) {
            report(city.twin, 1, 1);

            new NgsiClientFixture(again, NgsiClientFixture.OPERATOR)
                    .await(GET_SUBSCRIPTION, "200 {notification:{status:'failed',timesFailed:1}}");
            assertThat(city.receiver.requestsAt("/s")).isEmpty();
        }
    }
}
