package org.chancery.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.twin.ngsi.TrialCity.reading;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.chancery.engine.Actor.Role;
import org.chancery.twin.Entity;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the leader notifies subscribers of readings, only at allowed hosts, and no loss goes unreported. */
class NotifierTest {

    private static final String METER = "urn:ngsi-ld:Meter:street";
    private static final String HOME = "urn:ngsi-ld:Meter:home";
    private static final String WATCH =
            "POST /subscriptions {id:'urn:x:s',type:'Subscription',entities:[{type:'Meter'}],";
    private static final String LOOK = "GET /subscriptions/urn:x:s";

    @TempDir
    private Path folder;

    private TrialCity city;
    private Caller operator;

    @BeforeEach
    void open() throws Exception {
        city = new TrialCity(folder.resolve("one"));
        operator = city.operator;
        city.twin.describe(List.of(
                Entity.of(Terms.METER, "street"), Entity.of(Terms.METER, "home").having(Terms.PERSONAL, true)));
    }

    @AfterEach
    void close() throws Exception {
        city.close();
    }

    private void report(TrialTwin node, long minute, double power) {
        node.append(reading(METER, Terms.POWER, minute, power, Quality.TRUSTED));
    }

    private void assertTold(String path, String expected) throws InterruptedException {
        Caller.check(city.receiver.next(path).body(), expected);
    }

    @Test
    void aSpikeIsToldWithItsWholeMessage_thoughTheMirrorHasMovedOn() throws Exception {
        operator.expect(WATCH + "q:'power>100'," + city.to("/s") + "}", "201");

        city.twin.append(
                reading(METER, Terms.POWER, 1, 999.0, Quality.IMPOSSIBLE),
                reading(METER, Terms.POWER, 2, 150.0, Quality.TRUSTED),
                reading(METER, Terms.ENERGY, 2, 10.0, Quality.TRUSTED),
                reading(METER, Terms.POWER, 3, 1.0, Quality.TRUSTED),
                reading(METER, Terms.ENERGY, 3, 11.0, Quality.TRUSTED));

        assertTold("/s", "{data:[{power:{value:150},energy:{value:10}}]}");
    }

    @Test
    void notEvenTheMomentOfAPersonalReadingOrOrderIsTold() throws Exception {
        operator.expect(WATCH + city.to("/s") + "}", "201");

        city.twin.append(
                reading(HOME, Terms.POWER, 1, 7.0, Quality.TRUSTED),
                new Order("o", "IOT-1", HOME, Terms.SWITCH, "off", Order.Stage.CONFIRMED, TrialCity.NOON, ""),
                new Order("p", "IOT-1", METER, Terms.SWITCH, "off", Order.Stage.SENT, TrialCity.NOON, ""));

        assertTold("/s", "{data:[{id:'" + METER + "',desiredSwitch:{stage:{value:'sent'}}}]}");
    }

    @Test
    void oneThatIsPausedOrExpiredIsNotTold() throws Exception {
        operator.expect(WATCH + "isActive:false,expiresAt:'2026-03-01T13:00:00Z'," + city.to("/s") + "}", "201");
        report(city.twin, 1, 1);
        operator.expect("PATCH /subscriptions/urn:x:s {isActive:true}", "204");
        report(city.twin, 2, 2);
        assertTold("/s", "{data:[{power:{value:2}}]}");

        city.clock.set(TrialCity.NOON.plusSeconds(3600));
        report(city.twin, 3, 3);
        city.settle();

        assertThat(city.receiver.at("/s")).isEmpty();
    }

    @Test
    void whoHasLostTheRoleOrTheAccountIsToldNoMore() {
        operator.expect(WATCH + city.to("/s") + "}", "201");

        city.accounts.put("song", Caller.actor("song", Role.CLERK));
        report(city.twin, 1, 1);
        operator.await(LOOK, "200 {notification:{timesFailed:1}}");
        city.accounts.clear();
        report(city.twin, 2, 2);
        operator.await(LOOK, "200 {notification:{timesFailed:2}}");

        assertThat(city.receiver.at("/s")).isEmpty();
    }

    @Test
    void onlyListedHostsAreCalled_andNoRedirectIsFollowed() {
        String listed = city.receiver.host();
        for (String uri : List.of("http://169.254.169.254/", "http://127.0.0.1:1/", "mqtt://" + listed + "@a.test/t")) {
            operator.expect(WATCH + "notification:{endpoint:{uri:'" + uri + "'}}}", "403");
        }
        operator.expect(WATCH + "notification:{endpoint:{uri:'file://" + listed + "/etc'}}}", "400");
        operator.expect(
                WATCH + "notification:{endpoint:{uri:'http://" + listed + "',receiverInfo:[{key:'Host',value:'a'}]}}}",
                "400");
        operator.expect(WATCH + city.to("/moved") + "}", "201");
        operator.expect("PATCH /subscriptions/urn:x:s {notification:{endpoint:{uri:'http://a.test/'}}}", "403");

        report(city.twin, 1, 1);

        operator.await(LOOK, "200 {notification:{timesFailed:1,lastError:'The endpoint responded with status 307.'}}");
        assertThat(city.receiver.at("/elsewhere")).isEmpty();
    }

    @Test
    void othersSeeHowASubscriptionFaresButNoSecretOfIt() {
        Caller colleague = operator.as(Caller.actor("ye", Role.CITY_OPERATOR));
        Caller administrator = operator.as(Caller.actor("gao", Role.ADMINISTRATOR));
        operator.expect(
                WATCH + "notification:{endpoint:{uri:'http://" + city.receiver.host() + "/sesame?key=sesame',"
                        + "receiverInfo:[{key:'Authorization',value:'sesame'}]}}}",
                "201");

        assertThat(operator.expect(LOOK, "200").body()).contains("sesame");
        assertThat(administrator
                        .expect(LOOK, "200 {notification:{timesSent:'-'}}")
                        .body())
                .doesNotContain("sesame");
        assertThat(colleague.expect("GET /subscriptions", "200 [{}]").body()).doesNotContain("sesame");
        colleague.expect("PATCH /subscriptions/urn:x:s {isActive:false}", "403");
        colleague.expect("DELETE /subscriptions/urn:x:s", "403");
        administrator.expect("DELETE /subscriptions/urn:x:s", "204");
    }

    @Test
    void aReceiverThatHangsHoldsUpNobody_andWhatFindsNoRoomIsCounted() throws Exception {
        operator.expect(WATCH + city.to("/slow") + "}", "201");
        List<Reading> flood = IntStream.range(1, Outbox.ROOM + 8)
                .mapToObj(minute -> reading(METER, Terms.POWER, minute, 1.0, Quality.TRUSTED))
                .toList();
        report(city.twin, 0, 0);
        city.receiver.next("/slow");

        city.twin.journal().append(flood);
        city.settle();

        operator.expect(LOOK, "200 {notification:{timesDropped:7}}");
        city.receiver.slowMayAnswer.release(10);
        assertThat(city.receiver.next("/slow").body()).contains("12:08:00Z").doesNotContain("01T12:07:00Z");
    }

    @Test
    void theNextLeaderGoesOnTellingAndCounting_andSaysThatThereWasABreak() throws Exception {
        try (TrialTwin second = city.twin.standby(folder.resolve("two"));
                Broker its = city.broker(second, List.of(city.receiver.host()))) {
            Caller there = new Caller(its, Caller.OPERATOR);
            operator.expect(WATCH + city.to("/s") + "}", "201");
            report(city.twin, 1, 1);
            assertTold("/s", "{data:[{power:{value:1}}]}");
            there.await(LOOK, "200 {notification:{timesSent:1,lastInterruption:'-'}}");
            assertThat(there.expect("DELETE /entities/" + METER, "503").headers())
                    .containsKey("Retry-After");

            second.lead();
            report(second, 2, 2);

            assertTold("/s", "{data:[{power:{value:2}}]}");
            there.await(LOOK, "200 {notification:{timesSent:2,lastInterruption:'*'}}");
            assertThat(city.receiver.at("/s")).isEmpty();
        }
    }

    @Test
    void afterARestartAHostThatIsNoLongerListedIsNotCalled() throws Exception {
        operator.expect(WATCH + city.to("/s") + "}", "201");
        city.broker.close();

        try (Broker again = city.broker(city.twin, List.of())) {
            report(city.twin, 1, 1);

            new Caller(again, Caller.OPERATOR).await(LOOK, "200 {notification:{status:'failed',timesFailed:1}}");
            assertThat(city.receiver.at("/s")).isEmpty();
        }
    }
}
