package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.http.Cookie;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.PasskeyUse;
import org.chancery.engine.api.account.UserAccount;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.authentication.session.SessionAuthenticationException;

/** Tests the ways a login ends, and that it ends on every node. */
class LoginStatusTrackerTest extends TwoNodeLoginFixture {

    @Test
    void ticketExpiresLikeASessionAndOnlyUserActionsRenewIt() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter node = node("voter-1", accounts(liu), false);
        MockHttpSession session = new MockHttpSession();
        Cookie first = logInAt(node, liu, session);
        signIn(liu);
        assertThat(ticket(send(node, "POST", "uidl", session, first))).isNull(); // renewed at most once a minute
        now = now.plus(Duration.ofMinutes(20));
        assertThat(ticket(send(node, "POST", "heartbeat", session, first))).isNull();
        assertThat(ticket(send(node, "GET", "push", session, first))).isNull();
        Cookie second = ticket(send(node, "POST", "uidl", session, first));

        now = now.plus(Duration.ofMinutes(11));
        assertThat(authenticatedUser(node, first)).isEmpty();
        assertThat(authenticatedUser(node, second)).contains("liu");
        now = now.plus(LIFETIME);
        assertThat(authenticatedUser(node, second)).isEmpty();
    }

    @Test
    void signOutAppliesOnEveryNodeAndToCopiedCookies() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter first = node("voter-1", accounts(liu), false);
        LoginTicketFilter second = node("voter-2", accounts(liu), false);
        MockHttpSession left = new MockHttpSession();
        Cookie ticket = logInAt(first, liu, left);

        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");
        request.setCookies(ticket);
        MockHttpServletResponse response = new MockHttpServletResponse();
        second.logout(request, response, null);
        assertThat(ticket(response).getMaxAge()).isZero();
        assertThat(response.getCookie(LoginTicketFilter.MARKER_COOKIE).getMaxAge())
                .isZero();
        logoutDelivered.get(60, TimeUnit.SECONDS);

        assertThat(authenticatedUser(second, ticket)).isEmpty();
        assertThat(authenticatedUser(first, ticket)).isEmpty();
        signIn(liu); // as restored from the session that the first node still holds
        send(first, "POST", "uidl", left);
        assertThat(left.isInvalid()).isTrue();
        assertThat(CurrentUser.find()).isEmpty();
    }

    @Test
    void heartbeatsDoNotExtendASessionAndLifetimeIsLimited() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter node = node("voter-1", accounts(liu), false);
        MockHttpSession idle = new MockHttpSession();
        MockHttpSession busy = new MockHttpSession();
        logInAt(node, liu, idle);
        Cookie ticket = logInAt(node, liu, busy);
        Instant end = now.plus(MAX_LIFETIME);
        for (now = now.plusSeconds(1200); now.isBefore(end); now = now.plusSeconds(1200)) {
            signIn(liu);
            ticket = ticket(send(node, "POST", "uidl", busy));
            if (!idle.isInvalid()) {
                send(node, "POST", "heartbeat", idle);
            }
        }
        assertThat(idle.isInvalid()).isTrue();
        now = end.minusSeconds(1);
        assertThat(authenticatedUser(node, ticket)).contains("liu");
        now = end;
        assertThat(authenticatedUser(node, ticket)).isEmpty();
        sessions.get("voter-1").sweep();
        assertThat(busy.isInvalid()).isTrue();
    }

    @Test
    void sessionsAreCountedOverAllNodesAndOneThatWasEndedStaysSoAfterARestart() throws Exception {
        maxSessions = 2;
        UserAccount liu = liu("hash");
        LoginTicketFilter first = node("voter-1", accounts(liu), false);
        LoginTicketFilter second = node("voter-2", accounts(liu), false);
        MockHttpSession oldest = new MockHttpSession();
        Cookie displaced = logInAt(first, liu, oldest);
        now = now.plusSeconds(60);
        Cookie kept = logInAt(first, liu, new MockHttpSession());
        assertThat(sessions.get("voter-2").findByUser("p-liu")).hasSize(2);
        now = now.plusSeconds(60);
        logInAt(second, liu, new MockHttpSession());

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            sessions.get("voter-1").sweep();
            journal.flush(false);
            assertThat(oldest.isInvalid()).isTrue();
            assertThat(recorded.stream().flatMap(report -> report.entries().stream()))
                    .anyMatch(entry -> entry.outcome() == Outcome.DISPLACED);
        });
        LoginTicketFilter restarted = node("voter-1", accounts(liu), false);
        assertThat(authenticatedUser(restarted, displaced)).isEmpty();
        assertThat(authenticatedUser(restarted, kept)).contains("liu");
    }

    @Test
    void nodeThatMissedASignOutLearnsItFromTheAudit() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter partitioned = node("voter-1", accounts(liu), false);
        MockHttpSession stolen = new MockHttpSession();
        logInAt(partitioned, liu, stolen);
        journal.recordLogout(
                sessions.get("voter-1").findByUser("p-liu").getFirst(), Outcome.ENDED); // as another node would
        journal.flush(false);

        now = now.plusSeconds(61);
        signIn(liu);
        assertThat(ticket(send(partitioned, "POST", "uidl", stolen))).isNull();
        assertThat(CurrentUser.find()).isEmpty();
        assertThat(stolen.isInvalid()).isTrue();
    }

    @Test
    void requestWhoseSessionIsClosedUnderItBeginsNoNewLogIn() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter node = node("voter-1", accounts(liu), false);
        signIn(liu);
        assertThatThrownBy(() -> SecurityConfiguration.formLoginStrategy(node)
                        .onAuthentication(
                                SecurityContextHolder.getContext().getAuthentication(),
                                new MockHttpServletRequest("POST", "/"),
                                new MockHttpServletResponse()))
                .isInstanceOf(SessionAuthenticationException.class);
        assertThat(ticket(send(node, "POST", "uidl", new MockHttpSession()))).isNull();
        assertThat(CurrentUser.find()).isEmpty();
    }

    @Test
    void ticketEndsWithItsPasskeyOnEveryNode() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter first = node("voter-1", accounts(liu), false);
        MockHttpServletRequest request = new MockHttpServletRequest();
        MockHttpServletResponse response = new MockHttpServletResponse();
        first.startLogin(
                new CurrentUser(liu, AuthMethod.PASSKEY),
                Optional.of(new PasskeyUse("lost", now, 1)),
                request,
                response);
        MockHttpSession held = (MockHttpSession) request.getSession();
        recordedStarts.add(((LoginTicket) held.getAttribute(LoginTicketFilter.TICKET)).login());
        Cookie byPassword = logInAt(first, liu, new MockHttpSession());
        LoginTicketFilter second = node("voter-2", accounts(liu), false);
        assertThat(sessions.get("voter-2").findByUser("p-liu"))
                .map(LoginSessionRegistry.ActiveLogin::passkey)
                .containsOnly("lost", "");
        assertThat(authenticatedUser(second, ticket(response))).contains("liu");

        removedPasskeys.add("lost");

        assertThat(authenticatedUser(second, ticket(response))).isEmpty();
        assertThat(authenticatedUser(second, byPassword)).contains("liu");
        now = now.plusSeconds(61);
        signIn(liu);
        send(first, "POST", "uidl", held);
        assertThat(held.isInvalid()).isTrue();
    }
}
