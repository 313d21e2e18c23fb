package org.chancery.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Logins.Way;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;

/** Tests which users a login ticket authenticates after their node has failed. */
class LastingLoginTest extends AtTwoNodes {

    @Test
    void anotherNodeKnowsThePersonAndGivesThemASessionThatNobodyKnew() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        Cookie ticket = signedIn(first, liu, new MockHttpSession());
        assertThat(ticket.isHttpOnly()).isTrue();
        assertThat(ticket.getPath()).isEqualTo("/");
        assertThat(ticket.getAttribute("SameSite")).isEqualTo("Lax");
        assertThat(ticket.getMaxAge()).isEqualTo(-1);

        MockHttpSession planted = new MockHttpSession();
        ask(second, "GET", "", planted, ticket);
        assertThat(SignedIn.current().account()).isEqualTo(liu);
        assertThat(planted.isInvalid()).isTrue();
        assertThat(waited).containsExactly("voter-2");
    }

    /** A removed node, or anyone with its disk, could still forge logins with the old key. */
    @Test
    void aTicketOfBeforeTheGroupsKeyWasRenewedLetsNobodyIn() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin first = node("voter-1", accounts(liu), false);
        LastingLogin second = node("voter-2", accounts(liu), false);
        Cookie ticket = signedIn(first, liu, new MockHttpSession());
        assertThat(whoIsIn(second, ticket)).contains("liu");
        cipher.parts.keySet().forEach(part -> cipher.old.add(part.substring(part.length() - 36)));
        assertThat(whoIsIn(second, ticket)).isEmpty();
    }

    @Test
    void anOpenPageHearsThatItsSessionHasEndedAndAsksForItselfAnew() throws Exception {
        Account liu = liu("hash", false);
        LastingLogin node = node("voter-1", accounts(liu), false);
        Cookie ticket = signedIn(node, liu, new MockHttpSession());
        for (String kind : List.of("uidl", "heartbeat", "push")) {
            ask(node, kind.equals("uidl") ? "POST" : "GET", kind, null, ticket);
            assertThat(SignedIn.find()).as(kind).isEmpty();
        }
        MockHttpServletRequest style = new MockHttpServletRequest("GET", "/lumo/lumo.css");
        style.setCookies(ticket);
        style.addHeader("Accept", "text/css,*/*;q=0.1");
        MockHttpServletResponse response = new MockHttpServletResponse();
        node.doFilter(style, response, new MockFilterChain());
        assertThat(response.getCookies()).isEmpty();
    }

    @Test
    void nobodyComesInWhoCouldNotSignInNow() throws Exception {
        Account liu = liu("hash", false);
        Cookie ticket = signedIn(node("voter-1", accounts(liu), false), liu, new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), ticket)).contains("liu");
        assertThat(whoIsIn(node("voter-2", accounts(liu("changed", false)), false), ticket))
                .isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(liu("hash", true)), false), ticket))
                .isEmpty();
        Cookie forged = new Cookie(LastingLogin.TICKET, Base64.getUrlEncoder().encodeToString(new byte[60]));
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), forged)).isEmpty();
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), new Cookie(LastingLogin.TICKET, "!")))
                .isEmpty();

        // an account without the demo flag, as in old files: its public password is valid only in the demo
        Cookie demo = signedIn(node("voter-1", accounts(liu), true), liu, new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(liu), true), demo)).contains("liu");
        assertThat(whoIsIn(node("voter-2", accounts(liu), false), demo)).isEmpty();
    }

    @Test
    void aGuestIsKnownToANodeThatNeverSawThemUntilTheGrantsChange() throws Exception {
        Account guest = guests.account("subject", Map.of("name", "阿依\n古丽")).orElseThrow();
        Cookie ticket =
                signedIn(node("voter-1", accounts(), false), new SignedIn(guest, Way.PROVIDER), new MockHttpSession());
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isPresent();
        assertThat(SignedIn.current().account()).isEqualTo(guest);
        assertThat(SignedIn.current().isGuest()).isTrue();
        guests = GuestsTest.guests();
        assertThat(whoIsIn(node("voter-2", accounts(), false), ticket)).isEmpty();
    }

    @Test
    void whoeverSignsInNextInTheSameBrowserHasATicketOfTheirOwnAtOnce() throws Exception {
        Account liu = liu("hash", false);
        Account zhao = new Account("zhao", "other", "p-zhao", Map.of(), "tax", Set.of(), Set.of(), false);
        LastingLogin node = node("voter-1", accounts(liu, zhao), false);
        MockHttpSession session = new MockHttpSession(); // login changes its id but not its contents
        signedIn(node, liu, session);
        assertThat(whoIsIn(node, signedIn(node, zhao, session))).contains("zhao");
    }
}
