package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.UserAccount;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;

/** Tests which users a login ticket authenticates after their node has failed. */
class LoginTicketFilterTest extends TwoNodeLoginFixture {

    @Test
    void anotherNodeAcceptsTheTicketWithAFreshSession() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter first = node("voter-1", accounts(liu), false);
        LoginTicketFilter second = node("voter-2", accounts(liu), false);
        Cookie ticket = logInAt(first, liu, new MockHttpSession());
        assertThat(ticket.isHttpOnly()).isTrue();
        assertThat(ticket.getPath()).isEqualTo("/");
        assertThat(ticket.getAttribute("SameSite")).isEqualTo("Lax");
        assertThat(ticket.getMaxAge()).isEqualTo(-1);

        MockHttpSession planted = new MockHttpSession();
        send(second, "GET", "", planted, ticket);
        assertThat(CurrentUser.get().account()).isEqualTo(liu);
        assertThat(planted.isInvalid()).isTrue();
        assertThat(waited).containsExactly("voter-2");
    }

    /** A removed node, or anyone with its disk, could still forge logins with the old key. */
    @Test
    void ticketFromBeforeAGroupKeyRenewalIsRejected() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter first = node("voter-1", accounts(liu), false);
        LoginTicketFilter second = node("voter-2", accounts(liu), false);
        Cookie ticket = logInAt(first, liu, new MockHttpSession());
        assertThat(authenticatedUser(second, ticket)).contains("liu");
        cipher.parts.keySet().forEach(part -> cipher.old.add(part.substring(part.length() - 36)));
        assertThat(authenticatedUser(second, ticket)).isEmpty();
    }

    @Test
    void openPageReloadsWhenItsSessionEnds() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter node = node("voter-1", accounts(liu), false);
        Cookie ticket = logInAt(node, liu, new MockHttpSession());
        for (String kind : List.of("uidl", "heartbeat", "push")) {
            send(node, kind.equals("uidl") ? "POST" : "GET", kind, null, ticket);
            assertThat(CurrentUser.find()).as(kind).isEmpty();
        }
        MockHttpServletRequest style = new MockHttpServletRequest("GET", "/lumo/lumo.css");
        style.setCookies(ticket);
        style.addHeader("Accept", "text/css,*/*;q=0.1");
        MockHttpServletResponse response = new MockHttpServletResponse();
        node.doFilter(style, response, new MockFilterChain());
        assertThat(response.getCookies()).isEmpty();
    }

    @Test
    void ticketIsRejectedIfItsUserCouldNotSignInNow() throws Exception {
        UserAccount liu = liu("hash");
        Cookie ticket = logInAt(node("voter-1", accounts(liu), false), liu, new MockHttpSession());
        assertThat(authenticatedUser(node("voter-2", accounts(liu), false), ticket))
                .contains("liu");
        assertThat(authenticatedUser(node("voter-2", accounts(liu("changed")), false), ticket))
                .isEmpty();
        assertThat(authenticatedUser(node("voter-2", accounts(), false), ticket))
                .isEmpty();
        assertThat(authenticatedUser(node("voter-2", accounts(liu.nextGeneration(liu.access(), false)), false), ticket))
                .isEmpty();
        Cookie forged =
                new Cookie(LoginTicketFilter.TICKET, Base64.getUrlEncoder().encodeToString(new byte[60]));
        assertThat(authenticatedUser(node("voter-2", accounts(liu), false), forged))
                .isEmpty();
        assertThat(authenticatedUser(node("voter-2", accounts(liu), false), new Cookie(LoginTicketFilter.TICKET, "!")))
                .isEmpty();

        // a demo login is valid only in the demo
        Cookie demo = logInAt(node("voter-1", accounts(liu), true), liu, new MockHttpSession());
        assertThat(authenticatedUser(node("voter-2", accounts(liu), true), demo))
                .contains("liu");
        assertThat(authenticatedUser(node("voter-2", accounts(liu), false), demo))
                .isEmpty();
    }

    @Test
    void guestIsKnownToANodeThatNeverSawThemUntilTheGrantsChange() throws Exception {
        UserAccount guest =
                federatedAccounts.toAccount("subject", Map.of("name", "阿依\n古丽")).orElseThrow();
        Cookie ticket = logInAt(
                node("voter-1", accounts(), false), new CurrentUser(guest, AuthMethod.PROVIDER), new MockHttpSession());
        assertThat(authenticatedUser(node("voter-2", accounts(), false), ticket))
                .isPresent();
        assertThat(CurrentUser.get().account()).isEqualTo(guest);
        assertThat(FederatedAccounts.isFederated(CurrentUser.get())).isTrue();
        federatedAccounts = FederatedAccountsTest.federatedAccounts();
        assertThat(authenticatedUser(node("voter-2", accounts(), false), ticket))
                .isEmpty();
    }

    @Test
    void nextUserOfABrowserGetsTheirOwnTicket() throws Exception {
        UserAccount liu = liu("hash");
        UserAccount zhao = InMemoryAccountStore.clerk("zhao", "other");
        LoginTicketFilter node = node("voter-1", accounts(liu, zhao), false);
        MockHttpSession session = new MockHttpSession(); // login changes its id but not its contents
        logInAt(node, liu, session);
        assertThat(authenticatedUser(node, logInAt(node, zhao, session))).contains("zhao");
    }

    /** A backup with its secrets yields the group key and the password hashes. */
    @Test
    void ticketMadeWithTheGroupKeyAndThePasswordHashIsRejected() throws Exception {
        UserAccount liu = liu("hash");
        LoginTicketFilter node = node("voter-1", accounts(liu), false);
        LoginTicket real = LoginTicket.decrypt(
                        cipher, logInAt(node, liu, new MockHttpSession()).getValue())
                .orElseThrow();
        LoginTicket forged =
                new LoginTicket(real.login().toString(), "liu", real.account(), now, now, real.method(), "");
        assertThat(authenticatedUser(node, new Cookie(LoginTicketFilter.TICKET, forged.encrypt(cipher))))
                .isEmpty();
    }

    @Test
    void ownTicketCannotBeRewrittenForAnotherUser() throws Exception {
        UserAccount zhao = InMemoryAccountStore.clerk("zhao", "other");
        LoginTicketFilter node = node("voter-1", accounts(liu("hash"), zhao), false);
        LoginTicket victim = LoginTicket.decrypt(
                        cipher,
                        logInAt(node, liu("hash"), new MockHttpSession()).getValue())
                .orElseThrow();
        LoginTicket own = LoginTicket.decrypt(
                        cipher, logInAt(node, zhao, new MockHttpSession()).getValue())
                .orElseThrow();
        LoginTicket forged = new LoginTicket(own.secret(), "liu", victim.account(), now, now, own.method(), "");
        assertThat(authenticatedUser(node, new Cookie(LoginTicketFilter.TICKET, forged.encrypt(cipher))))
                .isEmpty();
    }

    @Test
    void peerAcceptsATicketBeforeTheAuditRecordsIt() {
        LoginTicketFilter peer = node("voter-2", accounts(liu("hash")), false);
        Cookie ticket = logInAt(node("voter-1", accounts(liu("hash")), false), liu("hash"), new MockHttpSession());
        recordedStarts.clear();
        Awaitility.await().until(() -> authenticatedUser(peer, ticket).isPresent());
    }

    @Test
    void changeByAnAdministratorEndsAnOpenSession() throws Exception {
        UserAccount liu = liu("hash");
        InMemoryAccountStore accounts = accounts(liu);
        LoginTicketFilter node = node("voter-1", accounts, false);
        MockHttpSession session = new MockHttpSession();
        Cookie ticket = logInAt(node, liu, session);
        signIn(liu);
        accounts.put(liu.nextGeneration(liu.access(), true));
        send(node, "POST", "uidl", session, ticket);
        assertThat(session.isInvalid()).isTrue();
        assertThat(authenticatedUser(node, ticket)).isEmpty();
    }
}
