package org.chancery.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.http.Cookie;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Use;
import org.chancery.engine.Logins.Way;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.authentication.session.SessionAuthenticationException;

/** Tests the ways a login ends, and that it ends on every node. */
class EndedLoginsTest extends AtTwoNodes {

    @Test
    void itLastsAsLongAsASessionWouldAndOnlyThePersonsOwnActsRenewIt() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        MockHttpSession session = new MockHttpSession();
        Cookie first = signedIn(node, liu, session);
        signIn(liu);
        assertThat(ticket(ask(node, "POST", "uidl", session, first))).isNull(); // renewed at most once a minute
        now = now.plus(Duration.ofMinutes(20));
        assertThat(ticket(ask(node, "POST", "heartbeat", session, first))).isNull();
        assertThat(ticket(ask(node, "GET", "push", session, first))).isNull();
        Cookie second = ticket(ask(node, "POST", "uidl", session, first));

        now = now.plus(Duration.ofMinutes(11));
        assertThat(whoIsIn(node, first)).isEmpty();
        assertThat(whoIsIn(node, second)).contains("liu");
        now = now.plus(LIFETIME);
        assertThat(whoIsIn(node, second)).isEmpty();
    }

    @Test
    void whoSignsOutIsOutAtEveryNodeAlsoForACopyOfTheCookie() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        MockHttpSession left = new MockHttpSession();
        Cookie ticket = signedIn(first, liu, left);

        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");
        request.setCookies(ticket);
        MockHttpServletResponse response = new MockHttpServletResponse();
        second.logout(request, response, null);
        assertThat(ticket(response).getMaxAge()).isZero();
        assertThat(response.getCookie(LastingLogin.SIGN).getMaxAge()).isZero();
        told.get(60, TimeUnit.SECONDS);

        assertThat(whoIsIn(second, ticket)).isEmpty();
        assertThat(whoIsIn(first, ticket)).isEmpty();
        signIn(liu); // as restored from the session that the first node still holds
        ask(first, "POST", "uidl", left);
        assertThat(left.isInvalid()).isTrue();
        assertThat(SignedIn.find()).isEmpty();
    }

    @Test
    void heartbeatsKeepNoSessionAndActsKeepNoneForEver() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        MockHttpSession idle = new MockHttpSession();
        MockHttpSession busy = new MockHttpSession();
        signedIn(node, liu, idle);
        Cookie ticket = signedIn(node, liu, busy);
        Instant end = now.plus(LONGEST);
        for (now = now.plusSeconds(1200); now.isBefore(end); now = now.plusSeconds(1200)) {
            signIn(liu);
            ticket = ticket(ask(node, "POST", "uidl", busy));
            if (!idle.isInvalid()) {
                ask(node, "POST", "heartbeat", idle);
            }
        }
        assertThat(idle.isInvalid()).isTrue();
        now = end.minusSeconds(1);
        assertThat(whoIsIn(node, ticket)).contains("liu");
        now = end;
        assertThat(whoIsIn(node, ticket)).isEmpty();
        open.get("voter-1").sweep();
        assertThat(busy.isInvalid()).isTrue();
    }

    @Test
    void sessionsAreCountedOverAllNodesAndOneThatWasEndedStaysSoAfterARestart() throws Exception {
        atOnce = 2;
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        MockHttpSession oldest = new MockHttpSession();
        Cookie displaced = signedIn(first, liu, oldest);
        now = now.plusSeconds(60);
        Cookie kept = signedIn(first, liu, new MockHttpSession());
        assertThat(open.get("voter-2").of("p-liu")).hasSize(2);
        now = now.plusSeconds(60);
        signedIn(second, liu, new MockHttpSession());

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            open.get("voter-1").sweep();
            journal.round(false);
            assertThat(oldest.isInvalid()).isTrue();
            assertThat(recorded.stream().flatMap(report -> report.entries().stream()))
                    .anyMatch(entry -> entry.outcome() == Outcome.DISPLACED);
        });
        LastingLogin restarted = node("voter-1", accounts(liu), false);
        assertThat(whoIsIn(restarted, displaced)).isEmpty();
        assertThat(whoIsIn(restarted, kept)).contains("liu");
    }

    @Test
    void aNodeThatWasNotToldOfAnEndLearnsItFromTheAuditAlsoForASessionThatItHolds() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin cutOff = node("voter-1", accounts(liu), false);
        MockHttpSession stolen = new MockHttpSession();
        signedIn(cutOff, liu, stolen);
        journal.ended(open.get("voter-1").of("p-liu").getFirst(), Outcome.ENDED); // as another node would
        journal.round(false);

        now = now.plusSeconds(61);
        signIn(liu);
        assertThat(ticket(ask(cutOff, "POST", "uidl", stolen))).isNull();
        assertThat(SignedIn.find()).isEmpty();
        assertThat(stolen.isInvalid()).isTrue();
    }

    @Test
    void aRequestWhoseSessionIsClosedUnderItBeginsNoNewLogIn() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        signIn(liu);
        assertThatThrownBy(() -> SecurityRules.afterTheForm(node)
                        .onAuthentication(
                                SecurityContextHolder.getContext().getAuthentication(),
                                new MockHttpServletRequest("POST", "/"),
                                new MockHttpServletResponse()))
                .isInstanceOf(SessionAuthenticationException.class);
        assertThat(ticket(ask(node, "POST", "uidl", new MockHttpSession()))).isNull();
        assertThat(SignedIn.find()).isEmpty();
    }

    @Test
    void aTicketEndsWithItsPasskeyAlsoAtANodeThatWasNotTold() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        MockHttpServletRequest request = new MockHttpServletRequest();
        MockHttpServletResponse response = new MockHttpServletResponse();
        first.begin(new SignedIn(liu, Way.PASSKEY), Optional.of(new Use("lost", now, 1)), request, response);
        MockHttpSession held = (MockHttpSession) request.getSession();
        Cookie byPassword = signedIn(first, liu, new MockHttpSession());
        LastingLogin second = node("voter-2", accounts(liu), false);
        assertThat(open.get("voter-2").of("p-liu"))
                .map(OpenLogins.Open::passkey)
                .containsOnly("lost", "");
        assertThat(whoIsIn(second, ticket(response))).contains("liu");

        removedPasskeys.add("lost");

        assertThat(whoIsIn(second, ticket(response))).isEmpty();
        assertThat(whoIsIn(second, byPassword)).contains("liu");
        now = now.plusSeconds(61);
        signIn(liu);
        ask(first, "POST", "uidl", held);
        assertThat(held.isInvalid()).isTrue();
    }
}
